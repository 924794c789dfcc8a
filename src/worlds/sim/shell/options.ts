// The options of a shell, as its command line and `set` have them: `bash -euo pipefail -c …`.

export interface ShellOptions {
  /** Those that are named, and whether each is switched on. `-o errexit` is `e`. */
  readonly letters: ReadonlyMap<string, boolean>
  /** What follows them: with `c` a script, else its file. */
  readonly first: string | undefined
}

export function shellOptions(args: readonly string[]): ShellOptions {
  const letters = new Map<string, boolean>()
  let i = 0
  for (; /^[-+]/.test(args[i] ?? ''); i++) {
    const arg = args[i] as string
    if (arg.startsWith('--')) continue
    for (const letter of arg.slice(1)) {
      const isErrexit = /[oO]/.test(letter) && args[++i] === 'errexit'
      letters.set(isErrexit ? 'e' : letter, arg.startsWith('-'))
    }
  }
  return { letters, first: args[i] }
}
