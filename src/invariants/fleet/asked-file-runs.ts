import type { EventOf } from '../../history/event.ts'
import { claimsOn, placeOf } from './by-subject.ts'
import { copiesOf } from './copies.ts'
import { both, each, type Invariant } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { fleetIdOf, unitOf, versionsDuring } from './registry-history.ts'
import type { RegistryVersion } from './registry-version.ts'
import type { BroughtFile } from '../history/expected.ts'
import type { View } from '../history/view.ts'
import { isWhatItSays } from '../rules/plain-file.ts'

/**
 * Judged by what an operator brought and was answered, and by the processes that the world saw: neither is the platform's own
 * word. A global unit needs no claim, and a machine that is cut off may start what it heard of last. Source: fleetctl starts
 * the unit that is there, and only warns that its file is another one; coreos/fleet #720, #866.
 */
export const askedFileRuns: Invariant = {
  id: 'asked-file-runs',
  promise: 'Whoever starts a file gets that file started and no other, also in place of an earlier one.',
  nature: 'safety',
  cases: 'file',
  judge: (view) =>
    both(
      each(broughtIn(view), ({ unit, file, read, answered }) => {
        const hash = read()?.hash
        const { at, id } = answered
        // A request reads the registry and writes it, and each may take as long as a call may.
        const during = versionsDuring(view, at - 3 * view.tuning.callTimeoutMs, at + CLOCK_SLACK_MS)
        const hasFile = ({ snapshot }: RegistryVersion): boolean => {
          const stored = snapshot.jobs.get(unit)?.unit
          return stored?.hash === hash && (stored === undefined || isWhatItSays(stored, file))
        }
        // both at once: the state is not for a file that somebody else has brought meanwhile
        const state = hash === undefined ? undefined : view.expected.states.get(answered.step)?.state
        const hasState = ({ snapshot }: RegistryVersion): boolean =>
          state === undefined || snapshot.jobs.get(unit)?.targetState === state
        if (during.findLast((version) => hasState(version) && hasFile(version))) return undefined
        const what = during.some(hasFile) ? `that file as ${state}` : 'that file'
        const says = `Whoever brought a file for ${unit} was told at ${clock(at)} that all is well, and the registry never had ${what}.`
        return { says, at, events: [id] }
      }),
      () =>
        each(claimedCopies(view), ({ up, claimed }) => {
          const { machine, unit, hash, at, id } = up
          if (claimed.hash === hash) return undefined
          return {
            says: `${machine} started ${unit} at ${clock(at)} from another file than the one that it was to run since ${clock(claimed.at)}.`,
            at,
            events: [claimed.id, id],
          }
        }),
    ),
}

interface Brought extends BroughtFile {
  readonly answered: EventOf<'operator.answered'>
}

const broughtIn = (view: View): readonly Brought[] =>
  eventsOf(view, 'operator.answered').flatMap((answered) => {
    const brought = answered.outcome === 'ok' ? view.expected.files.get(answered.step) : undefined
    return brought ? [{ ...brought, answered }] : []
  })

interface ClaimedCopy {
  readonly up: EventOf<'unit.up'>
  /** The machine's last claim before it. */
  readonly claimed: EventOf<'unit.claimed'>
}

/** Those of files that the registry had: one whose last value ends in a backslash reads differently once it was written. */
function* claimedCopies(view: View): Generator<ClaimedCopy> {
  for (const { machine, unit, up } of copiesOf(view)) {
    const id = fleetIdOf(view, machine)
    const file = unitOf(view, unit, up.hash)
    if (id === undefined || file === undefined || file.requirements.global) continue
    const claimed = claimsOn(view, placeOf({ unit, machine: id })).lastUntil(up.at)
    if (claimed) yield { up, claimed }
  }
}
