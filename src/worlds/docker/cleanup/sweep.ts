// Removes what a run leaves behind: containers, networks and volumes with the run's label. Called at the end of every
// run with its id, and without one at the start, for what a killed run could not remove. Sweeping twice is harmless.
import { setTimeout as pause } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { statusOf } from '../engine/errors.ts'
import type { Engine } from '../engine/find-engine.ts'
import { runningJobs } from './jobs.ts'
import { owedBy, settle, type Unpaid, unpaid } from './owed.ts'
import { BESIDE_LABEL, IMAGES_LABEL, isLive, RUN_LABEL, thisProcess, type Labels } from './run-labels.ts'

/** How many of each were removed, and the ids of live runs that were left alone. */
export interface Swept {
  readonly containers: number
  readonly networks: number
  readonly volumes: number
  readonly spared: readonly string[]
  /** Containers of others that a killed run had stopped and that cannot be started, and why. The next sweep tries again. */
  readonly unsettled?: readonly string[]
}

interface Leftover {
  readonly id: string
  readonly kind: 'containers' | 'networks' | 'volumes'
  readonly labels: Labels
  readonly createdMs: number
  remove(): Promise<unknown>
}

/** An engine needs a moment to release the network and volumes of a container that was removed. */
const TRIES = 30
const BETWEEN_TRIES_MS = 100

/**
 * Removes what one run created; without an id, what all runs created, except those of other processes that are still alive.
 * What somebody else removes at the same time is not counted.
 * @throws the engine's own error when something cannot be removed
 */
export async function sweep(engine: Engine, options: { readonly runId?: string } = {}): Promise<Swept> {
  const { runId } = options
  const label = runId === undefined ? RUN_LABEL : `${RUN_LABEL}=${runId}`
  const unsettled = new Map<string, string>()
  /** Before what says so is removed. What is removed itself is owed nothing. */
  const settleAll = async (unused: readonly Leftover[]): Promise<void> => {
    const ours = new Set(unused.map(({ id }) => id))
    const settled = unused.map(async ({ id, labels }) => {
      const owed = owedBy(labels)
      const why = owed === undefined || ours.has(owed.id) ? undefined : await settle(engine.docker, owed)
      if (why !== undefined) unsettled.set(id, why)
    })
    await Promise.all(settled)
  }
  let containers = 0
  for (;;) {
    const found = (await leftovers(engine.docker, label)).filter(({ id }) => !unsettled.has(id))
    const live = runId === undefined ? await liveRuns(engine.docker, found) : new Set<string>()
    const unused = found.filter((leftover) => !live.has(runOf(leftover)))
    const removeAll = async (kind: Leftover['kind']): Promise<number> => {
      const unwanted = unused.filter((leftover) => leftover.kind === kind && !unsettled.has(leftover.id))
      const gone = await Promise.all(unwanted.map(removed))
      return gone.filter(Boolean).length
    }
    if (unused.some(({ kind }) => kind === 'containers')) {
      // containers first, since they use the networks and volumes; then look again: a running machine may have started more
      await settleAll(unused)
      containers += await removeAll('containers')
      continue
    }
    const [networks, volumes] = await Promise.all([removeAll('networks'), removeAll('volumes')])
    const left = unsettled.size > 0 ? { unsettled: [...unsettled.values()] } : {}
    return { containers, networks, volumes, spared: [...live].toSorted(), ...left }
  }
}

/** The containers of others that runs which died have left stopped or paused, by name. Changes nothing. */
export async function leftUnpaid({ docker }: Pick<Engine, 'docker'>): Promise<readonly Unpaid[]> {
  const found = await leftovers(docker, RUN_LABEL)
  const live = await liveRuns(docker, found)
  const unused = found.filter((leftover) => !live.has(runOf(leftover)))
  const owed = unused.flatMap(({ labels }) => owedBy(labels) ?? [])
  const theirs = owed.filter(({ id }) => !unused.some((ours) => ours.id === id))
  const left = await Promise.all(theirs.map((each) => unpaid(docker, each)))
  return left.filter((each) => each !== undefined).toSorted((a, b) => (a.name < b.name ? -1 : 1))
}

async function liveRuns(docker: Dockerode, found: readonly Leftover[]): Promise<ReadonlySet<string>> {
  const jobs = await runningJobs(
    docker,
    found.map(({ labels }) => labels),
  )
  const self = { ...thisProcess(), jobs }
  return new Set(found.filter(({ labels, createdMs }) => isLive(labels, createdMs, self)).map(runOf))
}

/**
 * Removes the cached images for machines, unless a run is using them. The next run fetches them again.
 * @returns how many volumes went
 */
export async function sweepImages({ docker }: Pick<Engine, 'docker'>): Promise<number> {
  const filters = JSON.stringify({ label: [IMAGES_LABEL] })
  const { Volumes: volumes } = await docker.listVolumes({ filters })
  const gone = await Promise.all(
    (volumes ?? []).map(async ({ Name: name }) => {
      try {
        await docker.getVolume(name).remove()
        return 1
      } catch (error) {
        if (statusOf(error) === 409 || statusOf(error) === 404) return 0
        throw error
      }
    }),
  )
  return gone.reduce((sum: number, each) => sum + each, 0)
}

async function leftovers(docker: Dockerode, label: string): Promise<readonly Leftover[]> {
  const filters = JSON.stringify({ label: [label] })
  const [containers, networks, { Volumes: volumes }] = await Promise.all([
    docker.listContainers({ all: true, filters }),
    docker.listNetworks({ filters }),
    docker.listVolumes({ filters }),
  ])
  return [
    ...containers.map((it): Leftover => ({
      ...{ id: it.Id, kind: 'containers' },
      labels: it.Labels,
      createdMs: it.Created * 1_000,
      async remove() {
        const container = docker.getContainer(it.Id)
        // asked to stop, it takes back what it did to another one
        if (BESIDE_LABEL in it.Labels) await container.stop({ t: 5 }).catch(() => {})
        await container.remove({ force: true, v: true })
      },
    })),
    ...networks.map((it): Leftover => ({
      ...{ id: it.Id, kind: 'networks' },
      labels: it.Labels ?? {},
      createdMs: Date.parse(it.Created),
      remove: () => docker.getNetwork(it.Id).remove(),
    })),
    ...(volumes ?? []).map((it): Leftover => ({
      ...{ id: it.Name, kind: 'volumes' },
      labels: it.Labels,
      createdMs: createdAt(it),
      remove: () => docker.getVolume(it.Name).remove({ force: true }),
    })),
  ]
}

function runOf(leftover: Leftover): string {
  return leftover.labels[RUN_LABEL] ?? ''
}

function createdAt(leftover: object): number {
  return 'CreatedAt' in leftover ? Date.parse(String(leftover.CreatedAt)) : 0
}

/** Whether this very call removed it. */
async function removed(leftover: Leftover): Promise<boolean> {
  for (let tries = 1; ; tries += 1) {
    try {
      await leftover.remove()
      return true
    } catch (error) {
      const status = statusOf(error)
      if (status === 404) return false
      // 409: someone else is removing it, or it is still in use; 403: a network that still has endpoints
      if ((status !== 409 && status !== 403) || tries >= TRIES) throw error
      await pause(BETWEEN_TRIES_MS)
    }
  }
}
