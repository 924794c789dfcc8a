// What `xargs` runs. All that it is given goes into one command, since `docker rm a b` does what two commands would.

/** @returns words as a script has them, none where there is nothing to run; undefined: it is no `xargs`, or one with other options */
export function commandOfXargs(written: readonly string[], input: readonly string[]): readonly string[] | undefined {
  const [name = '', ...words] = written
  if (!/^(?:.*\/)?xargs$/.test(name)) return undefined
  let needsInput = false
  let marker: string | undefined
  while (words[0]?.startsWith('-')) {
    const [, flag, value] = /^(-[In]|.*)(.*)$/.exec(words.shift() ?? '') ?? []
    if (flag === '-I') marker = value || words.shift()
    else if (flag === '-n') words.splice(0, value ? 0 : 1)
    else if (flag === '-r' || flag === '--no-run-if-empty') needsInput = true
    else return undefined
  }
  const args = input.flatMap((line) => line.match(/\S+/g) ?? []).map((word) => `'${word}'`)
  if (args.length === 0 && (needsInput || marker !== undefined)) return []
  return marker === undefined ? [...words, ...args] : words.flatMap((word) => (word === marker ? args : word))
}
