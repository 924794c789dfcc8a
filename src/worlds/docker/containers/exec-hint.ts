// What it means when the engine does not start a program: "no such file" is said of one that is there.

const HINTS = [
  [
    /^exec (\S+): no such file/,
    'is there, but has Windows line ends, or the image lacks what its first line names or the C library that it was compiled for',
  ],
  [
    /^exec (\S+): exec format error/,
    'lacks a first line such as #!/bin/sh, has a byte order mark before that, or is for another processor',
  ],
  [/exec: "([^"]+)": permission denied/, 'needs chmod +x, or is a folder'],
] as const

/** @returns what goes on after the engine's words; empty: they are none of these */
export function execHint(said: string): string {
  for (const [words, hint] of HINTS) {
    const program = words.exec(said)?.[1]
    if (program !== undefined) return `; ${program} ${hint}`
  }
  return ''
}
