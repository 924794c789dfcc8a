// What the conductor asks of the simulation: see worlds/world.ts.

import type { LateWrites, WritesProbe } from '../../machine/late-writes.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import type { Port, Reply } from '../../runtime/host.ts'
import { awaitEvent } from '../await-event.ts'
import type { CutId, DeclaredRelease, Probe, ServerHost, Slowness, WorldRequest } from '../world.ts'
import type { LockServer } from './lock-server.ts'
import type { Node } from './network.ts'
import type { SimProcesses } from './processes.ts'
import type { SimMachine } from './sim-machine.ts'
import type { SideServers } from './side-servers.ts'
import type { SimContext } from './sim-context.ts'
import type { UpdateServer } from './update-server.ts'

/** What is answered in the same moment. */
type Instant = Exclude<
  WorldRequest,
  { readonly kind: 'await' | 'probe-updates' | 'time-link' | 'time-peers' | 'time-fleetlock' }
>

export function worldPort(context: SimContext, machines: ReadonlyMap<string, SimMachine>, servers: SideServers): Port {
  const listen = awaitEvent(context.recorder)
  const world = new WorldPort(context, machines, servers)
  return (raw, reply) => {
    const request = raw as WorldRequest // the world's port is called through worlds/world.ts alone
    if (request.kind === 'await') listen(request, reply)
    else if (request.kind === 'probe-updates') world.probeUpdates(reply)
    else if (request.kind === 'time-link') world.time(`os:${request.machine}`, request.member, request.withinMs, reply)
    else if (request.kind === 'time-peers') world.time(`etcd:${request.machine}`, request.peer, request.withinMs, reply)
    else if (request.kind === 'time-fleetlock') world.lockServer.time(request.withinMs, reply)
    else reply.answer(world.do(request))
  }
}

class WorldPort {
  readonly #context: SimContext
  readonly #machines: ReadonlyMap<string, SimMachine>
  readonly #servers: SideServers
  readonly #cuts = new Map<CutId, () => void>()
  #cutIds = 0

  constructor(context: SimContext, machines: ReadonlyMap<string, SimMachine>, servers: SideServers) {
    this.#context = context
    this.#machines = machines
    this.#servers = servers
  }

  /** @throws Error when no machine asks one */
  get lockServer(): LockServer {
    if (!this.#servers.locks) throw new Error('no machine of this topology has the strategy fleetlock')
    return this.#servers.locks
  }

  /** @throws Error when no machine asks one */
  get #updateServer(): UpdateServer {
    if (!this.#servers.updates) throw new Error('no machine of this topology has a channel: nothing is updated')
    return this.#servers.updates
  }

  probeUpdates(reply: Reply): void {
    this.#updateServer.probe((probe) => reply.answer(probe))
  }

  /** A message there and back, as any other. */
  time(near: Node, member: string, withinMs: number, reply: Reply): void {
    const { network, timers } = this.#context
    const [far, from]: [Node, number] = [`etcd:${member}`, timers.now()]
    timers.callAt(from + withinMs, () => reply.answer(undefined))
    network.send(near, far, () => {
      if (this.#machine(member).probeMember() !== 'answers') return
      network.send(far, near, () => reply.answer(timers.now() - from))
    })
  }

  do(request: Instant): CutId | Probe | WritesProbe | DeclaredRelease | 'full' | 'has-room' | boolean | void {
    switch (request.kind) {
      case 'mend':
        this.#cuts.get(request.cut)?.()
        this.#cuts.delete(request.cut)
        this.#context.cluster.topologyChanged()
        return
      case 'cut':
        return this.#cut(`os:${request.machine}`, `etcd:${request.member}`, request.direction === 'both')
      case 'slow-link':
        return this.#slow(`os:${request.machine}`, `etcd:${request.member}`, request.how)
      case 'cut-peers':
        return this.#cut(`etcd:${request.machine}`, `etcd:${request.peer}`, true)
      case 'slow-peers':
        return this.#slow(`etcd:${request.machine}`, `etcd:${request.peer}`, request.how)
      case 'probe-peers':
        return this.#probeLink(`etcd:${request.machine}`, request.peer)
      case 'probe-link':
        return this.#probeLink(`os:${request.machine}`, request.member)
      case 'power-cut':
        return this.#machine(request.machine).powerCut()
      case 'power-on':
        return this.#machine(request.machine).powerOn()
      case 'replace-disk':
        return this.#machine(request.machine).replaceDisk()
      case 'freeze':
        return this.#machine(request.machine).freeze()
      case 'thaw':
        return this.#machine(request.machine).thaw()
      case 'kill-member':
        return this.#machine(request.machine).killMember()
      case 'start-member':
        return this.#machine(request.machine).startMember()
      case 'lose-member':
        this.#machine(request.machine).killMember()
        return this.#context.cluster.maintenance.loseDisk(request.machine)
      case 'replace-member':
        return this.#context.cluster.maintenance.replace(request.machine, () =>
          this.#machine(request.machine).startMember(),
        )
      case 'stall-fsync':
        return this.#context.cluster.maintenance.stall(request.machine)
      case 'resume-fsync':
        return this.#context.cluster.maintenance.unstall(request.machine)
      case 'defragment':
        return this.#context.cluster.maintenance.defragment(request.machine)
      case 'end-defragment':
        return this.#context.cluster.maintenance.endDefragment(request.machine)
      case 'probe-machine':
        return this.#machine(request.machine).probe()
      case 'is-held-up':
        return false
      case 'probe-member':
        return this.#machine(request.machine).probeMember()
      case 'build-release':
        return this.#updateServer.build(request.version, request.behaviour)
      case 'impair-updates':
        return this.#fault([this.#updateServer.impair(request.how)])
      case 'impair-updates-host':
        return this.#fault([this.#updateServer.impairHost(request.how)])
      case 'impair-fleetlock':
        return this.#fault([this.lockServer.impair(request.how)])
      case 'hold-writes': {
        const writes = this.#writesOf(request.host)
        writes.holds = true
        return this.#fault([() => void (writes.holds = false)])
      }
      case 'probe-writes':
        return this.#writesOf(request.host).probe()
      case 'fill-disk':
        this.#machine(request.machine).disk.full = true
        return
      case 'free-disk':
        this.#machine(request.machine).disk.full = false
        return
      case 'fill-store':
        this.#context.cluster.maintenance.quota.exceeded = true
        return
      case 'free-store':
        this.#context.cluster.maintenance.quota.exceeded = false
        return
      case 'set-clock':
        return this.#machine(request.machine).setClock(request.skewMs)
      case 'refuse-jobs':
        this.#processes(request.machine).refusal = request.why
        return
      case 'slow-watches':
        this.#context.network.delayNews(`os:${request.machine}`, request.delayMs)
        return this.#context.cluster.topologyChanged()
      case 'lose-answers':
        return this.#machine(request.machine).loseAnswers(request.how)
      case 'probe-disk':
        return this.#machine(request.machine).disk.full ? 'full' : 'has-room'
    }
  }

  #machine(id: string): SimMachine {
    const machine = this.#machines.get(id)
    if (!machine) throw new Error(`there is no machine "${id}" in this topology`)
    return machine
  }

  #writesOf(host: ServerHost): LateWrites {
    return (host === FLEETLOCK_HOST ? this.lockServer : this.#updateServer).writes
  }

  #processes(id: string): SimProcesses {
    const { processes } = this.#machine(id)
    if (!processes) throw new Error(`the machine "${id}" has no unit manager: it runs no fleet`)
    return processes
  }

  #cut(machine: Node, member: Node, both: boolean): CutId {
    const mends = [this.#context.network.cut(member, machine)]
    if (both) mends.push(this.#context.network.cut(machine, member))
    const id = this.#fault(mends)
    this.#context.cluster.topologyChanged()
    return id
  }

  #slow(near: Node, far: Node, how: Slowness): CutId {
    const { cluster, network } = this.#context
    const id = this.#fault([network.slow(near, far, how), network.slow(far, near, how)])
    cluster.topologyChanged()
    return id
  }

  #fault(mends: readonly (() => void)[]): CutId {
    const id = ++this.#cutIds
    this.#cuts.set(id, () => mends.forEach((mend) => mend()))
    return id
  }

  #probeLink(machine: Node, member: string): Probe {
    if (this.#machine(member).probeMember() !== 'answers') return 'down'
    const node: Node = `etcd:${member}`
    return this.#context.network.carries(machine, node) && this.#context.network.carries(node, machine)
      ? 'answers'
      : 'silent'
  }
}
