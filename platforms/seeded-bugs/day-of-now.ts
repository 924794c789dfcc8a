// Wrong on purpose: a window on some days of the week is open by the time of day, and today has to be one of the days. So the rest of
// a night counts that belongs to the day before, and that is none of them.

import { parseWindow } from '../../src/locksmith/window.ts'
import { pastMidnightMs, withWindows } from './own-hours.ts'

export default withWindows('day-of-now', (window) => {
  const { start, length } = window
  const { weekday, lengthMs } = parseWindow(start, length, 'UTC')
  const restMs = pastMidnightMs(window)
  if (weekday === undefined || restMs === 0) return [window]
  return [
    { start, length: `${lengthMs - restMs}ms` },
    { start: start.replace(/\d+:\d+/, '0:00'), length: `${restMs}ms` },
  ]
})
