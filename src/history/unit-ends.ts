// The words of `unit.down` that its readers go by.

/** Its `how`, for a process that has ended well. Stored histories have these words, so they stay. */
export const ENDED_WELL = 'exited with 0'
