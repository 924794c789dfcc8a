import { held, type Invariant, undecided } from './invariant.ts'
import { eventsAmong, eventsOf } from './history/kinds.ts'
import { groupAsked } from './rules/catalogue.ts'
import { cataloguesOf } from './updates/releases.ts'
import { shutWindows } from './locks/shut-windows.ts'
import type { View } from './history/view.ts'
import { waitsOf } from './waits.ts'

/**
 * A run in which nothing happens keeps every promise. If that is because the schedule's steps had no effect, the verdict is
 * undecided. It is never a violation: a request may be refused for a good reason.
 */
export const putToTheTest: Invariant = {
  id: 'put-to-the-test',
  promise: 'Where steps fail or a reboot window never opens, something else is put to the test.',
  nature: 'liveness',
  cases: 'step',
  judge(view) {
    // machines that still wait are judged elsewhere, as by reboots-happen
    const inVain = isTried(view) || waitsOf(view).length > 0 ? [] : [...cameToNothing(view)]
    return inVain.length === 0 ? held(stepsDone(view)) : undecided(`nothing was put to the test: ${inShort(inVain)}`)
  },
}

const MOST_SAID = 3

const inShort = (all: readonly string[]): string =>
  all.length <= MOST_SAID ? all.join('; ') : `${all.slice(0, MOST_SAID).join('; ')}; and ${all.length - MOST_SAID} more`

/** Whether anything happened: a voluntary reboot, a fault that took effect, a unit that ran, or a release was at stake. */
const isTried = (view: View): boolean =>
  view.reboots.length > 0 ||
  eventsOf(view, 'unit.up').length > 0 ||
  eventsOf(view, 'step.witnessed').some(({ what, verdict }) => what === 'begin' && verdict === 'seen') ||
  isReleaseAtStake(view)

/**
 * A release stood on a channel that a machine follows, whether or not it was offered there; or the server would not let one that it
 * has onto a channel. One that only stood where nobody looks puts nothing to the test.
 */
function isReleaseAtStake(view: View): boolean {
  const tracks = new Set([
    ...view.topology.machines.flatMap(({ channel }) => channel ?? []),
    ...eventsOf(view, 'update.checked').map(({ track }) => track),
  ])
  const refusals = eventsOf(view, 'operator.answered').flatMap(({ refused, does }) =>
    refused ? [does.split(' ')] : [],
  )
  return cataloguesOf(view).some(({ catalogue }) => {
    if (catalogue === undefined) return false
    const { channels, packages } = catalogue
    const followed = new Set([...tracks].map((track) => groupAsked(catalogue, track)?.channel))
    return (
      channels.some(({ name, stood }) => followed.has(name) && stood.length > 0) ||
      refusals.some(
        (words) =>
          packages.some(({ version }) => words.includes(version)) && channels.some(({ name }) => words.includes(name)),
      )
    )
  })
}

const stepsDone = (view: View): number =>
  eventsOf(view, 'operator.answered').filter(({ outcome }) => outcome === 'ok').length +
  eventsOf(view, 'step.witnessed').filter(({ what, verdict }) => what === 'begin' && verdict === 'seen').length

/** A history says that a trigger did not come also where it came, and the step's delay or its turn outlasted the storm. */
const whySkipped = (why: string): string =>
  why === 'its trigger did not come' ? 'the storm ended before its trigger made it due' : why

function* cameToNothing(view: View): Generator<string> {
  for (const event of eventsAmong(view, 'step.skipped', 'step.witnessed', 'operator.answered')) {
    if (event.kind === 'step.skipped') yield `${event.does}: ${whySkipped(event.why)}`
    else if (event.kind === 'operator.answered') {
      if (event.outcome !== 'ok') yield `${event.does}: ${event.detail.replace(/\.$/, '')}`
    } else if (event.verdict === 'moot' && event.what === 'begin') yield `${event.does}: ${event.evidence}`
  }
  yield* shutWindows(view)
}
