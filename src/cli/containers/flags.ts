// The flags of `run` and `hunt` that are about services of one's own, and which others do not go with them.

import type { Command } from 'commander'
import { UsageError } from '../exit.ts'

export interface ContainerFlags {
  /** Compose files; later ones override earlier ones. */
  readonly compose?: readonly string[]
  readonly workload?: string
  /** How long the workload runs each time. */
  readonly lasts?: string
}

const AS_THEY_ARE = 'the services of a compose file run in Docker, as they are'
const NO_MACHINES = "it is about seatrial's own machines, and a compose file has services"
const ONE_HUNT = 'a hunt on services is one on one machine'
const FIRST_FIND = 'a hunt on services ends with its first find'

/** Why a flag has no meaning with --compose. */
const STRANGERS: Readonly<Record<string, string>> = {
  ...{ world: AS_THEY_ARE, platform: AS_THEY_ARE },
  ...{ units: NO_MACHINES, topology: NO_MACHINES, fleet: NO_MACHINES, updates: NO_MACHINES, pace: NO_MACHINES },
  ...{
    every: NO_MACHINES,
    around: NO_MACHINES,
    without: NO_MACHINES,
    invariant: 'promises of services are those of their workload',
  },
  ...{ shard: ONE_HUNT, workers: ONE_HUNT, queue: ONE_HUNT, join: ONE_HUNT, campaign: ONE_HUNT },
  ...{ all: FIRST_FIND, patience: FIRST_FIND },
}

/** @throws UsageError */
export function refuseStrangers(command: Command | undefined): void {
  for (const [name, why] of Object.entries(STRANGERS)) {
    if (command?.getOptionValueSource(name) === 'cli') throw new UsageError(`--${name} with --compose: ${why}`)
  }
}

export interface ReplayFlags {
  readonly world?: string
  readonly platform?: string
}

/** `--world docker` asks for what is done anyway. @throws UsageError */
export function refuseInReplay({ world = 'docker', platform }: ReplayFlags): void {
  const flag = world === 'docker' ? platform !== undefined && 'platform' : 'world'
  if (flag) throw new UsageError(`--${flag} with a run of --compose: ${AS_THEY_ARE}`)
}

/** @throws UsageError */
export function refuseWithoutCompose({ workload, lasts }: ContainerFlags): void {
  const [flag] = [workload === undefined ? [] : ['workload'], lasts === undefined ? [] : ['lasts']].flat()
  if (flag !== undefined) throw new UsageError(`--${flag}: expected --compose too, the file of your services`)
}
