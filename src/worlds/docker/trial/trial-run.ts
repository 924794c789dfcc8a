// One trial on containers, from its first pod to its last event. The world makes one of these for each run; disposing of
// it takes away all that it started.

import type { MachineId } from '../../../history/event.ts'
import { Recorder } from '../../../history/recorder.ts'
import { timesOn } from '../../../machine/tuning.ts'
import { FLEETLOCK_HOST, membersOf, UPDATES_HOST } from '../../../machine/topology.ts'
import type { Host, Port } from '../../../runtime/host.ts'
import { liveRunner } from '../../../runtime/live.ts'
import type { Ending } from '../../../runtime/operation.ts'
import { WIRE_PORT } from '../../../runtime/wire.ts'
import { STORE_PORT } from '../../../store/contract.ts'
import { Endpoints } from '../../../store/endpoints.ts'
import { UPDATES_PORT } from '../../../updates/engine/ports.ts'
import { type CutId, type Recording, type Trial, WORLD_PORT } from '../../world.ts'
import { CONDUCTOR, conductorHost } from './conductor-host.ts'
import { EtcdStore } from '../etcd/etcd-store.ts'
import { withLockInV2 } from '../etcd/v2/lock-store.ts'
import type { EngineCalls } from '../engine/calls.ts'
import { Links } from '../machines/links.ts'
import { MachineLog } from '../machines/log.ts'
import { MachineContainer } from '../machines/container.ts'
import { DockerMachine } from '../machines/machine.ts'
import { Maintenance } from '../maintenance/maintenance.ts'
import { inOrderOfTime, type Seen } from '../observer/write-times.ts'
import { Observer } from '../observer/observer.ts'
import {
  CLOCK_FILE,
  CLOCK_SIGNAL,
  DISK,
  ETCD_CLIENT_PORT,
  WIRE_LISTEN_PORT,
  clientProxyPort,
  peerProxyPort,
} from '../in-container/config.ts'
import type { Pod, Pods } from '../provisioning/pods.ts'
import { powerOn } from './power-on.ts'
import type { ProbeTarget } from './probes.ts'
import { type SupportPods, SupportServers } from './support-servers.ts'
import { HarnessMonitor, type LoggedContainer } from './harness-monitor.ts'
import { operatorsPort } from '../updates/their-server.ts'
import { HttpWire } from '../http/wire.ts'
import { worldPort } from './world-port.ts'
import { WorldSource } from './world-source.ts'

export interface TrialRunOptions {
  readonly trial: Trial
  /** Of the client that created the pods. */
  readonly calls: EngineCalls
  readonly pods: Pods
  readonly servers: SupportPods
  /** When the run began, Unix time in milliseconds. */
  readonly epochMs: number
}

export class TrialRun implements AsyncDisposable {
  readonly #trial: Trial
  readonly #runner: ReturnType<typeof liveRunner>
  readonly #recorder: Recorder
  readonly #world: WorldSource
  readonly #machines: ReadonlyMap<MachineId, ProbeTarget>
  readonly #links: Links
  readonly #observer: Observer
  readonly #store: EtcdStore
  /** The store's, or, where a locksmithd keeps the lock in v2, that of both stores. */
  readonly #storePort: Port & Partial<Disposable>
  readonly #maintenance: Maintenance
  readonly #wire: HttpWire
  readonly #servers: SupportServers
  readonly #containers: LoggedContainer[] = []
  readonly #monitor: HarnessMonitor
  readonly #ended = Promise.withResolvers<Ending<void>>()
  readonly #now: () => number
  readonly #epochMs: number
  readonly #seen: Seen[] = []
  /** A harness fault has ended the trial. */
  #hasFault = false
  /** Nothing is recorded any more. */
  #closed = false

  constructor({ trial, calls, pods, servers, epochMs }: TrialRunOptions) {
    this.#trial = trial
    this.#epochMs = epochMs
    this.#now = () => Date.now() - epochMs
    this.#runner = liveRunner(epochMs)
    this.#recorder = new Recorder(this.#now)
    if (trial.onEvent) this.#recorder.listen(trial.onEvent)
    this.#world = new WorldSource(this.#recorder, this.#now)
    const fault = (what: string, evidence: string): void => this.#fault(what, evidence)
    const nics = new Map([...pods].map(([id, { nic }]) => [id, nic]))
    if (servers.updates) nics.set(UPDATES_HOST, servers.updates.pod.nic)
    if (servers.fleetlock) nics.set(FLEETLOCK_HOST, servers.fleetlock.nic)
    this.#monitor = new HarnessMonitor({
      ...{ calls, nics, fault, tuning: trial.tuning, recorder: this.#recorder },
      invalidate: (what, evidence) => this.#invalidate(what, evidence),
      slow: (what, evidence) => this.#invalidate(what, evidence, { slow: true }),
    })
    let cuts = 0
    const newId = (): CutId => ++cuts
    this.#links = new Links(
      [
        ...[...pods.values()].flatMap((pod) => pod.proxies),
        ...(servers.fleetlock?.links ?? []),
        ...(servers.updates?.pod.links ?? []),
      ],
      newId,
    )
    const beside = new Map([FLEETLOCK_HOST, UPDATES_HOST].map((host) => [host, this.#recorder.source(host)]))
    this.#servers = new SupportServers({
      ...servers,
      newId,
      logOf: (host) => this.#log(host),
      fault,
      crashed: (host, program, stack) => {
        if (!this.#closed) beside.get(host)?.record({ kind: 'program.crashed', program, stack })
      },
    })
    this.#machines = new Map([...pods].map(([id, pod]) => [id, { pod, machine: this.#machine(pod) }]))
    const { kernel } = this.#runner
    const members = membersOf(trial.topology)
    const at = (id: MachineId): ProbeTarget => this.#machines.get(id) as ProbeTarget // each machine of the topology has a pod
    const urlOf = (member: MachineId): string => at(member).pod.url(ETCD_CLIENT_PORT)
    this.#store = new EtcdStore({
      kernel,
      endpoints: new Endpoints(members),
      urlOf,
      defaultWithinMs: trial.tuning.callTimeoutMs,
      onRevision: (revision) => this.#seen.push({ revision, at: this.#now() }),
    })
    const lockInV2 = trial.platform.programs?.locksmithd !== undefined
    const { port } = this.#store
    this.#storePort = lockInV2 ? withLockInV2(port, members.map(urlOf), trial.tuning.callTimeoutMs) : port
    this.#maintenance = new Maintenance(() => members.filter((id) => at(id).machine.member === 'runs').map(urlOf))
    this.#wire = new HttpWire({ kernel, urlOf: (host) => pods.get(host)?.url(WIRE_LISTEN_PORT) })
    this.#observer = new Observer({
      kernel,
      recorder: this.#recorder,
      members: members.map((id) => ({ machine: id, url: urlOf(id), expected: () => at(id).machine.member })),
      ...{ fault, lockInV2 },
    })
  }

  /**
   * Conducts the trial to its end.
   * @throws what the conductor throws, or the signal's reason
   */
  async conduct(signal: AbortSignal | undefined): Promise<Omit<Recording, 'details'>> {
    await this.#servers.start()
    const aborted = Promise.withResolvers<never>()
    powerOn({
      ...{ machines: this.#machines.values(), lockServer: this.#servers.fleetlock, recorder: this.#recorder },
      failed: (error) => this.#fault('the world failed to switch a machine on', String(error)),
    }).catch(aborted.reject)
    const { kernel } = this.#runner
    const task = kernel.start(CONDUCTOR, this.#conductorHost(), this.#trial.conductor, this.#ended.resolve)
    const abort = (): void => aborted.reject(signal?.reason)
    signal?.addEventListener('abort', abort, { once: true })
    try {
      signal?.throwIfAborted()
      const ending = await Promise.race([this.#ended.promise, aborted.promise])
      kernel.drop(task) // after a harness fault the conductor still runs
      if (ending.kind === 'threw') throw ending.error
      if (!this.#hasFault) await Promise.race([this.#catchUp(), aborted.promise])
    } finally {
      signal?.removeEventListener('abort', abort)
    }
    const endedAt = this.#now()
    this.#closed = true
    return { events: inOrderOfTime(this.#recorder.events, this.#seen), endedAt }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed = true
    this.#monitor[Symbol.dispose]()
    for (const { machine } of this.#machines.values()) machine.close()
    this.#servers[Symbol.dispose]()
    await this.#observer[Symbol.asyncDispose]()
    await this.#wire[Symbol.asyncDispose]()
    this.#maintenance[Symbol.dispose]()
    this.#storePort[Symbol.dispose]?.()
    this.#store[Symbol.dispose]()
    this.#runner[Symbol.dispose]()
  }

  /** Reports a fault of the harness itself, and ends the trial. */
  #fault(what: string, evidence: string): void {
    if (this.#closed) return
    this.#hasFault = true
    this.#invalidate(what, evidence)
    this.#ended.resolve({ kind: 'dropped' })
  }

  #invalidate(what: string, evidence: string, more: { readonly slow?: true } = {}): void {
    if (!this.#closed) this.#world.record({ kind: 'harness.fault', what, evidence, ...more })
  }

  /** Waits until every write of the store and every event of a machine is in the history. */
  async #catchUp(): Promise<void> {
    const containers = [...this.#containers, ...this.#servers.containers]
    await Promise.all([this.#observer.catchUp(), this.#monitor.awaitAllEvents(containers, this.#now())])
  }

  #log(name: string): MachineLog {
    return new MachineLog(
      name,
      (event) => {
        if (!this.#closed) this.#recorder.add(event)
      },
      ({ revision, unixMs }) => this.#seen.push({ revision, at: unixMs - this.#epochMs }),
    )
  }

  #machine({ spec, os, etcd, disk }: Pod): DockerMachine {
    const program = new MachineContainer(os)
    const log = this.#log(spec.id)
    this.#containers.push({ container: program, log })
    return new DockerMachine({
      id: spec.id,
      os: program,
      etcd: etcd && new MachineContainer(etcd),
      log,
      links: this.#links,
      tuning: timesOn(this.#trial.tuning, spec),
      setClock: async (skewMs) => {
        await program.put(DISK, CLOCK_FILE, String(skewMs))
        await program.kill(CLOCK_SIGNAL)
      },
      replaceDisk: () => disk.replace(),
      looked: () => this.#observer.looked,
      say: (fact) => this.#world.record(fact),
      fault: (what, evidence) => this.#fault(what, evidence),
    })
  }

  #conductorHost(): Host {
    const { updates, fleetlock: lockServer, writes } = this.#servers
    const { topology, seed, ports: more } = this.#trial
    const numbers = new Map(topology.machines.map((spec, n) => [spec.id, n]))
    const ports = {
      ...more,
      [STORE_PORT]: this.#storePort,
      [WIRE_PORT]: this.#wire.port,
      ...(updates && { [UPDATES_PORT]: operatorsPort(updates, this.#runner.kernel) }),
      [WORLD_PORT]: worldPort({
        recorder: this.#recorder,
        now: this.#now,
        links: this.#links,
        maintenance: this.#maintenance,
        updates,
        lockServer,
        writes,
        machines: this.#machines,
        proxyPortOf: (kind, member) =>
          (kind === 'client' ? clientProxyPort : peerProxyPort)(numbers.get(member) as number),
        failed: (request, error) => this.#fault(`the world failed at ${request}`, String(error)),
      }),
    }
    return conductorHost({ seed, ports, recorder: this.#recorder })
  }
}
