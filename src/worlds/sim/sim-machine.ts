// The hardware of a simulated machine: its power switch, its firmware, what it keeps on disk. What runs on it is the same
// program as on a real one.

import { simulatedFiles } from '../../fleet/manager/machine-files.ts'
import type { OpenManager } from '../../fleet/manager/manager.ts'
import { openUnitManager } from '../../fleet/manager/unit-manager.ts'
import type { EventOf, PowerFact } from '../../history/event.ts'
import { powerOn } from '../../machine/machine.ts'
import type { Firmware } from '../../machine/firmware.ts'
import type { LostAnswers } from '../../machine/lost-answers.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import type { Host } from '../../runtime/host.ts'
import { RandomStream } from '../../runtime/random.ts'
import type { Task } from '../../runtime/task.ts'
import type { Probe } from '../world.ts'
import { SimDisk } from './disk.ts'
import { SimLosses } from './losses.ts'
import type { Node } from './network.ts'
import { PowerTimers } from './power-timers.ts'
import { SimProcesses } from './processes.ts'
import { machineHost, type SlotParts } from './sim-host.ts'
import { unitRecorder } from './unit-recorder.ts'
import type { SimContext } from './sim-context.ts'

/** A boot. */
interface Running {
  readonly host: Host
  readonly root: Task<void>
}

export class SimMachine {
  readonly spec: MachineSpec
  readonly #context: SimContext
  readonly #node: Node
  readonly #isMember: boolean
  /** The time of its disk and its processes. */
  readonly #clock: PowerTimers
  /** Where the machine updates itself. */
  readonly #parts: SlotParts | undefined
  /** Where it runs units. */
  readonly processes: SimProcesses | undefined
  /** Survives everything, its replacement too: the number of a boot is its name. */
  #boots = 0
  #powered = false
  /** It was replaced, and has not booted since. */
  #isNew = false
  #freezes = 0
  /** How far its wall clock is ahead. Survives everything, as the hardware's clock does. */
  #skewMs = 0
  /** How many faults keep the etcd member's process from starting. */
  #memberHolds = 0
  #running: Running | undefined
  /** The release of this boot has started, and its services with it. */
  #started = false
  readonly #losses: SimLosses
  /** A boot fell due while the machine was frozen. */
  #bootDue = false
  /** Counts the times that the machine stopped: a boot that was under way then is void. */
  #stops = 0

  constructor(spec: MachineSpec, context: SimContext) {
    this.spec = spec
    this.#context = context
    this.#node = `os:${spec.id}`
    this.#isMember = spec.roles.includes('etcd')
    this.#clock = new PowerTimers(context.timers)
    this.#losses = new SimLosses(context.timers, new RandomStream(context.seed, `losses:${spec.id}`))
    if (spec.channel !== undefined) {
      this.#parts = { clock: this.#clock, disk: new SimDisk(spec.id, context.seed, this.#clock, context.payloadServer) }
    }
    if (spec.fleet !== undefined) {
      this.processes = new SimProcesses(
        spec.id,
        context.seed,
        this.#clock,
        unitRecorder(spec.id, context.world, context.assumed),
        {
          apps: context.apps,
          isOnline: () =>
            context.network.carries(this.#node, 'operator') && context.network.carries('operator', this.#node),
          pullMs: [Math.ceil(context.tuning.bootMs / 2), context.tuning.bootMs * 2],
        },
      )
    }
  }

  /** @throws Error when the machine does not update itself */
  get disk(): SimDisk {
    if (!this.#parts) throw new Error(`the machine "${this.spec.id}" has no disk for updates: it has no channel`)
    return this.#parts.disk
  }

  /** Boots the machine, unless it has power already. One that is lost has power: it boots only after a power cut. */
  powerOn(): void {
    if (this.#powered) return
    this.#powered = true
    this.#bootLater()
  }

  powerCut(): void {
    if (!this.#powered) return
    this.#powered = false
    this.#stop('power-cut')
  }

  replaceDisk(): void {
    this.#parts?.disk.replace()
    this.processes?.replaceDisk()
    this.#isNew = true
  }

  freeze(): void {
    this.#freezes++
    if (this.#freezes > 1) return
    if (this.#running) this.#running.host.frozen = true
    this.#clock.freeze()
    this.#context.cluster.clientFrozen(this.#node)
    if (this.#isMember && this.#memberRuns) this.#context.cluster.pause(this.spec.id)
    this.#say({ kind: 'machine.frozen', machine: this.spec.id })
  }

  thaw(): void {
    if (this.#freezes === 0 || --this.#freezes > 0) return
    this.#say({ kind: 'machine.thawed', machine: this.spec.id })
    if (this.#isMember && this.#memberRuns) this.#context.cluster.resume(this.spec.id)
    if (this.#bootDue) this.#bootNow()
    else if (this.#running) this.#context.kernel.unfreeze(this.#running.host)
    this.#clock.thaw()
  }

  setClock(skewMs: number): void {
    this.#skewMs = skewMs
    if (this.#running) this.#running.host.skewMs = skewMs
    this.#say({ kind: 'machine.clock', machine: this.spec.id, skewMs })
  }

  loseAnswers(how: LostAnswers | undefined): void {
    this.#losses.set(how)
    this.#context.cluster.delegated.takeBack(this.#node)
  }

  killMember(): void {
    if (this.#memberRuns) this.#context.cluster.crash(this.spec.id, { silent: false })
    this.#memberHolds++
  }

  startMember(): void {
    if (this.#memberHolds === 0 || --this.#memberHolds > 0) return
    if (this.#memberRuns) this.#startMemberProcess()
  }

  probe(): Probe {
    if (!this.#started) return 'down'
    return this.#freezes > 0 ? 'silent' : 'answers'
  }

  probeMember(): Probe {
    if (!this.#started) return 'down'
    const held = this.#freezes > 0 || this.#memberHolds > 0 || this.#context.cluster.maintenance.isLocked(this.spec.id)
    return held ? 'silent' : 'answers'
  }

  /** Whether the etcd member runs, or would if the machine were not frozen. */
  get #memberRuns(): boolean {
    return this.#isMember && this.#started && this.#memberHolds === 0
  }

  #bootLater(): void {
    const { timers, tuning } = this.#context
    const stops = this.#stops
    timers.callAt(timers.now() + tuning.bootMs, () => {
      if (this.#stops !== stops) return
      if (this.#freezes > 0) this.#bootDue = true
      else this.#bootNow()
    })
  }

  #bootNow(): void {
    this.#bootDue = false
    const { kernel, members, platform, startsAt, tuning, wire } = this.#context
    const number = ++this.#boots
    const parts = { slots: this.#parts, processes: this.processes, losses: this.#losses }
    const host = machineHost(this.#context, this.spec.id, number, parts, {
      ask: (request) => this.#firmware(request),
      started: () => this.#releaseStarted(),
    })
    if (this.#skewMs !== 0) host.skewMs = this.#skewMs
    wire.up(this.#node)
    this.#say({ kind: 'machine.on', machine: this.spec.id, ...(this.#isNew && { disk: 'new' }) })
    this.#isNew = false
    if (!this.#parts) this.#releaseStarted()
    const hasStore = members.length > 0
    const openUnits: OpenManager = (config) => {
      const files = simulatedFiles(this.spec.id, number)
      const manager = openUnitManager({ ...config, files, startsAt, hasOwnUnits: this.spec.image !== undefined })
      if (this.processes)
        this.processes.systemctl = (call) => void kernel.start('systemctl', host, manager.systemctl(call))
      return manager
    }
    const isAtRisk = () => this.#losses.inForce()?.how.calls === 'requests'
    const nextReport = (madeAt: number) => this.#context.slotWrites.nextReport(madeAt, tuning.reconcileMs, isAtRisk)
    const bootContext = { spec: this.spec, tuning, boot: number, startsAt, hasStore, openUnits, nextReport }
    const root = kernel.start('boot', host, powerOn(bootContext, platform))
    this.#running = { host, root }
  }

  #releaseStarted(): void {
    this.#started = true
    this.processes?.boot()
    if (this.#memberRuns) this.#startMemberProcess()
  }

  #startMemberProcess(): void {
    this.#context.cluster.start(this.spec.id)
    if (this.#freezes > 0) this.#context.cluster.pause(this.spec.id)
  }

  #firmware(request: Firmware): void {
    switch (request) {
      case 'reboot':
      case 'reset':
        this.#stop(request)
        this.#bootLater()
        return
      case 'halt':
        this.#stop('lost')
        return
      case 'off':
        this.#powered = false
        this.#stop('shutdown')
    }
  }

  #stop(why: EventOf<'machine.off'>['why']): void {
    this.#stops++
    this.#parts?.disk.stop()
    this.processes?.stop()
    this.#clock.stop()
    this.#bootDue = false
    const running = this.#running
    if (running) {
      if (this.#memberRuns) {
        if (why === 'reboot' || why === 'shutdown') this.#context.cluster.stop(this.spec.id)
        else this.#context.cluster.crash(this.spec.id, { silent: true })
      }
      this.#running = undefined
      this.#started = false
      this.#context.wire.down(this.#node)
      this.#context.cluster.forgetClient(this.#node)
      this.#context.kernel.drop(running.root)
    }
    this.#say({ kind: 'machine.off', machine: this.spec.id, why }) // also between two boots: the next one will not come
  }

  #say(fact: PowerFact): void {
    this.#context.world.record(fact)
  }
}
