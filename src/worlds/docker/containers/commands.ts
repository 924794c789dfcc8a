// Runs the commands of a test template in a container. It needs no shell there, and no other tool.

import { Writable } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { CannotDo, type CommandRunner, type Ended } from '../../../containers/contract.ts'
import { executablesAmong } from '../../../containers/workload/executable.ts'
import { SDK_OUTPUT } from '../../../containers/workload/sdk-output.ts'
import { oneLine, statusOf } from '../engine/errors.ts'
import { filesIn } from './container-files.ts'
import { execHint } from './exec-hint.ts'
import { COMMAND_MARK, type CommandKiller } from './kill-commands.ts'
import { OutputTail } from './output-tail.ts'
import { SdkFile } from './sdk-file.ts'

/** Codes that a container's end gives to what ran in it, or was to: not started, not found, killed. */
const DOUBTFUL = [126, 127, 137]
/** How long the engine may take to notice that a container has ended, after it has told of the end of what ran in it. */
const NOTICED_WITHIN_MS = 1_000
const LOOK_EVERY_MS = 50
/** How engines say in a command's place that it was not started: runc before it becomes the command, or at that moment. */
const REFUSED =
  /^OCI runtime exec failed: (?:exec failed: )?(?:unable to start container process: )?|^exec (?=\/\S+: (?:no such file|exec format|permission))/

export class ContainerCommands implements CommandRunner {
  readonly #container: Dockerode.Container
  readonly #folder: string
  readonly #killer: CommandKiller
  readonly #said: SdkFile
  #last = 0

  constructor(container: Dockerode.Container, folder: string, killer: CommandKiller) {
    this.#container = container
    this.#folder = folder.replace(/(?<=.)\/+$/, '')
    this.#killer = killer
    this.#said = new SdkFile(container)
  }

  /** @throws CannotDo when there is no such folder, or a command in it could not be started */
  async list(): Promise<readonly string[]> {
    return executablesAmong(await filesIn(this.#container, this.#folder))
  }

  async run(name: string, signal: AbortSignal, env: Readonly<Record<string, string>> = {}): Promise<Ended> {
    const mark = `${this.#container.id.slice(0, 12)}-${++this.#last}`
    const marked = { ...env, [COMMAND_MARK]: mark, [SDK_OUTPUT]: await this.#said.pathFor(mark) }
    const output = new OutputTail()
    const before = await this.#life()
    let exec: Dockerode.Exec
    try {
      exec = await this.#container.exec({
        ...{ Cmd: [`${this.#folder}/${name}`], AttachStdout: true, AttachStderr: true },
        Env: Object.entries(marked).map(([variable, value]) => `${variable}=${value}`),
      })
      await this.#follow(exec, output, signal, mark)
    } catch (error) {
      // what was done to its container is why it does not run, or why it stands still
      if ([404, 409].includes(statusOf(error) ?? 0) || (await this.#hasEnded(before))) {
        return { code: undefined, output: output.text }
      }
      throw error
    }
    const { text } = output
    if (signal.aborted) return { code: undefined, output: text }
    const { ExitCode: code } = await exec.inspect()
    const refused = REFUSED.exec(text)?.[0]
    const isDoubtful = code === null || DOUBTFUL.includes(code) || refused !== undefined
    if (isDoubtful && (await this.#hasEnded(before))) return { code: undefined, output: text }
    if (refused === undefined) return { code: code ?? undefined, output: text }
    throw new CannotDo(`${name} cannot be started: ${oneLine(text.slice(refused.length))}${execHint(text)}`)
  }

  readAssertions(): Promise<readonly string[]> {
    return this.#said.read()
  }

  /** Until it ends, or is killed. */
  async #follow(exec: Dockerode.Exec, output: OutputTail, signal: AbortSignal, mark: string): Promise<void> {
    const stream = await exec.start({ hijack: true, stdin: false })
    const sink = new Writable({
      write(piece: Buffer, _, next) {
        output.add(piece)
        next()
      },
    })
    this.#container.modem.demuxStream(stream, sink, sink)
    const ended = new Promise<void>((resolve) => {
      stream.on('error', () => {}) // `close` follows
      for (const end of ['end', 'close']) stream.once(end, () => resolve())
    })
    const done = new AbortController()
    let killing: Promise<void> | undefined
    const stopped = new Promise<void>((resolve, reject) => {
      const kill = (): void => {
        killing = this.#killer.kill(this.#container, mark)
        killing.then(resolve, reject)
      }
      if (signal.aborted) kill()
      else signal.addEventListener('abort', kill, { once: true, signal: done.signal })
    })
    try {
      await Promise.race([ended, stopped])
      await killing // what the command has started may outlive it
    } catch (cause) {
      throw new Error(`a command of the workload could not be stopped: ${oneLine(cause)}`, { cause })
    } finally {
      done.abort()
      stream.destroy()
    }
  }

  /** Another one after each start of the container; undefined: it does not run. */
  async #life(): Promise<string | undefined> {
    const { State: state } = await this.#container.inspect()
    return state.Running ? state.StartedAt : undefined
  }

  async #hasEnded(before: string | undefined): Promise<boolean> {
    for (let waited = 0; waited < NOTICED_WITHIN_MS; waited += LOOK_EVERY_MS) {
      if (before === undefined || (await this.#life()) !== before) return true
      await pause(LOOK_EVERY_MS)
    }
    return false
  }
}
