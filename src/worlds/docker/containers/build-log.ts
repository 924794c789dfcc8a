// What the steps of a build print. The engine's builder sends that beside its error, as protocol buffers.
//
// Source: StatusResponse in https://github.com/moby/buildkit/blob/master/api/services/control/control.proto

import { Message, message, repeated, text } from '../etcd/protocol/protobuf.ts'
import { OutputTail } from './output-tail.ts'

const STATUS = new Message({
  steps: repeated(message(1, new Message({ step: text(1), error: text(7) }))),
  logs: repeated(message(3, new Message({ step: text(1), printed: text(4) }))),
})

const LINES = 20

export class BuildLog {
  readonly #printed = new Map<string, OutputTail>()
  #failed: string | undefined

  /** @param told one of the things that the engine says while it builds */
  add({ id, aux }: { readonly id?: string; readonly aux?: unknown }): void {
    if (id !== 'moby.buildkit.trace' || typeof aux !== 'string') return
    const { steps, logs } = statusIn(aux)
    for (const { step, printed } of logs) {
      const tail = this.#printed.get(step) ?? new OutputTail()
      tail.add(Buffer.from(printed))
      this.#printed.set(step, tail)
    }
    // steps that run beside the one that fails are given up
    this.#failed ??= steps.find(({ error }) => error !== '' && !error.endsWith('context canceled'))?.step
  }

  /** Its last lines. Empty: none has failed, or it has printed nothing. */
  get ofFailedStep(): string {
    const printed = this.#failed === undefined ? undefined : this.#printed.get(this.#failed)
    return (printed?.text ?? '')
      .trimEnd()
      .split(/\r*\n|\r/)
      .slice(-LINES)
      .join('\n')
  }
}

function statusIn(base64: string): typeof STATUS.empty {
  try {
    return STATUS.decode(Buffer.from(base64, 'base64'))
  } catch {
    return STATUS.empty // no build fails for its log
  }
}
