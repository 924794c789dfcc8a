// A machine registers with the metadata that it was given. A part of metadata-kept.ts: every judge of placement goes by the registry,
// and would find it right that a unit runs nowhere.

import { decodeMachine } from '../../fleet/registry/codecs.ts'
import { ifReadable } from '../../fleet/registry/fields.ts'
import { MACHINES } from '../../fleet/registry/keys.ts'
import { parseKey } from '../../fleet/registry/parse-key.ts'
import { machineOf } from '../../machine/topology.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'

export function registeredAsConfigured(view: View): Counted {
  for (const write of view.writes) {
    if (write.kind !== 'store.put' || !write.key.startsWith(MACHINES)) continue
    const subject = parseKey(write.key)
    if (subject?.kind !== 'presence') continue
    const said = ifReadable(() => decodeMachine(write.key, subject.machine, write.value))
    if (said === undefined) continue
    const given = machineOf(view.topology, said.host)?.fleet?.metadata ?? {}
    const [key, value] = Object.entries(given).find(([name, text]) => (said.metadata.get(name) ?? '') !== text) ?? []
    if (key === undefined) continue
    const says = `${said.host} registered at ${clock(write.at)} without its metadata ${key}=${value}.`
    return violated({ says, at: write.at, events: [write.id] })
  }
  return held(0)
}
