// A machine in a container whose real systemd is under test, through fleet's unit manager: that runs in the machine, and what it
// shows is brought here.

import type { ManagedUnit, UnitManager, Until } from '../src/fleet/manager/manager.ts'
import type { Fact } from '../src/history/event.ts'
import { Mailbox } from '../src/runtime/mailbox.ts'
import { Call, type Outcome, type Program } from '../src/runtime/operation.ts'
import type { UnitMachine } from '../src/worlds/contracts/unit-manager.ts'
import { APP_PORT } from '../src/worlds/docker/in-container/config.ts'
import { servedMachine } from './served-machine.ts'
import type { ServedPort } from './served-port.ts'

const PORT = 'units'

/** How often the machine is told of a leave that has moved on. */
const TELL_MS = 50

export async function openUnitMachine(): Promise<UnitMachine> {
  const machine = await servedMachine(PORT)
  const { pod, served } = machine
  const manager = new RemoteManager(served)
  return {
    manager,
    hostName: machine.id,
    image: machine.image,
    run: (program) => served.run(program),
    async serves(port) {
      if (port !== APP_PORT) throw new Error(`port ${port} is not published`)
      try {
        const answered = await fetch(pod.url(port), { headers: { connection: 'close' } })
        return / on /.test(await answered.text())
      } catch {
        return false
      }
    },
    async failures() {
      await served.run(manager.look())
      return manager.facts.flatMap((fact) => (fact.kind === 'unit.failed' ? [fact] : []))
    },
    async close() {
      manager.close()
      await machine.close()
    },
  }
}

interface Shown {
  readonly version: number
  readonly units: readonly ManagedUnit[]
  readonly stopping: readonly string[]
  readonly facts: readonly Fact[]
}

class RemoteManager implements UnitManager {
  readonly #served: ServedPort
  readonly #subscribers: Mailbox<'changed'>[] = []
  #shown: Shown = { version: 0, units: [], stopping: [], facts: [] }
  #deadlines = 0
  #telling: NodeJS.Timeout | undefined
  #closed = false

  constructor(served: ServedPort) {
    this.#served = served
    void this.#watch()
  }

  get facts(): readonly Fact[] {
    return this.#shown.facts
  }

  close(): void {
    this.#closed = true
    clearInterval(this.#telling)
  }

  units(): readonly ManagedUnit[] {
    return this.#shown.units
  }

  isStopping(name: string): boolean {
    return this.#shown.stopping.includes(name)
  }

  subscribe(mailbox = new Mailbox<'changed'>()): Mailbox<'changed'> {
    this.#subscribers.push(mailbox)
    return mailbox
  }

  load(name: string, text: string): Program<Outcome<void>> {
    return this.#order('load', name, text)
  }

  unload(name: string): Program<Outcome<void>> {
    return this.#order('unload', name)
  }

  *reload(): Program<void> {
    yield* this.#order('reload')
  }

  start(name: string): Program<Outcome<void>> {
    return this.#order('start', name)
  }

  stop(name: string): Program<Outcome<void>> {
    return this.#order('stop', name)
  }

  /** Has the machine show what is so by now. */
  *look(): Program<void> {
    yield* this.#ask({ kind: 'look' })
  }

  *allow(units: ReadonlySet<string>, until: Until): Program<void> {
    const deadline = ++this.#deadlines
    clearInterval(this.#telling)
    const tell = () => ({ kind: 'until', deadline, at: until() === -Infinity ? Number.MIN_SAFE_INTEGER : until() })
    let told = tell()
    yield* new Call(PORT, told)
    // only news, and one at a time: a machine that is short of processor time would never catch up
    let isTelling = false
    const tellNews = async (): Promise<void> => {
      if (isTelling || tell().at === told.at) return
      isTelling = true
      const news = tell()
      await this.#served.ask(news).then(
        () => (told = news),
        () => {},
      )
      isTelling = false
    }
    this.#telling = setInterval(() => void tellNews(), TELL_MS).unref()
    yield* this.#ask({ kind: 'order', what: 'allow', deadline, args: [[...units]] })
  }

  #order(what: string, ...args: readonly string[]): Program<Outcome<void>> {
    return this.#ask({ kind: 'order', what, args })
  }

  *#ask(request: object): Program<Outcome<void>> {
    const answered = yield* new Call<Shown & { readonly outcome: Outcome<void> }>(PORT, request)
    this.#take(answered)
    return answered.outcome
  }

  async #watch(): Promise<void> {
    while (!this.#closed) {
      try {
        this.#take((await this.#served.ask({ kind: 'watch', seen: this.#shown.version })) as Shown)
      } catch (error) {
        if (!this.#closed) throw error
      }
    }
  }

  /** An answer may be older than one that has come already. */
  #take(shown: Shown): void {
    if (shown.version < this.#shown.version) return
    this.#shown = shown
    for (const mailbox of this.#subscribers) if (mailbox.messages.length === 0) this.#served.deliver(mailbox, 'changed')
  }
}
