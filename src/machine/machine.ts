// One boot of one machine, from power on to the end of power: what runs, and when. Start here.

import type { MachineFact } from '../history/event.ts'
import type { Notice } from '../locksmith/daemon.ts'
import { InFlightRequests } from '../locksmith/fleetlock/in-flight.ts'
import { acquire, type Attempt, withdraw } from '../locksmith/lock.ts'
import { Mailbox } from '../runtime/mailbox.ts'
import { now, type Program, record, send, sleep, spawn } from '../runtime/operation.ts'
import type { Json } from '../runtime/wire.ts'
import { engineHandle } from '../updates/engine/handle.ts'
import { statusText } from '../updates/engine/engine-status.ts'
import { writeFileOrFail } from '../updates/engine/ports.ts'
import { bootLoader } from './boot-loader.ts'
import { answerTo, configure } from './configuration.ts'
import { fleetHandle, NO_FLEET, tryStart } from './fleet.ts'
import { type Answer, type Controlled, controlService, GOING_DOWN } from './control.ts'
import { inFlightMs } from './tuning.ts'
import { Init } from './init.ts'
import { OwnLockWrites } from './own-lock-writes.ts'
import type { Daemon, MachineContext, Platform } from './platform.ts'
import { BY_OPERATOR, halt, reboot, rebootForUnit, reset, WILL_REBOOT } from './reboot.ts'
import { startRelease } from './release.ts'
import { Supervisor } from './supervisor.ts'
import { strategyOf } from './topology.ts'
import { timeWatch, tryCall } from './try-call.ts'

/** Power is on: the boot loader, and what it starts. It never returns. */
export function* powerOn(context: MachineContext, platform: Platform): Program<void> {
  const loaded = yield* bootLoader(context.spec, context.boot, platform.chooseSlot)
  switch (loaded.kind) {
    case 'lost':
      return yield* halt()
    case 'reset':
      return yield* reset()
    case 'start':
      // In containers a release is a program of its own, and what follows is its text: see RELEASE_PORT.
      if (loaded.os) yield* startRelease(loaded.os)
      yield* boot({ ...context, os: loaded.os }, platform)
  }
}

/** One boot, from where the boot loader has started its release. It never returns: a machine stops as its power does. */
export function* boot(context: MachineContext, platform: Platform): Program<void> {
  const machine = new Machine(context, platform)
  yield* machine.run()
}

/** The state of one boot: what its daemons share, and what a daemon that is started again must be told again. */
class Machine {
  readonly #platform: Platform
  readonly #daemons: Readonly<Record<Daemon, Supervisor>>
  readonly #engineHandle = engineHandle(() => this.#rebootWanted('update engine'))
  /** As it was delivered; its own configuration is laid over that. */
  readonly #delivered: MachineContext['spec']
  readonly #init = new Init()
  #context: MachineContext
  #startedAt = 0
  #good = false
  #wanted = false
  #notices = new Mailbox<Notice>()

  constructor(context: MachineContext, platform: Platform) {
    const underway = new InFlightRequests()
    const soak = { overIn: new Set<string>() }
    const writes = new OwnLockWrites(context.spec.id)
    const fleet = fleetHandle(context, platform, (unit) => rebootForUnit(this.#context, unit))
    this.#context = { ...context, underway, soak, init: this.#init, fleet }
    this.#delivered = context.spec
    this.#platform = platform
    this.#daemons = {
      'lock daemon': new Supervisor(
        'lock daemon',
        () => writes.in(platform.lockDaemon(this.#context, this.#notices)),
        () => this.#again(),
      ),
      'update engine': new Supervisor(
        'update engine',
        () => platform.updateEngine(this.#context, this.#engineHandle),
        nothing,
      ),
      fleet: new Supervisor('fleet', () => this.#context.fleet?.daemon() ?? nothing(), nothing),
    }
  }

  *run(): Program<void> {
    const { spec, boot: number, os, tuning, underway } = this.#context
    this.#startedAt = yield* now()
    if (os) this.#context = { ...this.#context, spec: (yield* configure(spec)).spec }
    // a boot can be quicker than a request that the one before has sent
    if (number > 1 && this.#mayHaveAskedServer) underway?.inherit(this.#startedAt + tuning.callTimeoutMs)
    yield* spawn(
      'init',
      this.#init.run(() => this.#stop()),
    )
    yield* spawn('control', controlService(this.#controlled))
    yield* spawn('lock daemon', this.#daemons['lock daemon'].run())
    if (this.#context.fleet) {
      yield* spawn('unit manager', this.#context.fleet.manager.run())
      yield* spawn('fleet', this.#daemons.fleet.run())
    }
    yield* this.#platform.proveBoot(this.#context)
    yield* record<MachineFact>({ kind: 'boot.good', machine: spec.id, boot: number })
    this.#good = true
    yield* send(this.#notices, 'boot-good')
    // not before: until then the other slot is the one that is known to work
    if (os) yield* spawn('update engine', this.#daemons['update engine'].run())
    yield* sleep(Infinity)
  }

  get #controlled(): Controlled {
    const init = this.#init
    return {
      rebootWanted: () => this.#askedToReboot(),
      operatorReboot: () => this.#operatorReboot(),
      powerOff: () => powerOff(init),
      checkForUpdate: () => this.#checkForUpdate(),
      updateStatus: () => (this.#context.os ? statusText(this.#engineHandle.status) : NO_ENGINE),
      configure: (text) => this.#configure(text),
      tryStart: () => tryStart(this.#context),
      tryCall: (calls) => tryCall(this.#context.spec.id, calls, this.#context.tuning.callTimeoutMs / 2),
      timeWatch,
      crash: (daemon) => this.#control(daemon, 'crash'),
      start: (daemon) => this.#control(daemon, 'start'),
    }
  }

  *#control(daemon: Daemon, order: 'crash' | 'start'): Program<Answer> {
    const { os, fleet } = this.#context
    if (this.#init.goingDown) return { says: GOING_DOWN }
    if (daemon === 'update engine' && !os) return { says: NO_ENGINE }
    if (daemon === 'fleet' && !fleet) return { says: NO_FLEET }
    yield* this.#daemons[daemon][order]()
    return { says: order === 'crash' ? 'is down' : 'runs' }
  }

  /** Nobody gives back the lock of a machine that is going down, nor starts what is being stopped. */
  *#stop(): Program<void> {
    yield* this.#daemons['lock daemon'].end()
    yield* this.#daemons['update engine'].end()
    if (this.#context.fleet) yield* this.#context.fleet.shutDown()
  }

  /** A FleetLock request of the boot before may still free the slot, until one of this boot, which came after it, is answered. */
  *#operatorReboot(): Program<Answer> {
    const { tuning, underway } = this.#context
    const isEarly = !underway?.wasAnswered && (yield* now()) < this.#startedAt + inFlightMs(tuning)
    if (isEarly && this.#mayHaveAskedServer) return { says: WAITS_FOR_SERVER }
    return yield* operatorReboot(this.#context, this.#daemons['lock daemon'])
  }

  get #mayHaveAskedServer(): boolean {
    return [this.#context.spec, this.#delivered].some((each) => strategyOf(each) === 'fleetlock')
  }

  *#askedToReboot(): Program<Answer> {
    if (strategyOf(this.#context.spec) === 'off') {
      return { says: 'noted: with the strategy off, an operator has to reboot it' }
    }
    yield* this.#rebootWanted()
    return { says: WILL_REBOOT }
  }

  *#rebootWanted(by?: 'update engine'): Program<void> {
    const { spec } = this.#context
    if (strategyOf(spec) === 'off') return
    yield* record<MachineFact>({ kind: 'reboot.asked', machine: spec.id, ...(by && { by }) })
    this.#wanted = true
    yield* send(this.#notices, 'reboot-wanted')
  }

  *#checkForUpdate(): Program<Answer> {
    if (!this.#context.os) return { says: NO_ENGINE }
    yield* send(this.#engineHandle.checks, 'check')
    return { says: 'checks' }
  }

  /** The daemons are started again: they read their configuration when they start. */
  *#configure(text: string): Program<Answer> {
    const { os } = this.#context
    if (!os) return { says: NO_ENGINE }
    if (this.#init.goingDown) return { says: GOING_DOWN }
    const written = yield* writeFileOrFail('update.conf', text)
    if (written.kind !== 'ok') return { says: { error: written.reason } }
    const configured = yield* configure(this.#delivered)
    this.#context = { ...this.#context, spec: configured.spec }
    for (const daemon of [this.#daemons['lock daemon'], this.#daemons['update engine']]) {
      yield* daemon.crash()
      yield* daemon.start()
    }
    return { says: answerTo(configured) }
  }

  *#again(): Program<void> {
    this.#notices = new Mailbox()
    if (this.#good) yield* send(this.#notices, 'boot-good')
    if (this.#wanted) yield* send(this.#notices, 'reboot-wanted')
  }
}

const NO_ENGINE: Json = { error: 'this machine does not update itself' }
const WAITS_FOR_SERVER: Json = { error: 'the lock daemon waits for its server: try again' }

function* nothing(): Program<void> {}

function powerOff(init: Init): Answer {
  if (init.goingDown) return { says: GOING_DOWN }
  init.decide('off') // a reboot may begin while the answer is on its way
  return { says: 'powers off', then: () => init.takeDown('off') }
}

/**
 * `locksmithctl reboot`: takes the lock in one attempt, under any strategy, and reboots. The machine's daemon gives the lock
 * back once the boot is good; historically nobody did where the strategy was `off` (coreos/bugs #1219). The daemon is stopped
 * meanwhile, since it would give back a slot that it did not take. For the same reason a slot that the machine holds already
 * does not count, as with locksmithctl. An unanswered request of the daemon to a FleetLock server could give the slot back,
 * too: then the operator has to try again.
 */
function* operatorReboot(context: MachineContext, lockDaemon: Supervisor): Program<Answer> {
  const { spec, tuning, init, underway } = context
  if (init?.goingDown) return { says: GOING_DOWN }
  if (underway && (yield* underway.any())) return { says: WAITS_FOR_SERVER }
  yield* lockDaemon.crash()
  const taken = yield* acquire(spec.group, spec.id)
  const fresh = taken.kind === 'done' && (yield* now()) - taken.askedAt <= tuning.callTimeoutMs
  if (taken.kind === 'done' && taken.changed && fresh) {
    return { says: 'rebooting', then: () => reboot(context, taken.revision, BY_OPERATOR) }
  }
  // nobody would know why the machine holds a slot that comes now
  if (taken.kind === 'unsure' && taken.underWay) yield* withdraw(spec.group, spec.id)
  yield* lockDaemon.start()
  return { says: { error: refusal(taken) } }
}

function refusal(taken: Attempt): string {
  switch (taken.kind) {
    case 'full':
      return taken.holders.length === 0 ? 'the max of the lock is 0' : `the lock is held by ${taken.holders.join(', ')}`
    case 'unsure':
      return taken.reason
    case 'done':
      return taken.changed ? "the store's answer came too late" : 'holder exists'
  }
}
