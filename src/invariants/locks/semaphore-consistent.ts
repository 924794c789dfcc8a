import { explanations, show } from './explain.ts'
import { ordersDone } from './lock-orders.ts'
import { onSameCases } from './same-cases.ts'
import { both, each, type Invariant } from '../invariant.ts'
import { clock } from '../history/clock.ts'

export const semaphoreConsistent: Invariant = {
  id: 'semaphore-consistent',
  promise: 'free + holders = max, holders are unique, and every change is explained by exactly one operation.',
  nature: 'safety',
  cases: 'change',
  judge(view) {
    const explained = each(explanations(view), ({ version, attempt, contradiction }) => {
      const { event, corrupt, previous, semaphore } = version
      const change = `the semaphore went from "${show(previous)}" to "${show(semaphore)}" at ${clock(event.at)}`
      const problem =
        corrupt ??
        (attempt ? contradiction && `${change}, but ${contradiction}` : `${change}, and no operation explains it`)
      if (problem === undefined) return undefined
      return {
        says: `${problem.charAt(0).toUpperCase()}${problem.slice(1)}.`,
        at: event.at,
        events: [...(attempt ? [attempt.begun.id] : []), event.id],
      }
    })
    const known = new Set([...view.versions.values()].flat().map((version) => version.revision))
    const unwritten = view.attempts.flatMap(({ begun, ended }) =>
      ended?.outcome !== 'ok' || ended.revision === undefined || known.has(ended.revision) ? [] : [{ begun, ended }],
    )
    const written = both(explained, () =>
      each(unwritten, ({ begun, ended }) => ({
        says: `${begun.by} was told that its ${begun.operation} was written as revision ${ended.revision}, which the store never had.`,
        at: ended.at,
        events: [begun.id, ended.id],
      })),
    )
    return onSameCases(written, () => ordersDone(view))
  },
}
