import type { EventOf } from './event.ts'

/** For how many milliseconds a fault keeps this call from whoever is asked. 0: it arrives at once, or never. */
export const arrivesAfterMs = ({ applied, lateMs, heldMs }: EventOf<'answer.lost'>): number =>
  (applied ? lateMs : heldMs) ?? 0
