// What the commands that serve have in common: where they listen, which etcd they stand in front of, and that they go on
// until they are interrupted.

import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { type Command, InvalidArgumentError, Option } from 'commander'
import type { Port } from '../../runtime/host.ts'
import type { Kernel } from '../../runtime/kernel.ts'
import { liveRunner } from '../../runtime/live.ts'
import { fail } from '../../runtime/operation.ts'
import { STORE_PORT } from '../../store/contract.ts'
import type { HttpOptions } from '../../worlds/docker/http/program-server.ts'
import { EXIT, type ExitCode, UsageError, stackOf } from '../exit.ts'
import { Interrupt } from '../interrupt.ts'
import { print, warn } from '../terminal.ts'
import { accessOf, type EtcdFlags, endpointsOf, etcdFlags } from './etcd-flags.ts'
import { openLockStore, type StoreFlag } from './lock-store.ts'
import { leaveSoon, milliseconds } from './locksmithctl.ts'
import { operatorRunner, type Run } from './operator-runner.ts'

/** The flags of etcd can come from the environment, such as `SEATRIAL_ETCD_PASSWORD`. */
export const ENVIRONMENT = 'SEATRIAL'

/** `store` is for those that serve the reboot lock. */
export interface ServingOptions extends EtcdFlags, Partial<StoreFlag> {
  readonly listen: Listen
  readonly timeout: number
}

export interface Listen {
  readonly host: string
  readonly port: number
}

export const servingOptions = (command: Command, port: number): Command =>
  etcdFlags(command, ENVIRONMENT)
    .addOption(
      new Option('--listen <address>', 'where to serve; port 0: any that is free')
        .argParser(listenOf)
        .default({ host: '127.0.0.1', port }, `127.0.0.1:${port}`),
    )
    .addOption(new Option('--timeout <ms>', 'how long a call of etcd may take').argParser(milliseconds).default(3_000))

/** A server that runs. */
export interface Served extends AsyncDisposable {
  readonly url: string
}

export interface Serving<Server extends Served> {
  readonly what: string
  readonly open: (options: HttpOptions) => Promise<Server>
  /** What to say of it besides its address. */
  readonly lines: (server: Server) => readonly string[]
  /**
   * Asked before it serves, and again every second. While etcd could not be asked, it is out of reach for requests too.
   * @returns why etcd could not be asked
   * @throws UsageError where it must not serve
   */
  readonly admit?: (run: Run) => Promise<string | undefined>
  /** Done beside the serving, once it has begun. */
  readonly begun?: (run: Run) => Promise<void>
}

const ASK_AGAIN_MS = 1_000

/** Serves until it is interrupted, which is how a server ends well. */
export async function serve<Server extends Served>(
  options: ServingOptions,
  { what, open, lines, admit, begun }: Serving<Server>,
): Promise<ExitCode> {
  using interrupt = new Interrupt()
  const onCrash = (error: unknown): void => warn(stackOf(error))
  return await onEtcd(options, async ({ kernel, store, endpoints, run }) => {
    let unasked = await admit?.(run)
    await using server = await open({
      kernel,
      store: (request, reply) => (unasked === undefined ? store(request, reply) : reply.answer(fail(unasked))),
      listen: options.listen,
      seed: randomInt(2 ** 32),
      onCrash,
    }).catch((error: NodeJS.ErrnoException) => {
      throw error.syscall === undefined ? error : new UsageError(`cannot serve there: ${error.message}`)
    })
    print(`${what} at ${server.url}, on ${endpoints.join(', ')}`)
    for (const line of lines(server)) print(`  ${line}`)
    const { signal } = interrupt
    const ended = once(signal, 'abort')
    void begun?.(run).catch(onCrash)
    let wasAsked = true
    while (admit !== undefined && !signal.aborted) {
      if (wasAsked && unasked !== undefined) warn(`etcd does not answer (${unasked}): nothing is offered until it does`)
      wasAsked = unasked === undefined
      await pause(ASK_AGAIN_MS, undefined, { signal }).catch(() => {}) // an interrupt ends the pause
      if (!signal.aborted) unasked = await admit(run)
    }
    if (!signal.aborted) await ended
    return EXIT.holds
  })
}

interface Backing {
  readonly kernel: Kernel
  readonly store: Port
  readonly endpoints: readonly string[]
  /** Runs a program on them. */
  readonly run: Run
}

/** Works on etcd as the flags say, and lets the process end soon after. */
export async function onEtcd(
  options: Omit<ServingOptions, 'listen'>,
  work: (backing: Backing) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { timeout: defaultWithinMs, store: name = 'v3' } = options
  const endpoints = endpointsOf(options.endpoint)
  const access = accessOf(options)
  using runner = liveRunner(Date.now())
  const { kernel } = runner
  using store = await openLockStore({ store: name, kernel, endpoints, defaultWithinMs, access, onHandshake: warn })
  const run = operatorRunner(kernel, { [STORE_PORT]: store.port }, () => {})
  const exit = await work({ kernel, store: store.port, endpoints, run })
  leaveSoon()
  return exit
}

/**
 * Reads `host:port`; an IPv6 address is in brackets.
 * @throws InvalidArgumentError
 */
export function listenOf(text: string): Listen {
  const [, v6, name, digits] = /^(?:\[([\da-fA-F:.]+)\]|([^\s:/[\]]+)):(\d{1,5})$/.exec(text) ?? []
  const host = v6 ?? name
  const port = Number(digits)
  if (host === undefined || port > 65_535) throw new InvalidArgumentError('expected host:port, like 127.0.0.1:3333')
  return { host, port }
}
