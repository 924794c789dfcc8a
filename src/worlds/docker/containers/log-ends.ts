const [FIRST, LAST] = [10, 20]

/** What a message shows of a log. Some programs say why they end before their stack, and some after it. */
export function bothEnds(log: string): string {
  const lines = log.split('\n')
  const left = lines.length - FIRST - LAST
  return left < 2 ? log : [...lines.slice(0, FIRST), `(${left} lines left out)`, ...lines.slice(-LAST)].join('\n')
}
