// The world's operations as the package hands them out: with a wrong argument a fault of one's own would do something else, or
// nothing, and say that it has been done.

import { checked, FUNCTION, is, oneOf, optional, TEXT } from '../../runtime/shapes.ts'
import * as plain from '../../worlds/world.ts'

const MACHINE = { machine: TEXT }
const LINK = { machine: TEXT, member: TEXT }
const PEERS = { machine: TEXT, peer: TEXT }

export const powerCut: typeof plain.powerCut = checked(plain.powerCut, MACHINE)
export const powerOn: typeof plain.powerOn = checked(plain.powerOn, MACHINE)
export const freeze: typeof plain.freeze = checked(plain.freeze, MACHINE)
export const thaw: typeof plain.thaw = checked(plain.thaw, MACHINE)
export const killMember: typeof plain.killMember = checked(plain.killMember, MACHINE)
export const startMember: typeof plain.startMember = checked(plain.startMember, MACHINE)
export const fillDisk: typeof plain.fillDisk = checked(plain.fillDisk, MACHINE)
export const freeDisk: typeof plain.freeDisk = checked(plain.freeDisk, MACHINE)
export const cut: typeof plain.cut = checked(plain.cut, { ...LINK, direction: oneOf('both', 'answers') })
export const cutPeers: typeof plain.cutPeers = checked(plain.cutPeers, PEERS)
export const mend: typeof plain.mend = checked(plain.mend, {
  id: is('what one yield* cut(…) or cutPeers(…) returns', Number.isInteger),
})
export const setClock: typeof plain.setClock = checked(plain.setClock, {
  ...MACHINE,
  skewMs: is('milliseconds', Number.isFinite),
})

export const probeMachine: typeof plain.probeMachine = checked(plain.probeMachine, MACHINE)
export const probeMember: typeof plain.probeMember = checked(plain.probeMember, MACHINE)
export const probeDisk: typeof plain.probeDisk = checked(plain.probeDisk, MACHINE)
export const probeLink: typeof plain.probeLink = checked(plain.probeLink, LINK)
export const probePeers: typeof plain.probePeers = checked(plain.probePeers, PEERS)
export const awaitEvent: typeof plain.awaitEvent = checked(plain.awaitEvent, {
  until: FUNCTION,
  of: optional(TEXT),
  about: optional(TEXT),
})
