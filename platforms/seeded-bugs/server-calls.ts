// For seeded bugs of the update server: the server with some of the calls by which it answers machines done in another way.

import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { type Instead, withCalls } from './engine-calls.ts'

export const serverWithCalls =
  (instead: Instead): Platform['openUpdates'] =>
  (config) => {
    const service = reference.openUpdates(config)
    return { ...service, omaha: (request) => withCalls(service.omaha(request), instead) }
  }
