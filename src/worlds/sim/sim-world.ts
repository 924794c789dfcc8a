// The simulation: one process, one queue, no waiting. The same trial gives the same history, to the byte. Start here.

import type { Fact, StoreFact } from '../../history/event.ts'
import { Recorder } from '../../history/recorder.ts'
import { timesOn } from '../../machine/tuning.ts'
import { crash } from '../../machine/supervisor.ts'
import { membersOf } from '../../machine/topology.ts'
import { startOf } from '../../machine/window.ts'
import type { Host } from '../../runtime/host.ts'
import type { Ending } from '../../runtime/operation.ts'
import { RandomStream } from '../../runtime/random.ts'
import { Exhausted, ONE_TRIAL, Runaway, stoppedIn } from '../../runtime/runaway.ts'
import { virtualRunner } from '../../runtime/virtual.ts'
import { WIRE_PORT } from '../../runtime/wire.ts'
import { STORE_PORT } from '../../store/contract.ts'
import { Endpoints } from '../../store/endpoints.ts'
import { UPDATES_PORT } from '../../updates/engine/ports.ts'
import { PlatformUnfit } from '../platform-unfit.ts'
import { type InstantWorld, type Recording, type Trial, WORLD_PORT } from '../world.ts'
import { SimCluster } from './etcd/cluster.ts'
import { Network } from './network.ts'
import { Payloads } from './releases.ts'
import { type SideServers, startSideServers } from './side-servers.ts'
import { SimMachine } from './sim-machine.ts'
import { SlotWrites } from './slot-writes.ts'
import { UpdateFaults } from './update-faults.ts'
import { updatesPort } from './updates-port.ts'
import { Wire } from './wire.ts'
import { worldPort } from './world-port.ts'
import type { SimContext } from './sim-context.ts'

/** A local network. */
const LATENCY = { leastMs: 1, mostMs: 5 } as const

/** No trial lasts ten days longer than its storm and its settling. One that would is stuck, and that is the harness's fault. */
const SPARE_MS = 10 * 24 * 3600 * 1000

/** How many operations are run at a stretch (see `Trial.within`): they take a few milliseconds. */
const STRETCH = 20_000

export const simWorld: InstantWorld = {
  name: 'sim',
  async run(trial, signal) {
    const simulation = begun(trial)
    while (simulation.goOn()) {
      await trial.between?.()
      signal?.throwIfAborted()
    }
    return simulation.recording()
  },
  runNow(trial) {
    const simulation = begun(trial)
    while (simulation.goOn());
    return simulation.recording()
  },
}

/** @throws PlatformUnfit */
function begun(trial: Trial): Simulation {
  const { name, programs = {} } = trial.platform
  if (Object.values(programs).some((program) => program !== undefined)) {
    throw new PlatformUnfit(`"${name}" has programs that run in containers only: play schedules with --world docker`)
  }
  const simulation = new Simulation(trial)
  simulation.begin()
  return simulation
}

const TOO_LONG: Fact = {
  kind: 'harness.fault',
  what: 'the schedule is too long to be simulated',
  evidence: 'it takes more operations than a run may: shorten it, or give it slower times',
}

class Simulation {
  readonly #trial: Trial
  readonly #runner = virtualRunner(ONE_TRIAL)
  readonly #recorder: Recorder
  readonly #network: Network
  readonly #wire: Wire
  readonly #cluster: SimCluster
  readonly #slotWrites: SlotWrites
  readonly #machines = new Map<string, SimMachine>()
  readonly #context: SimContext
  #ending: Ending<void> | undefined
  /** A program of the platform kept the trial from going on, and has crashed; or the trial was too long. */
  #isCut = false

  constructor(trial: Trial) {
    this.#trial = trial
    const { kernel, timers } = this.#runner
    const { seed, topology, tuning, platform } = trial
    this.#recorder = new Recorder(() => timers.now())
    if (trial.onEvent) this.#recorder.listen(trial.onEvent)
    this.#network = new Network(timers, new RandomStream(seed, 'network'), LATENCY)
    this.#wire = new Wire(kernel, timers, this.#network)
    this.#slotWrites = new SlotWrites(timers)
    this.#cluster = this.#etcd()
    this.#context = {
      kernel,
      timers,
      recorder: this.#recorder,
      world: this.#recorder.source('world'),
      network: this.#network,
      wire: this.#wire,
      cluster: this.#cluster,
      slotWrites: this.#slotWrites,
      topology,
      members: membersOf(topology),
      tuning,
      startsAt: startOf(trial.startsAt),
      platform,
      seed,
      apps: trial.apps,
      assumed: new Set(),
      payloadServer: { payloads: new Payloads(), faults: new UpdateFaults() },
    }
    for (const spec of topology.machines) {
      this.#machines.set(spec.id, new SimMachine(spec, { ...this.#context, tuning: timesOn(tuning, spec) }))
    }
  }

  begin(): void {
    const { kernel } = this.#runner
    const servers = startSideServers(this.#context)
    for (const machine of this.#machines.values()) if (machine.spec.spare !== true) machine.powerOn()
    kernel.start('conductor', this.#conductorHost(servers), this.#trial.conductor, (ending) => {
      this.#ending = ending
    })
  }

  /** @throws Error when the trial has come to a stand before its conductor ended, or when the conductor threw */
  recording(): Recording {
    const { timers } = this.#runner
    const ending = this.#ending
    if (ending?.kind === 'threw') throw ending.error
    if (ending?.kind !== 'returned' && !this.#isCut) throw new Error(`the trial stands still at ${timers.now()} ms`)
    return { events: this.#recorder.events, endedAt: timers.now(), details: { store: 'simulated etcd' } }
  }

  /** Lets the trial run for a stretch. False: it has ended. */
  goOn(): boolean {
    const { kernel, timers } = this.#runner
    const { within, tuning } = this.#trial
    const longestMs = tuning.stormMs + tuning.settleMs + SPARE_MS
    const until = kernel.resumed + STRETCH
    const stretch = (): void => timers.advance(longestMs, () => this.#ending !== undefined || kernel.resumed > until)
    try {
      if (within === undefined) stretch()
      const stopped = within?.(stretch)
      if (stopped) throw stoppedIn(kernel, stopped.at)
    } catch (error) {
      if (error instanceof Exhausted) this.#context.world.record(TOO_LONG)
      else if (!(error instanceof Runaway)) throw error
      this.#isCut = true
    }
    return this.#ending === undefined && !this.#isCut && timers.now() < longestMs
  }

  #etcd(): SimCluster {
    const { kernel, timers } = this.#runner
    const { seed, topology, tuning } = this.#trial
    const store = this.#recorder.source('store')
    const say = (fact: StoreFact) => store.record(fact)
    return new SimCluster({
      kernel,
      timers,
      network: this.#network,
      random: new RandomStream(seed, 'elections'),
      races: new RandomStream(seed, 'etcd'),
      members: membersOf(topology),
      tuning,
      observer: {
        committed: (revision, events, by) => {
          this.#slotWrites.see(events, by)
          for (const event of events) {
            if (event.kind === 'put') say({ kind: 'store.put', key: event.kv.key, value: event.kv.value, revision })
            else say({ kind: 'store.deleted', key: event.key, revision })
          }
        },
        leaderChanged: (leader, term) => say({ kind: 'store.leader', leader: leader ?? null, term }),
        memberChanged: (machine, health, alone) =>
          say({ kind: 'store.member', machine, health, ...(alone && { alone }) }),
        quorumChanged: (has) => say({ kind: 'store.quorum', has }),
      },
    })
  }

  #conductorHost(servers: SideServers): Host {
    const { seed, topology, tuning, ports } = this.#trial
    const source = this.#recorder.source('conductor')
    const members = new Endpoints(membersOf(topology))
    return {
      name: 'conductor',
      random: new RandomStream(seed, 'conductor'),
      ports: {
        ...ports,
        [STORE_PORT]: this.#cluster.client('operator', members, tuning.callTimeoutMs),
        [WIRE_PORT]: this.#wire.port('operator'),
        [WORLD_PORT]: worldPort(this.#context, this.#machines, servers),
        [UPDATES_PORT]: updatesPort(this.#wire.port('operator')),
      },
      record: (fact) => source.record(fact as Fact), // the conductor records facts only: see history/event.ts
      crashed: (program, error) => {
        if (error instanceof Runaway) this.#ending = { kind: 'threw', error } // no platform's doing
        if (this.#ending?.kind !== 'threw') source.record(crash(program, error))
      },
      frozen: false,
    }
  }
}
