// Thousands of trials read the same few keys, names and dates. What comes of each is worked out once, which nobody can see.

/** Texts may come from anybody, so both are bounded: when there are more, all are forgotten, and those in use soon come back. */
export const MOST_TEXTS = 16_384
export const LONGEST_TEXT = 256

/** @param read a pure function, whose results nobody changes */
export function remembered<T>(read: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>()
  return (text) => {
    const before = known.get(text)
    if (before !== undefined || known.has(text)) return before as T
    const value = read(text)
    if (known.size >= MOST_TEXTS) known.clear()
    if (text.length <= LONGEST_TEXT) known.set(text, value)
    return value
  }
}
