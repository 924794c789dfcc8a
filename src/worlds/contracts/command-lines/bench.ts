// What a world brings to the contract of command lines, and what all promises are written with.

import { expect, test } from '@jest/globals'
import type { Exit } from '../../../fleet/manager/processes.ts'
import type { Signal } from '../../../fleet/manager/signals.ts'

/** A command that was started, and may run still. */
export interface StartedCommand {
  readonly exit: Promise<Exit>
  signal(name: Signal): Promise<void>
}

/** A machine with power, whose Docker engine answers and has no containers. */
export interface CommandMachine {
  /** An image that it can get, with `sh`, `sleep`, `true` and `false`. */
  readonly image: string
  /** Starts a command line as systemd does: no shell, no terminal. Resolves once it runs. */
  start(argv: readonly string[]): Promise<StartedCommand>
  /** Cuts the power. Resolves once the machine has power again, and its engine answers. */
  powerCut(): Promise<void>
}

export interface CommandBench {
  machine(): Promise<CommandMachine>
  close(): Promise<void>
}

const TEST_WITHIN_MS = 120_000

/** One promise, on a machine of its own. */
export function promise(title: string, bench: () => CommandBench, body: (on: Trial) => Promise<void>): void {
  test(title, async () => body(new Trial(await bench().machine())), TEST_WITHIN_MS)
}

export class Trial {
  readonly machine: CommandMachine

  constructor(machine: CommandMachine) {
    this.machine = machine
  }

  /** Starts `docker`. IMAGE stands for the machine's image. */
  docker(line: string): Promise<StartedCommand> {
    return this.machine.start(['/usr/bin/docker', ...line.split(' ')].map((word) => this.#meant(word)))
  }

  /** Runs `docker` to its end. @returns its exit code, or the signal that killed it */
  async ends(line: string): Promise<number | string> {
    return codeOf(await (await this.docker(line)).exit)
  }

  /** Runs commands of `docker` one after the other, each written with what it is to end with: `0 stop web`. */
  async all(...lines: readonly string[]): Promise<void> {
    for (const line of lines) {
      const [, code = '', command = ''] = /^(\d+) (.*)$/.exec(line) ?? []
      expect(`${await this.ends(command)} ${command}`).toBe(`${code} ${command}`)
    }
  }

  /** What `docker` says of what went wrong, where that is known. */
  async says(line: string, words: RegExp): Promise<void> {
    const { says } = await (await this.docker(line)).exit
    if (says !== undefined) expect(says).toMatch(words)
  }

  /** Runs a script to its end. @returns its exit code, or the signal that killed it */
  async script(text: string): Promise<number | string> {
    const started = await this.machine.start(['/bin/sh', '-c', this.#meant(text)])
    return codeOf(await started.exit)
  }

  /** Waits until a container runs. */
  async runs(name: string): Promise<void> {
    expect(await this.script(`until docker exec ${name} true; do sleep 0.1; done`)).toBe(0)
  }

  #meant(text: string): string {
    return text.replaceAll('IMAGE', this.machine.image)
  }
}

const codeOf = (exit: Exit): number | string => (exit.kind === 'exited' ? exit.code : exit.signal)
