// Takes a machine down. A shutdown that has begun is carried out even if the program that asked for it ends: the machine
// stops what runs on it, and then the firmware takes over.

import { Mailbox } from '../runtime/mailbox.ts'
import { Call, type Program, receive, send, sleep } from '../runtime/operation.ts'
import { FIRMWARE_PORT, type Firmware } from './firmware.ts'

type Down = Extract<Firmware, 'reboot' | 'off'>

export class Init {
  readonly #orders = new Mailbox<Down>()
  #to: Down | undefined

  /** The machine will reboot or be off: nothing new may be begun on it. */
  get goingDown(): boolean {
    return this.#to !== undefined
  }

  /** From now on the machine is to go down in this way, unless another was decided before. Says which it is. */
  decide(to: Down): Down {
    return (this.#to ??= to)
  }

  /** Has the machine reboot, or go off for good. Only the first such request counts. It does not return. */
  *takeDown(to: Down): Program<void> {
    yield* this.order(to)
    yield* sleep(Infinity)
  }

  /** The same for one who has to go on meanwhile, as the unit manager has. */
  *order(to: Down): Program<void> {
    yield* send(this.#orders, this.decide(to))
  }

  /** Waits until the machine is to be taken down, stops what runs on it, and hands over to the firmware. */
  *run(stop: () => Program<void>): Program<void> {
    const order = yield* receive(this.#orders)
    yield* stop()
    if (order.kind === 'message') yield* new Call<void>(FIRMWARE_PORT, order.message)
  }
}
