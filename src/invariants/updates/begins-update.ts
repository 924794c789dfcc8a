import type { Event, EventOf } from '../../history/event.ts'
import { GOES_ON } from '../../updates/omaha/codes.ts'

/** Whether this is an offer that the machine takes: of any other it says why not. */
export const beginsUpdate = (event: Event): event is EventOf<'update.checked'> =>
  event.kind === 'update.checked' && event.result === 'update' && (event.why === undefined || event.why === GOES_ON)
