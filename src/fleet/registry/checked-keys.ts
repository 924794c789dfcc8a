// What an engine writes to the registry, as the package hands it out. A key with a slip in it would be written, and read by nobody.

import { checked, fields, NUMBER, oneOf, TEXT } from '../../runtime/shapes.ts'
import * as codecs from './codecs.ts'
import * as plain from './keys.ts'

const PART = oneOf('object', 'target-state', 'target', 'job-state')

export { ENGINE_VERSION } from '../config.ts'
export { LEADER_KEY } from './keys.ts'
export const jobKey: typeof plain.jobKey = checked(plain.jobKey, { unit: TEXT, part: PART })
export const presenceKey: typeof plain.presenceKey = checked(plain.presenceKey, { machine: TEXT })
export const lastPresenceKey: typeof plain.lastPresenceKey = checked(plain.lastPresenceKey, { machine: TEXT })
export const encodeLeader: typeof codecs.encodeLeader = checked(codecs.encodeLeader, {
  leader: fields({ machine: TEXT, version: NUMBER }),
})
