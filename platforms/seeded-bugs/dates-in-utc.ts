// Wrong on purpose: the dates on which a machine does not reboot are taken for those of UTC, and not for those where it stands.

import { inItsZone } from '../../src/machine/window.ts'
import { withHours } from './own-hours.ts'

export default withHours('dates-in-utc', (spec) => ({ ...inItsZone(spec), timeZone: 'UTC' }))
