// Runs the commands of a test template on this host.

import { spawn } from 'node:child_process'
import { constants, existsSync, statSync } from 'node:fs'
import { access, mkdtemp, open, readdir, readFile, rm, stat } from 'node:fs/promises'
import { constants as system, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { CannotDo, type CommandRunner, type Ended } from '../../../containers/contract.ts'
import {
  type CommandFile,
  executablesAmong,
  HEAD_BYTES,
  NO_INTERPRETER,
} from '../../../containers/workload/executable.ts'
import { SDK_OUTPUT } from '../../../containers/workload/sdk-output.ts'
import { HELPER, kindOf } from '../../../containers/workload/template.ts'
import { codeOf, oneLine } from '../engine/errors.ts'
import { TimeLimit } from '../engine/time-limits.ts'
import { OutputTail } from './output-tail.ts'
import { SdkFolder } from './sdk-entries.ts'

type Environment = Readonly<Record<string, string | undefined>>

/** What a command has started and left behind may print for so long after it has ended. */
const LINGERS_MS = 500

export class HostCommands implements CommandRunner, AsyncDisposable {
  readonly #folder: string
  readonly #env: Environment
  readonly #scratch: string
  readonly #said = new SdkFolder()
  /** The file of each run of a command, as it was when it was read last: see sdk-file.ts. */
  readonly #stamps = new Map<string, string | undefined>()

  private constructor(folder: string, env: Environment, scratch: string) {
    this.#folder = resolve(folder)
    this.#env = env
    this.#scratch = scratch
  }

  /** @param env the whole environment of the commands, with where the services are */
  static async open(folder: string, env: Environment): Promise<HostCommands> {
    return new HostCommands(folder, env, await mkdtemp(join(tmpdir(), 'seatrial-workload-')))
  }

  /** @throws CannotDo when the folder cannot be read, or a command in it could not be started */
  async list(): Promise<readonly string[]> {
    return executablesAmong(await this.#files())
  }

  run(name: string, signal: AbortSignal, env?: Environment): Promise<Ended> {
    const output = new OutputTail()
    const sdkFile = join(this.#scratch, `${this.#stamps.size + 1}.jsonl`)
    this.#stamps.set(sdkFile, undefined)
    return new Promise((resolve, reject) => {
      // a group of its own, so that what it starts can be stopped with it
      const child = spawn(join(this.#folder, name), {
        detached: true,
        stdio: ['ignore', 'pipe', 'pipe'],
        env: { ...this.#env, ...env, [SDK_OUTPUT]: sdkFile },
      })
      const stopAll = (): void => {
        try {
          if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL')
        } catch {
          // nobody is left in its group
        }
      }
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (piece: Buffer) => output.add(piece))
      signal.addEventListener('abort', stopAll, { once: true })
      if (signal.aborted) stopAll()
      child.once('error', (error) => {
        const lacksAnother = codeOf(error) === 'ENOENT' && existsSync(join(this.#folder, name))
        reject(new CannotDo(`${name} cannot be started: ${lacksAnother ? NO_INTERPRETER : oneLine(error)}`))
      })
      let wasStopped = false
      child.once('exit', () => {
        wasStopped = signal.aborted
        const lingers = new TimeLimit(LINGERS_MS, () => {
          stopAll()
          // a daemon has left the group, and would keep them open
          for (const stream of [child.stdout, child.stderr]) stream.destroy()
        })
        child.once('close', () => lingers.cancel())
      })
      child.once('close', (code, killedBy) => {
        signal.removeEventListener('abort', stopAll)
        stopAll()
        // as shells count it
        const ended = code ?? 128 + (killedBy === null ? 0 : system.signals[killedBy])
        resolve({ code: wasStopped ? undefined : ended, output: output.text })
      })
    })
  }

  async readAssertions(): Promise<readonly string[]> {
    const told: (readonly string[])[] = []
    for (const [file, before] of this.#stamps) {
      const found = statSync(file, { throwIfNoEntry: false }) // there are thousands, and this is the cheapest look
      const stamp = found && `${found.size} ${found.mtimeMs}`
      this.#stamps.set(file, stamp)
      if (found && stamp !== before) told.push(this.#said.news(file, await readFile(file)))
    }
    return told.flat()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.#scratch, { recursive: true, force: true })
  }

  async #files(): Promise<readonly CommandFile[]> {
    try {
      const names = await readdir(this.#folder)
      const deeper = await Promise.all(names.map((name) => within(this.#folder, name)))
      const found = await Promise.all(
        [...names, ...deeper.flat()].map((name) => fileAt(join(this.#folder, name), name)),
      )
      return found.flatMap((file) => file ?? [])
    } catch (error) {
      if (error instanceof CannotDo) throw error
      if (codeOf(error) === 'ENOENT') throw new CannotDo(`the workload ${this.#folder} is not there`)
      throw new CannotDo(`the workload ${this.#folder} cannot be read: ${oneLine(error)}`)
    }
  }
}

/** What lies in a folder of this one; nothing where that is no folder. */
const within = (folder: string, name: string): Promise<readonly string[]> =>
  readdir(join(folder, name)).then(
    (inner) => inner.map((one) => `${name}/${one}`),
    () => [],
  )

/** @returns undefined: a folder, or a link that leads nowhere, as editors leave them @throws CannotDo where that is a command */
async function fileAt(path: string, name: string): Promise<CommandFile | undefined> {
  const found = await stat(path).catch(() => undefined)
  if (!found && kindOf(name) && !name.startsWith(HELPER)) throw new CannotDo(`${name} is a link that leads nowhere`)
  if (found?.isFile() !== true) return undefined
  const may = (mode: number): Promise<boolean> => access(path, mode).then(...YES_OR_NO)
  return {
    name,
    executable: await may(constants.X_OK),
    head: (await may(constants.R_OK)) ? await headOf(path) : undefined,
  }
}

const YES_OR_NO = [() => true, () => false] as const

async function headOf(path: string): Promise<Uint8Array> {
  await using file = await open(path)
  const { buffer, bytesRead } = await file.read(Buffer.alloc(HEAD_BYTES))
  return buffer.subarray(0, bytesRead)
}
