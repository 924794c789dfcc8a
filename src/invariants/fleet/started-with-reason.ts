import { RESTARTS } from '../../fleet/manager/read/service.ts'
import { Settings } from '../../fleet/manager/read/settings.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { toldBy } from '../history/told-by.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { tiesOf } from '../../fleet/manager/read/ties.ts'
import { claimsOn, fencedOf, joinsOf, placeOf, statesOn } from './by-subject.ts'
import { copiesOf, type Copy } from './copies.ts'
import { leasesBefore } from './ended-sessions.ts'
import { goesWithOthers } from './for-another.ts'
import { everyUnitOf, fleetIdOf, heardSince, registryDuring, sharesId, unitOf } from './registry-history.ts'
import { wantedOn } from './wanted-on.ts'

/** A process that ended by itself, and the next one of the same file on the same machine. */
interface Rerun {
  readonly ended: Copy & { readonly end: NonNullable<Copy['end']> }
  readonly again: Copy
  readonly file: Unit
  /** Of the machine in the registry. */
  readonly id: MachineId
}

/**
 * A migration that runs twice does harm, and whether a service that fails is tried again is for its file to say. Source: coreos/fleet
 * #1091 (such a unit stays launched), #1135 (failed units that were started again and again).
 */
export const startedWithReason: Invariant = {
  id: 'started-with-reason',
  promise: 'A unit that has ended by itself is run again only if somebody asks for that, or its file does.',
  nature: 'safety',
  cases: 'repeated start',
  judge: (view) =>
    each(rerunsIn(view), (rerun) => {
      if (REASONS.some((holds) => holds(view, rerun))) return undefined
      const { ended, again } = rerun
      return {
        says: `${again.machine} ran ${again.unit} again at ${clock(again.up.at)}, which had ended there at ${clock(ended.end.at)}, and nobody had asked for that.${ofUntoldFence(view, rerun)}`,
        at: again.up.at,
        events: [ended.up.id, ended.end.id, again.up.id],
      }
    }),
}

function* rerunsIn(view: View): Generator<Rerun> {
  const last = new Map<string, Copy>()
  for (const again of copiesOf(view)) {
    const { machine, unit, up } = again
    const before = last.get(`${unit} ${machine}`)
    last.set(`${unit} ${machine}`, again)
    const end = before?.end
    if (!before || end?.kind !== 'unit.down' || end.asked === true || !end.how.startsWith('exited')) continue
    const [file, id] = [unitOf(view, unit, up.hash), fleetIdOf(view, machine)]
    if (before.up.hash !== up.hash || !file || id === undefined || sharesId(view, machine)) continue
    yield { ended: { ...before, end }, again, file, id }
  }
}

/** systemd restarts it, runs several commands for it, or starts it for the sake of another unit. */
function isRerunBySystemd(view: View, { file }: Rerun): boolean {
  const settings = new Settings(file.options)
  const commands = settings.list('Service', 'ExecStart')
  if (commands.length > 1 || /\s;\s/.test(commands.join())) return true
  if ((settings.oneOf('Service', 'Restart', RESTARTS) ?? 'no') !== 'no') return true
  if (settings.list('Service', 'Type').includes('forking')) return true
  return goesWithOthers(view, file) || everyUnitOf(view).some((other) => tiesOf(other).starts.includes(file.name))
}

const daemonsOf = timelinesOf('fleet.started', toldBy)

/** A new daemon cannot tell whether a start ever was under way, unless it has taken the unit over while that ran. */
function hasNewDaemon(view: View, rerun: Rerun): boolean {
  const { ended, again, file, id } = rerun
  const { callTimeoutMs } = view.tuning
  const daemon = daemonsOf(view, again.machine).lastUntil(heardBy(view, again.up.at))
  const began = startBegan(view, rerun)
  if (daemon === undefined || daemon.at < began - callTimeoutMs) return false
  // no daemon before it can have begun that start
  if (daemon.at < began && daemonsOf(view, again.machine).lastBefore(daemon.at) === undefined) return false
  if (file.requirements.global) return !hadTimeToAdopt(view, rerun, daemon.at)
  return !claimsOn(view, placeOf({ unit: file.name, machine: id })).hasBetween(daemon.at, ended.end.at - callTimeoutMs)
}

/** No claim tells of that for a global unit. It takes a session, one read of the registry and a pass of the agent. */
function hadTimeToAdopt(view: View, { ended, again }: Rerun, startedAt: number): boolean {
  const { callTimeoutMs, fleet } = view.tuning
  if (fleet === undefined || fleet.pageKeys !== undefined) return false
  const joinedAt = joinsOf(view, again.machine).lastUntil(heardBy(view, again.up.at))?.at ?? 0
  const dueAt = Math.max(startedAt, joinedAt) + 3 * callTimeoutMs + fleet.agentIntervalMs
  return dueAt <= ended.end.at && isCalm(view, startedAt + callTimeoutMs / 2, dueAt)
}

/** Of the run that has ended: its `ExecStartPre=` may have taken long. */
function startBegan(view: View, { ended, file, id }: Rerun): number {
  const states = statesOn(view, placeOf({ unit: file.name, machine: id }))
  let began = ended.up.at
  for (let state = states.lastBefore(began); state?.active === 'activating'; state = states.lastBefore(began))
    began = state.at
  return began
}

/** A machine that gave its units up begins anew with them. */
const wasFenced = (view: View, { ended, again, file, id }: Rerun): boolean =>
  !file.requirements.global &&
  fencedOf(view, id).hasBetween(ended.up.at - view.tuning.callTimeoutMs, heardBy(view, again.up.at))

/** Only the agent knows whether it has. */
const ofUntoldFence = (view: View, { ended, again, file }: Rerun): string =>
  file.requirements.global || view.byKind.has('fleet.fenced') || isCalm(view, ended.end.at, again.up.at)
    ? ''
    : ' An agent that has given its units up meanwhile has to record fleet.fenced.'

/** Its machine has to stop it then, and to start it with the next claim. One that it has given back for no reason is no excuse. */
const lostItsClaim = (view: View, { ended, again, file, id }: Rerun): boolean =>
  !file.requirements.global &&
  !isCalm(view, leasesBefore(view, ended.up.at), again.up.at) &&
  registryDuring(view, ended.up.at + CLOCK_SLACK_MS, again.up.at).some(({ claims }) => claims.get(file.name) !== id)

/** In all that the machine may have heard since the first start, the unit was not to run there at some time. */
function wasAskedAnew(view: View, { ended, again, file, id }: Rerun): boolean {
  const place = { unit: file.name, machine: id, hash: file.hash }
  const since = registryDuring(view, heardSince(view, ended.up.at), heardBy(view, again.up.at))
  const wanted = since.map((registry) => wantedOn(registry, place))
  const first = wanted.indexOf('yes')
  return first < 0 || wanted.slice(first).some((word) => word !== 'yes' && word !== 'absent')
}

/** The cheap ones first. */
const REASONS = [isRerunBySystemd, wasFenced, hasNewDaemon, lostItsClaim, wasAskedAnew]
