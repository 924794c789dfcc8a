// Somebody else's server, as a platform names it: how its container is made. What can be known to be wrong is told before the
// trial.

import { readFileSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import type { ContainerCreateOptions } from 'dockerode'
import type Dockerode from 'dockerode'
import { HEAD_BYTES, whyNotRead } from '../../../containers/workload/executable.ts'
import type { ServerProgram } from '../../../machine/platform.ts'
import { PlatformUnfit } from '../../platform-unfit.ts'
import { oneLine } from '../engine/errors.ts'
import type { Engine } from '../engine/find-engine.ts'
import { ImageMissing, type Report } from '../images/recipe.ts'
import { isPresent, pull } from '../images/registry.ts'
import { NIC_API_PORT } from '../in-container/config.ts'
import { TAR_END, tarEntries } from '../updates/tar-file.ts'

export interface TheirProgram {
  /** What it is called in the history and in messages. */
  readonly called: string
  /** Absent: that of machines. */
  readonly image?: string
  readonly container: Pick<ContainerCreateOptions, 'Entrypoint' | 'Cmd' | 'Env'>
  /** The archive of what is put into its container; absent: nothing. */
  readonly files?: Buffer
  readonly port: number
  /** The path that says whether it is ready; absent: any answer does. */
  readonly ready?: string
}

export interface NamedProgram {
  /** Such as `the FleetLock server`. */
  readonly what: string
  /** Of the platform, from which paths are seen. */
  readonly module: string | undefined
  /** The ports that its network namespace needs for itself, beside those of every one. */
  readonly taken?: readonly number[]
}

/** The ports that the network namespace of every server needs for itself. */
const isTaken = (port: number): boolean => port === NIC_API_PORT || (port >= 23_700 && port < 25_000)

/** @throws PlatformUnfit when it cannot be started */
export function theirProgram(
  { image, program, args, env = {}, files = {}, port, ready }: ServerProgram,
  { what, module, taken = [] }: NamedProgram,
): TheirProgram {
  const called = program ?? image
  if (called === undefined) throw new PlatformUnfit(`${what} has neither an image nor a program`)
  if (!Number.isInteger(port) || port < 1 || port > 65_535 || isTaken(port) || taken.includes(port)) {
    const but = taken.length === 0 ? '' : `, but not ${taken.join(', ')}`
    throw new PlatformUnfit(`${what} cannot listen at port ${port}: name another, from 1 to 23699${but}`)
  }
  const inside = program === undefined ? undefined : `/usr/local/bin/${basename(program)}`
  const entries = [
    ...(program === undefined || inside === undefined
      ? []
      : [{ path: inside.slice(1), content: startable(program, read(seenFrom(module, program), what)), mode: 0o755 }]),
    ...Object.entries(files).map(([path, text]) => ({ path: path.replace(/^\//, ''), content: Buffer.from(text) })),
  ]
  return {
    ...{ called, port },
    ...(image !== undefined && { image }),
    ...(ready !== undefined && { ready }),
    container: {
      ...(inside !== undefined && { Entrypoint: [inside] }),
      ...((inside !== undefined || args !== undefined) && { Cmd: [...(args ?? [])] }),
      Env: Object.entries(env).map(([name, value]) => `${name}=${value}`),
    },
    ...(entries.length > 0 && { files: Buffer.concat([tarEntries(entries), TAR_END]) }),
  }
}

/** A path as the platform's module sees it; without a module, as this process does. */
export const seenFrom = (module: string | undefined, path: string): string =>
  resolve(module === undefined ? '.' : dirname(module), path)

function startable(program: string, content: Buffer): Buffer {
  const head = content.subarray(0, HEAD_BYTES)
  // after an option, as of `env -S` or `perl -w`, a Windows line end may do no harm
  const why = /^#!.* -/.test(head.toString()) ? undefined : whyNotRead(head)
  if (why !== undefined) throw new PlatformUnfit(`${program} ${why}`)
  return content
}

function read(path: string, what: string): Buffer {
  try {
    return readFileSync(path)
  } catch (error) {
    throw new PlatformUnfit(`${what} cannot be read: ${oneLine(error)}`)
  }
}

/** @param options where it is; @param ownImage what it runs in if it names no image */
export async function createTheirs(
  docker: Dockerode,
  { image, container, files }: TheirProgram,
  options: ContainerCreateOptions,
  ownImage: string,
): Promise<Dockerode.Container> {
  const server = await docker.createContainer({ ...options, Image: image ?? ownImage, ...container })
  if (files) await server.putArchive(files, { path: '/' })
  return server
}

/** @throws ImageMissing */
export async function ensureTheirImage(engine: Engine, image: string, report: Report): Promise<void> {
  if (await isPresent(engine, image)) return
  report({ image: 'machine', stage: 'pulling', detail: image })
  const outcome = await pull(engine, image)
  if (outcome.kind !== 'pulled') throw new ImageMissing('no-base', `${image}: ${outcome.why}`, `build ${image}`)
}
