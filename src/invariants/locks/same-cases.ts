import type { Counted } from '../invariant.ts'

/** As `both`, where the second looks at the cases of the first from another side: they are counted once. */
export function onSameCases(first: Counted, second: () => Counted): Counted {
  if (first.kind !== 'holds') return first
  const other = second()
  return other.kind === 'holds' && other.judged <= first.judged ? first : other
}
