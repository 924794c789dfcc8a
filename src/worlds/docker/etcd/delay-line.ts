// Hands messages on later, and in their order, however their delays differ.

export class DelayLine<T> {
  readonly #deliver: (message: T) => void
  readonly #underWay: { readonly message: T; readonly dueAt: number }[] = []

  constructor(deliver: (message: T) => void) {
    this.#deliver = deliver
  }

  /** Without a delay, and with nothing before it, it is delivered before this returns. */
  send(message: T, delayMs: number): void {
    this.#underWay.push({ message, dueAt: performance.now() + delayMs })
    if (this.#underWay.length === 1) this.#deliverDue()
  }

  #deliverDue(): void {
    for (let [first] = this.#underWay; first !== undefined; [first] = this.#underWay) {
      const leftMs = first.dueAt - performance.now()
      if (leftMs > 0) return void setTimeout(() => this.#deliverDue(), Math.ceil(leftMs))
      this.#deliver(first.message) // it counts as under way until then: what is sent meanwhile waits for it
      this.#underWay.shift()
    }
  }
}
