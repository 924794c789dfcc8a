import { kindOfUnit } from '../../fleet/unit-file/names.ts'
import type { EventOf } from '../../history/event.ts'
import { claimsOn, placeOf } from './by-subject.ts'
import { copiesOf } from './copies.ts'
import { allOf, type Counted, each, held, type Invariant, violated } from '../invariant.ts'
import { answersOf, appliedOf } from '../history/applied.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { fleetIdOf, registryOf, unitOf, versionsDuring } from './registry-history.ts'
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
  judge: allOf(filesStored, noneMadeUp, noOtherLaunched, claimedFilesRun),
}

function filesStored(view: View): Counted {
  return each(broughtIn(view), ({ unit, file, read, answered }) => {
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
  })
}

/** An order without a file leaves that of its unit as it is, or makes an instance of its template. */
function noneMadeUp(view: View): Counted {
  const { states, files } = view.expected
  for (const [step, { unit }] of states) {
    const [asked, answered] = [appliedOf(view).get(step), answersOf(view).get(step)]
    if (files.has(step) || !asked || !answered) continue
    for (const { jobs, snapshot, at } of versionsDuring(view, asked.at, answered.at)) {
      const written = at >= asked.at ? jobs.find(({ name, part }) => name === unit && part === 'object') : undefined
      const hash = written && snapshot.jobs.get(unit)?.unit?.hash
      const isIt = (file: BroughtFile): boolean =>
        [unit, kindOfUnit(unit)].includes(file.unit) && (file.read()?.hash ?? hash) === hash
      if (!written || hash === undefined || [...files.values()].some(isIt)) continue
      const says = `${unit} was given a file at ${clock(at)} that nobody had brought, as somebody was to ${asked.does}.`
      return violated({ says, at, events: [asked.id, written.event.id] })
    }
  }
  return held(0)
}

/** The registry may have had the file as launched already, so that its owner was told the truth, and another file gets the start. */
function noOtherLaunched(view: View): Counted {
  const { states, files } = view.expected
  const starts = Map.groupBy(
    eventsOf(view, 'step.applied').filter(({ step }) => states.get(step)?.state === 'launched'),
    ({ step }) => states.get(step)?.unit,
  )
  for (const { jobs, snapshot, at } of starts.size === 0 ? [] : registryOf(view)) {
    for (const { name, part, event } of jobs) {
      const { targetState, unit } = snapshot.jobs.get(name) ?? {}
      if (part !== 'target-state' || targetState !== 'launched' || unit === undefined) continue
      const open = starts.get(name)?.filter((asked) => mayBeAtWork(view, asked, at)) ?? []
      const [asked] = open
      if (!asked || open.some(({ step }) => (files.get(step)?.read()?.hash ?? unit.hash) === unit.hash)) continue
      const says = `${name} was launched at ${clock(at)} with a file that nobody had asked to start: whoever was to ${asked.does} had brought another.`
      return violated({ says, at, events: [asked.id, event.id] })
    }
  }
  return held(0)
}

/** A request that was not answered as done may take effect at any later time. */
function mayBeAtWork(view: View, asked: EventOf<'step.applied'>, at: number): boolean {
  const answered = answersOf(view).get(asked.step)
  return asked.at <= at + CLOCK_SLACK_MS && (answered?.outcome !== 'ok' || at <= heardBy(view, answered.at))
}

function claimedFilesRun(view: View): Counted {
  return each(claimedCopies(view), ({ up, claimed }) => {
    const { machine, unit, hash, at, id } = up
    if (claimed.hash === hash) return undefined
    return {
      says: `${machine} started ${unit} at ${clock(at)} from another file than the one that it was to run since ${clock(claimed.at)}.`,
      at,
      events: [claimed.id, id],
    }
  })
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
