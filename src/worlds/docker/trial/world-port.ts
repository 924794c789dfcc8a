// The conductor's `world` port for containers: it carries out each request on the machines and links, or probes them.

import type { MachineId } from '../../../history/event.ts'
import type { Recorder } from '../../../history/recorder.ts'
import type { Port } from '../../../runtime/host.ts'
import { FLEETLOCK_HOST, UPDATES_HOST } from '../../../machine/topology.ts'
import { awaitEvent } from '../../await-event.ts'
import type { WorldRequest } from '../../world.ts'
import type { LockServer } from '../fleetlock/server.ts'
import type { LinkProxy, Links } from '../machines/links.ts'
import { MachineContainer } from '../machines/container.ts'
import type { Maintenance } from '../maintenance/maintenance.ts'
import { DISK, REFUSAL_FILE, WATCH_DELAY_FILE } from '../in-container/config.ts'
import { LOSSES_FILE, lossesText } from '../in-container/losses.ts'
import { isHeldUp } from './held-up.ts'
import type { HeldWrites } from './held-writes.ts'
import { type Near, probeLink, probeMachine, probeMember, probePeers, type ProbeTarget, timeLink } from './probes.ts'
import type { UpdateServerHandle } from '../updates/update-server.ts'

export interface WorldPortOptions {
  readonly recorder: Recorder
  /** Milliseconds since the run began. */
  readonly now: () => number
  readonly links: Links
  readonly machines: ReadonlyMap<MachineId, ProbeTarget>
  /** The port of a machine's proxy to the member, for clients or for peers. */
  readonly proxyPortOf: (kind: LinkProxy['kind'], member: MachineId) => number
  readonly maintenance: Maintenance
  /** Where a machine updates itself. */
  readonly updates: UpdateServerHandle | undefined
  /** Where a machine asks one. */
  readonly lockServer: LockServer | undefined
  readonly writes: HeldWrites
  /** Called when a request could not be carried out. It gets no answer. */
  readonly failed: (request: string, error: unknown) => void
}

type Change = Exclude<WorldRequest, { readonly kind: 'await' }>

export function worldPort(options: WorldPortOptions): Port {
  const { recorder, failed } = options
  const listen = awaitEvent(recorder)
  return (raw, reply) => {
    const request = raw as WorldRequest // the world's port is called through worlds/world.ts alone
    if (request.kind === 'await') {
      listen(request, reply)
      return
    }
    perform(request, options).then(
      (answer) => reply.answer(answer),
      (error: unknown) => failed(request.kind, error),
    )
  }
}

async function perform(
  request: Change,
  { recorder, now, links, machines, proxyPortOf, maintenance, updates, lockServer, writes }: WorldPortOptions,
): Promise<unknown> {
  const at = (id: MachineId): ProbeTarget => {
    const found = machines.get(id)
    if (!found) throw new Error(`there is no machine "${id}" in this topology`)
    return found
  }
  const server = (): UpdateServerHandle => {
    if (!updates) throw new Error('there is no update server: no machine has a channel')
    return updates
  }
  const locks = (): LockServer => {
    if (!lockServer) throw new Error('there is no FleetLock server: no machine has that strategy')
    return lockServer
  }
  const near = (host: string): Near => (host === FLEETLOCK_HOST ? locks() : host === UPDATES_HOST ? server() : at(host))
  switch (request.kind) {
    case 'power-cut':
      return at(request.machine).machine.powerCut()
    case 'power-on':
      return at(request.machine).machine.powerOn()
    case 'replace-disk':
      return at(request.machine).machine.replaceDisk()
    case 'freeze':
      return at(request.machine).machine.freeze()
    case 'thaw':
      return at(request.machine).machine.thaw()
    case 'kill-member':
      return at(request.machine).machine.killMember()
    case 'start-member':
      return at(request.machine).machine.startMember()
    case 'lose-member':
      return at(request.machine).machine.killMember()
    case 'replace-member':
      return maintenance.replace(at(request.machine))
    case 'stall-fsync':
      return 'only the simulation has disks that stall: a container has no say in when an fsync returns'
    case 'resume-fsync':
      return undefined
    case 'defragment':
      return maintenance.defragmentations.begin(at(request.machine))
    case 'end-defragment':
      return maintenance.defragmentations.end(at(request.machine))
    case 'cut':
      return links.cut(request.machine, request.member, request.direction)
    case 'slow-link':
      return links.slow(request.machine, request.member, request.how)
    case 'time-link':
      return timeLink(at(request.machine), proxyPortOf('client', request.member), request.withinMs)
    case 'cut-peers':
      return links.cutPeers(request.machine, request.peer)
    case 'slow-peers':
      return links.slowPeers(request.machine, request.peer, request.how)
    case 'time-peers':
      return timeLink(at(request.machine), proxyPortOf('peer', request.peer), request.withinMs)
    case 'mend':
      // the id belongs to one of them
      await Promise.all([links, updates, lockServer, writes].map(async (each) => each?.mend(request.cut)))
      return undefined
    case 'probe-machine':
      return probeMachine(at(request.machine))
    case 'is-held-up':
      return isHeldUp(at(request.machine).machine, recorder.events, now())
    case 'probe-member':
      return probeMember(at(request.machine))
    case 'probe-link':
      return probeLink(near(request.machine), at(request.member), proxyPortOf('client', request.member))
    case 'probe-peers':
      return probePeers(at(request.machine), at(request.peer), proxyPortOf('peer', request.peer))
    case 'build-release':
      return server().build(request.version, request.behaviour)
    case 'impair-updates':
      return server().impair(request.how)
    case 'impair-updates-host':
      if (request.how === 'hung') return server().hang()
      if (server().program) return "somebody else's update server does not use the cluster's store"
      return links.cutFromStore(UPDATES_HOST, request.how === 'cut-off' ? 'both' : 'answers')
    case 'hold-writes':
      return writes.hold(request.host)
    case 'probe-writes':
      return writes.probe(request.host)
    case 'probe-updates':
      return server().probe()
    case 'impair-fleetlock':
      return locks().impair(request.how)
    case 'time-fleetlock':
      return locks().time(request.withinMs)
    case 'fill-disk':
      return at(request.machine).pod.disk.fill()
    case 'free-disk':
      return at(request.machine).pod.disk.free()
    case 'fill-store':
      return maintenance.quota.set(true)
    case 'free-store':
      return maintenance.quota.set(false)
    case 'set-clock':
      return at(request.machine).machine.setClock(request.skewMs)
    case 'refuse-jobs':
      return new MachineContainer(at(request.machine).pod.os).put(DISK, REFUSAL_FILE, request.why ?? '')
    case 'slow-watches':
      return new MachineContainer(at(request.machine).pod.os).put(DISK, WATCH_DELAY_FILE, String(request.delayMs))
    case 'lose-answers':
      return new MachineContainer(at(request.machine).pod.os).put(DISK, LOSSES_FILE, lossesText(request.how))
    case 'probe-disk':
      return at(request.machine).pod.disk.probe()
  }
}
