// Thousands of trials read the same few keys, names and dates. What comes of each is worked out once, which nobody can see.

/** Texts may come from anybody, so both are bounded: when there are more, all are forgotten, and those in use soon come back. */
export const MOST_TEXTS = 16_384
export const LONGEST_TEXT = 256

/**
 * @param read a pure function, whose results nobody changes
 * @param longest no longer text is kept; the longer they may be, the fewer are
 */
export function remembered<T>(read: (text: string) => T, longest = LONGEST_TEXT): (text: string) => T {
  const most = (MOST_TEXTS * LONGEST_TEXT) / longest
  const known = new Map<string, T>()
  return (text) => {
    const before = known.get(text)
    if (before !== undefined || known.has(text)) return before as T
    const value = read(text)
    if (known.size >= most) known.clear()
    if (text.length <= longest) known.set(text, value)
    return value
  }
}
