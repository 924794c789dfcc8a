// Words of a command line whose value nobody knows: what a command prints, or a variable from a file that only the real machine has.
// They stand there as they were written.

export const isUnknown = (word: string): boolean => /\$[\w({]|`/.test(word)

/** The name of a container. One that is not known is the same within a unit, and no other unit's. */
export const nameIn = (unit: string, name: string): string =>
  isUnknown(name) && !name.includes(' of ') ? `${name} of ${unit}` : name

/** The same as a unit's script reads it in a list. */
export const nameSeenBy = (unit: string, name: string): string =>
  name.endsWith(` of ${unit}`) ? name.slice(0, -` of ${unit}`.length) : name.includes(' of ') ? 'another' : name

/** All of the word is what a command prints: `$(cat /run/web.cid)`. It may name any container, or none. */
export const isPrinted = (word: string): boolean => /^(?:\$\(.*\)|`.*`)$/s.test(word)
