// How a history says that the platform has ended its process outside of any program.

import type { Event } from '../history/event.ts'

export function processCrashed(stack: string, at: number): Event {
  const source = 'platform'
  return { id: `${source}/1`, at, source, seq: 1, kind: 'program.crashed', program: 'process', stack, final: true }
}
