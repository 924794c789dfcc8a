// Finds containers that run already, by what somebody has typed.

import type Dockerode from 'dockerode'
import type { Target } from '../../../containers/contract.ts'
import { jobLabel } from '../cleanup/jobs.ts'
import { BESIDE_LABEL } from '../cleanup/run-labels.ts'
import { statusOf } from '../engine/errors.ts'

export interface Typed {
  readonly names: readonly string[]
  /** `key=value` or `key`; a container has all of them. */
  readonly labels: readonly string[]
}

export interface Found {
  /** By name. */
  readonly targets: readonly Target[]
  /** Those that have the labels and do not run, as `web (paused)`. */
  readonly leftOut: readonly string[]
}

/**
 * @param owed the ids of those that count as running, since they are to run again
 * @returns those that run; or what was typed that names none, in words
 */
export async function findRunning(
  docker: Dockerode,
  { names, labels }: Typed,
  owed: ReadonlySet<string>,
): Promise<Found | string> {
  const found = new Map<string, Target>()
  const leftOut: string[] = []
  const self = new Set(Object.values(await jobLabel(docker)))
  for (const name of names) {
    const container = await inspect(docker, name)
    if (!container) return `there is no container ${name}`
    if (!container.State.Running && !owed.has(container.Id)) return `${name} does not run`
    if (self.has(container.Id)) return `seatrial itself runs in ${name}`
    found.set(container.Id, { service: container.Name.slice(1), id: container.Id })
  }
  if (labels.length > 0) {
    const all = await docker.listContainers({ all: true, filters: JSON.stringify({ label: labels }) })
    const theirs = all.filter(({ Id, Labels }) => !(BESIDE_LABEL in Labels) && !self.has(Id))
    const running = theirs.filter(({ Id, State }) => State === 'running' || owed.has(Id))
    if (running.length === 0) return `no container that runs has the label ${labels.join(' and ')}`
    for (const each of running) found.set(each.Id, { service: nameOf(each), id: each.Id })
    leftOut.push(...theirs.filter(({ Id }) => !found.has(Id)).map((each) => `${nameOf(each)} (${each.State})`))
  }
  return {
    targets: [...found.values()].toSorted((a, b) => (a.service < b.service ? -1 : 1)),
    leftOut: leftOut.toSorted(),
  }
}

const nameOf = ({ Id, Names }: Dockerode.ContainerInfo): string => Names[0]?.slice(1) ?? Id.slice(0, 12)

async function inspect(docker: Dockerode, name: string): Promise<Dockerode.ContainerInspectInfo | undefined> {
  try {
    return await docker.getContainer(encodeURIComponent(name)).inspect()
  } catch (error) {
    if (statusOf(error) === 404 || statusOf(error) === 400) return undefined
    throw error
  }
}
