// Wrong on purpose: the window is compared by the time of day, so that one which crosses midnight never seems open.

import { pastMidnightMs, withWindows } from './own-hours.ts'

export default withWindows('midnight-window', (window) => (pastMidnightMs(window) > 0 ? [] : [window]))
