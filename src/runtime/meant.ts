// Which name was likely meant, where somebody typed one that there is not.

/**
 * The known name that this one is a slip of: other letters of case, or a letter too many, too few, wrong or in the wrong place,
 * two of them in a long name. Names that differ in a number are different things, and no slips.
 */
export function closestName(name: string, known: Iterable<string>): string | undefined {
  const wanted = plain(name)
  const most = name.length < 4 ? 0 : name.length < 8 ? 1 : 2
  let best: { readonly name: string; readonly slips: number } | undefined
  for (const each of known) {
    if (each === name || each === '' || Math.abs(each.length - name.length) > most || digits(each) !== digits(name))
      continue
    const slips = distance(wanted, plain(each))
    if (slips <= most && (best === undefined || slips < best.slips)) best = { name: each, slips }
  }
  return best?.name
}

/** For the end of a message: `, did you mean "alpha"?`, or nothing. */
export function suggestion(name: string, known: Iterable<string>): string {
  const better = closestName(name, known)
  return better === undefined ? '' : `, did you mean "${better}"?`
}

/** Letters of full width, as some keyboards type them, are letters. */
const plain = (name: string): string => name.normalize('NFKC').toLowerCase()

const digits = (name: string): string => name.replaceAll(/\D+/g, ' ').trim()

/** Letters to put in, take out, change or swap with their neighbour (optimal string alignment). */
function distance(from: string, to: string): number {
  let before: readonly number[] = []
  let last: readonly number[] = Array.from({ length: to.length + 1 }, (_, column) => column)
  for (let row = 1; row <= from.length; row++) {
    const now = [row]
    for (let column = 1; column <= to.length; column++) {
      const same = from[row - 1] === to[column - 1]
      const changed = (last[column - 1] ?? 0) + (same ? 0 : 1)
      const least = Math.min(changed, (last[column] ?? 0) + 1, (now[column - 1] ?? 0) + 1)
      const swapped = row > 1 && column > 1 && from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1]
      now.push(swapped ? Math.min(least, (before[column - 2] ?? 0) + 1) : least)
    }
    before = last
    last = now
  }
  return last[to.length] ?? 0
}
