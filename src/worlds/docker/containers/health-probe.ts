// Asks a container whether it is well, by its own health check. The engine asks for the first time when the check's interval is over,
// often half a minute, and a hunt starts services many times.

import type Dockerode from 'dockerode'

/** Between the end of a check and the next one; longer after one that took longer. */
const BETWEEN_MS = 200

/** What a shell and the engine end with when a program is not there, or is none. */
const NOT_RUN = [126, 127]

type Config = Dockerode.ContainerInspectInfo['Config']

export class HealthProbe {
  readonly #container: Dockerode.Container
  readonly #command: readonly string[]
  #check: { readonly exec: Dockerode.Exec; readonly begun: number } | undefined
  #nextAt = 0
  #code: number | null = null

  private constructor(container: Dockerode.Container, command: readonly string[]) {
    this.#container = container
    this.#command = command
  }

  /** Undefined: it has no health check. */
  static of(
    container: Dockerode.Container,
    { Healthcheck: health, Shell: shell }: Config & WithShell,
  ): HealthProbe | undefined {
    const [kind, ...words] = health?.Test ?? []
    if (kind === undefined || kind === 'NONE' || words.length === 0) return undefined
    return new HealthProbe(container, kind === 'CMD-SHELL' ? [...(shell ?? ['/bin/sh', '-c']), ...words] : words)
  }

  /** The command, if the last check could not be run at all. */
  get missing(): string | undefined {
    return NOT_RUN.includes(this.#code ?? 0) ? this.#command.join(' ') : undefined
  }

  /** Whether the engine or a check of its own has found it well. Never waits for a check. */
  async isWell({
    Health: health,
    Running: runs,
    Restarting: restarts,
  }: Dockerode.ContainerInspectInfo['State']): Promise<boolean> {
    if (health?.Status === 'healthy') return true
    if (!runs || restarts) return false
    try {
      return await this.#look()
    } catch {
      this.#check = undefined // it ended just now, which its state tells
      return false
    }
  }

  async #look(): Promise<boolean> {
    const now = performance.now()
    if (this.#check === undefined) {
      if (now < this.#nextAt) return false
      const exec = await this.#container.exec({ Cmd: [...this.#command] })
      await exec.start({ Detach: true }).catch(() => {}) // its code says so
      this.#check = { exec, begun: now }
    }
    const { Running: goesOn, ExitCode: code } = await this.#check.exec.inspect()
    if (goesOn) return false
    this.#nextAt = now + Math.max(BETWEEN_MS, now - this.#check.begun)
    this.#check = undefined
    this.#code = code
    return code === 0
  }
}

interface WithShell {
  readonly Shell?: readonly string[] | null
}
