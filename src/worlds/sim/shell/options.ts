// The options of a shell, as its command line and `set` have them: `bash -euo pipefail -c …`.

export interface ShellOptions {
  /** Those that are named, by their letter or else their name, and whether each is switched on. `-o errexit` is `e`, `-o nounset` is `u`. */
  readonly named: ReadonlyMap<string, boolean>
  /** What follows them: with `c` a script, else its file; then the arguments. */
  readonly rest: readonly string[]
}

const LETTERS: ReadonlyMap<string, string> = new Map([
  ['errexit', 'e'],
  ['nounset', 'u'],
])

export function shellOptions(args: readonly string[]): ShellOptions {
  const named = new Map<string, boolean>()
  const rest = [...args]
  while (/^[-+]/.test(rest[0] ?? '')) {
    const arg = rest.shift() as string
    if (arg === '--') break
    if (arg.startsWith('--')) continue
    for (const letter of arg.slice(1)) {
      const name = /[oO]/.test(letter) ? (rest.shift() ?? '') : letter
      named.set(LETTERS.get(name) ?? name, arg.startsWith('-'))
    }
  }
  return { named, rest }
}
