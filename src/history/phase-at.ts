import type { Event, Phase } from './event.ts'

/** When a phase of the trial began. Undefined: the trial did not get there. */
export const phaseAt = (events: readonly Event[], phase: Phase): number | undefined =>
  events.find((event) => event.kind === 'phase' && event.phase === phase)?.at
