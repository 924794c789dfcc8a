// Words of a command line whose value nobody knows: what a command prints, or a variable from a file that only the real machine has.
// They stand there as they were written.

export const isUnknown = (word: string): boolean => /\$[\w({]|`/.test(word)

/** The name of a container. One that is not known is the same within a unit, and no other unit's. */
export const nameIn = (unit: string, name: string): string =>
  isUnknown(name) && !name.includes(' of ') ? `${name} of ${unit}` : name

/** A variable that is a word of its own. Among options it stands for more of them, or for none: `docker run $OPTS web`. */
export const isVariable = (word: string): boolean => /^\$(?:\w+|\{\w+\})$/.test(word)
