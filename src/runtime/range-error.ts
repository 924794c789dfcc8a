/**
 * How Temporal refuses a date or a zone. `instanceof` does not tell under a test runner such as Jest, where Temporal is of another
 * realm than the code that calls it.
 */
export const isRangeError = (error: unknown): boolean => Error.isError(error) && error.name === 'RangeError'
