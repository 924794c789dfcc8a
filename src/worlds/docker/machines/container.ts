// A container of a machine, which is started and killed many times in a run.

import { Writable } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { statusOf } from '../engine/errors.ts'
import { withTimeout } from '../engine/time-limits.ts'
import { TAR_END, tarEntries } from '../updates/tar-file.ts'
import { parseSighting } from '../in-container/sightings.ts'

/** Takes the bytes of one stream of a run. */
interface StreamListener {
  push(chunk: Buffer): void
  end(): void
}

export interface Listeners {
  readonly stdout: StreamListener
  readonly stderr: StreamListener
}

/** The exit status of a run; undefined: the engine could not tell it. */
export type Exit = number | undefined

/** One run of a container, from start to exit. */
export interface ContainerRun {
  /** Resolves once everything that the run has written was heard. Never rejects. */
  readonly exited: Promise<Exit>
}

/** What an engine answers for a container that has stopped already: nothing was left to do. */
const STOPPED_ALREADY: ReadonlySet<number | undefined> = new Set([304, 404, 409])

/** How long a container may take to end, in milliseconds, after the runtime has found it stopped. */
const ENDS_WITHIN_MS = 2_000

const OUTPUT_LAG_MS = 5_000
const CLEARS_UP_WITHIN_MS = 20_000

/** What the power control of a machine needs of a container. */
export type Container = Pick<MachineContainer, 'start' | 'kill' | 'pause' | 'unpause' | 'tail'>

export class MachineContainer {
  readonly #container: Dockerode.Container
  readonly #outputLagMs: number

  /** @param outputLagMs how long after a container's end the engine may still deliver its output, or the other way round */
  constructor(container: Dockerode.Container, outputLagMs = OUTPUT_LAG_MS) {
    this.#container = container
    this.#outputLagMs = outputLagMs
  }

  /** Starts it. `listen` gets all of its output. */
  async start(listen?: Listeners): Promise<ContainerRun> {
    const output = listen && (await this.#attach(listen))
    await this.#container.start()
    const exited: Promise<Exit> = this.#container.wait().then(
      ({ StatusCode }: { readonly StatusCode: number }) => StatusCode,
      () => undefined,
    )
    return { exited: output ? this.#exitAfterOutput(exited, output.closed) : exited }
  }

  /** Sends a signal; harmless when it has stopped. A paused container takes SIGKILL too. */
  async kill(signal: NodeJS.Signals): Promise<void> {
    await this.#container.kill({ signal }).catch((error: unknown) => this.#unlessStopped(error))
  }

  async pause(): Promise<void> {
    await this.#container.pause().catch((error: unknown) => this.#unlessStopped(error))
  }

  async unpause(): Promise<void> {
    await this.#container.unpause().catch((error: unknown) => this.#unlessStopped(error))
  }

  /** Puts a small file into it, whether it runs or not. */
  async put(folder: string, name: string, text: string): Promise<void> {
    const archive = Buffer.concat([tarEntries([{ path: name, content: Buffer.from(text) }]), TAR_END])
    await this.#container.putArchive(archive, { path: folder })
  }

  /** The last lines that it wrote, as the engine kept them. */
  async tail(lines: number): Promise<readonly string[]> {
    try {
      // the engine counts sightings as lines too
      for (let tail = lines; ; tail *= 8) {
        const last = linesOf(await this.#container.logs({ stdout: true, stderr: true, tail }))
        const said = last.filter((line) => parseSighting(line) === undefined)
        if (said.length >= lines || last.length < tail) return said.slice(-lines)
      }
    } catch {
      return ['(the engine has no log of it)']
    }
  }

  /** All that it wrote to its standard output, over all its runs, as the engine kept it. */
  async output(): Promise<readonly string[]> {
    return linesOf(await this.#container.logs({ stdout: true }))
  }

  /**
   * Ignores errors that say that the container has stopped already; throws all others. When the container stops between the
   * engine's check and the runtime's action, the engine answers 500 with varying messages. So this waits for a moment whether
   * the container ends.
   */
  async #unlessStopped(error: unknown): Promise<void> {
    if (STOPPED_ALREADY.has(statusOf(error))) return
    const stopped = await Promise.race([
      this.#container.wait().then(() => true),
      pause(ENDS_WITHIN_MS, false, { ref: false }),
    ])
    if (!stopped) throw error
  }

  /** Resolves with the exit status once all output has arrived; undefined: the output ended, but the container did not. */
  async #exitAfterOutput(exited: Promise<Exit>, closed: Promise<void>): Promise<Exit> {
    const later = (): Promise<undefined> => pause(this.#outputLagMs, undefined, { ref: false })
    const end = await Promise.race([exited.then((status) => ({ status })), closed.then(later)])
    const status = end ? end.status : await this.#statusByNow()
    await Promise.race([closed, later()])
    return status
  }

  /** An engine closes the output first, and tells of the end only once it has cleared up, which a busy disk may hold up for long. */
  async #statusByNow(): Promise<Exit> {
    const known = await withTimeout(CLEARS_UP_WITHIN_MS, this.#container.inspect()).catch(() => undefined)
    return known?.State.Status === 'exited' ? known.State.ExitCode : undefined
  }

  /** Attached before the start, so that nothing is missed. `over` resolves when the run's streams are. */
  async #attach({ stdout, stderr }: Listeners): Promise<{ readonly closed: Promise<void> }> {
    const stream = await this.#container.attach({ stream: true, stdout: true, stderr: true })
    const closed = new Promise<void>((resolve) => {
      stream.on('error', () => {}) // torn by the engine's end; `close` follows
      stream.once('close', resolve)
      stream.once('end', resolve)
    }).then(() => {
      stdout.end()
      stderr.end()
    })
    this.#container.modem.demuxStream(stream, sink(stdout), sink(stderr))
    return { closed } // wrapped: an async function would await a bare promise
  }
}

/** Describes an unexpected end of a container, for the history. @param lines the last lines of its log */
export function unexpectedExit(
  who: string,
  exit: Exit,
  lines: readonly string[],
): readonly [what: string, evidence: string] {
  return exit === undefined
    ? [`the Docker engine has lost sight of ${who}`, lines.join('\n')]
    : [`${who} ended by itself`, [`exit status ${exit}`, ...lines].join('\n')]
}

function sink(listener: StreamListener): Writable {
  return new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      listener.push(chunk)
      done()
    },
  })
}

export const linesOf = (written: Buffer): readonly string[] =>
  demultiplexed(written)
    .toString('utf8')
    .split('\n')
    .filter((line) => line !== '')

/** Docker's framing: before each piece a head of eight bytes, of which the last four are the piece's length. */
function demultiplexed(bytes: Buffer): Buffer {
  const pieces: Buffer[] = []
  for (let at = 0; at + 8 <= bytes.length;) {
    const end = at + 8 + bytes.readUInt32BE(at + 4)
    pieces.push(bytes.subarray(at + 8, end))
    at = end
  }
  return Buffer.concat(pieces)
}
