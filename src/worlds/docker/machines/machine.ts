// The power control of a machine in containers: it starts, kills and pauses them, and boots the machine again after a reboot. The
// rules are those of the simulated machine. All changes go through one queue, so that no two overlap.

import { HALT_STATUS, OFF_STATUS, REBOOT_STATUS, RESET_STATUS } from '../in-container/config.ts'
import type { MachineParts } from './parts.ts'
import { type Container, type Exit, unexpectedExit } from './container.ts'
import { NextBoot } from './next-boot.ts'
import { Queue } from './queue.ts'
import { Service } from './service.ts'

const LOG_LINES = 25

/** Why a machine is off, by the exit status of its program. */
const WHY_OFF: ReadonlyMap<Exit, 'reboot' | 'reset' | 'lost' | 'shutdown'> = new Map([
  [REBOOT_STATUS, 'reboot'],
  [RESET_STATUS, 'reset'],
  [HALT_STATUS, 'lost'],
  [OFF_STATUS, 'shutdown'],
])

export class DockerMachine {
  readonly #parts: MachineParts
  readonly #queue = new Queue()
  readonly #os: Service
  readonly #etcd: Service | undefined
  #powered = false
  /** It was replaced, and has not booted since. */
  #isNew = false
  #freezes = 0
  /** How many faults keep the member down. It starts only when there is none. */
  #memberHolds = 0
  readonly #nextBoot: NextBoot
  /** The machine was frozen when it should have booted, so it boots when it is thawed. */
  #bootDue = false
  #closed = false

  constructor(parts: MachineParts) {
    this.#parts = parts
    const { os, etcd } = parts
    const inTurn = (what: string, work: () => Promise<void>): void => this.#inTurn(what, work)
    this.#os = new Service({ container: os, inTurn, onExit: (status) => this.#osExited(status) })
    this.#nextBoot = new NextBoot(parts.tuning.bootMs, inTurn)
    this.#etcd = etcd && new Service({ container: etcd, inTurn, onExit: (status) => this.#etcdExited(etcd, status) })
  }

  /** Its program was started and has not ended. It may be frozen. */
  get running(): boolean {
    return this.#os.runs
  }

  get frozen(): boolean {
    return this.#freezes > 0
  }

  /** What its member should be doing. */
  get member(): 'runs' | 'paused' | 'down' {
    if (!this.#etcd?.runs) return 'down'
    return this.frozen ? 'paused' : 'runs'
  }

  /** The trial is over: nothing is started any more, and containers may end. */
  close(): void {
    this.#closed = true
    this.#nextBoot.cancel()
  }

  powerOn(): Promise<void> {
    return this.#exclusively(async () => {
      if (this.#powered) return
      this.#powered = true
      await this.#parts.links.powerBack(this.#parts.id)
      this.#scheduleBoot()
    })
  }

  powerCut(): Promise<void> {
    return this.#takingMember(async () => {
      if (!this.#powered) return
      const { id, links, say } = this.#parts
      this.#powered = false
      this.#cancelBoot()
      await links.powerLost(id) // first: the kernel closes the sockets of a killed process, which a power cut would not do
      await Promise.all([this.#os.stop('SIGKILL'), this.#etcd?.stop('SIGKILL')])
      say({ kind: 'machine.off', machine: id, why: 'power-cut' }) // also when it was just rebooting
    })
  }

  replaceDisk(): Promise<void> {
    return this.#exclusively(async () => {
      await this.#parts.replaceDisk()
      this.#isNew = true
    })
  }

  freeze(): Promise<void> {
    return this.#takingMember(async () => {
      this.#freezes++
      if (this.#freezes > 1) return
      await Promise.all([this.#os.pause(), this.#etcd?.pause()])
      this.#parts.say({ kind: 'machine.frozen', machine: this.#parts.id })
    })
  }

  thaw(): Promise<void> {
    return this.#exclusively(async () => {
      if (this.#freezes === 0 || --this.#freezes > 0) return
      this.#parts.say({ kind: 'machine.thawed', machine: this.#parts.id })
      if (this.#bootDue) return this.#boot()
      await Promise.all([this.#os.unpause(), this.#etcd?.unpause()])
      await this.#startMemberIfDue()
    })
  }

  setClock(skewMs: number): Promise<void> {
    return this.#exclusively(async () => {
      await this.#parts.setClock(skewMs)
      this.#parts.say({ kind: 'machine.clock', machine: this.#parts.id, skewMs })
    })
  }

  killMember(): Promise<void> {
    return this.#takingMember(async () => {
      this.#memberHolds++
      await this.#etcd?.stop('SIGKILL')
    })
  }

  startMember(): Promise<void> {
    return this.#exclusively(async () => {
      if (this.#memberHolds === 0 || --this.#memberHolds > 0) return
      await this.#startMemberIfDue()
    })
  }

  #exclusively(work: () => Promise<void>): Promise<void> {
    return this.#queue.run(async () => {
      if (!this.#closed) await work()
    })
  }

  #takingMember(work: () => Promise<void>): Promise<void> {
    return this.#exclusively(async () => {
      if (this.#etcd) await this.#parts.looked()
      if (!this.#closed) await work()
    })
  }

  #inTurn(what: string, work: () => Promise<void>): void {
    this.#exclusively(work).catch((error: unknown) => {
      if (!this.#closed) this.#parts.fault(`the ${what} of ${this.#parts.id} failed`, String(error))
    })
  }

  #scheduleBoot(): void {
    this.#nextBoot.schedule(async () => {
      if (this.#freezes > 0) this.#bootDue = true
      else await this.#boot()
    })
  }

  #cancelBoot(): void {
    this.#nextBoot.cancel()
    this.#bootDue = false
  }

  async #boot(): Promise<void> {
    const { id, log, say } = this.#parts
    this.#bootDue = false
    // before the start, so that it precedes the program's first event
    say({ kind: 'machine.on', machine: id, ...(this.#isNew && { disk: 'new' }) })
    this.#isNew = false
    await Promise.all([this.#os.start(log.open()), this.#memberHolds === 0 && this.#etcd?.start()])
  }

  async #startMemberIfDue(): Promise<void> {
    if (this.running && this.#freezes === 0 && this.#memberHolds === 0) await this.#etcd?.start()
  }

  async #osExited(status: Exit): Promise<void> {
    const { id, say, log } = this.#parts
    const why = WHY_OFF.get(status)
    if (why === undefined) return this.#unexpectedExit('the program', status, log.tail(LOG_LINES))
    this.#cancelBoot()
    say({ kind: 'machine.off', machine: id, why })
    if (this.#etcd) await this.#parts.looked()
    await this.#etcd?.stop(this.#freezes > 0 ? 'SIGKILL' : 'SIGTERM')
    if (why === 'shutdown') this.#powered = false
    else if (why !== 'lost') this.#scheduleBoot() // a lost machine has power, but boots only after a power cut
  }

  async #etcdExited(etcd: Container, status: Exit): Promise<void> {
    this.#unexpectedExit('the etcd member', status, await etcd.tail(LOG_LINES))
  }

  #unexpectedExit(what: string, status: Exit, lines: readonly string[]): void {
    if (!this.#closed) this.#parts.fault(...unexpectedExit(`${what} of ${this.#parts.id}`, status, lines))
  }
}
