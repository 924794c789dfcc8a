// How far the clocks of a history are relied on.

import type { View } from './view.ts'

/**
 * The most milliseconds by which a history may have an effect before its cause. In containers a write is dated by whoever heard of
 * it first; that none is dated before it was asked for is the assumption clocks-agree.
 */
export const CLOCK_SLACK_MS = 20

/** A machine may see a write before it is recorded in the history, by at most the time-out of a call. */
export const heardBy = ({ tuning }: View, at: number): number => at + tuning.callTimeoutMs
