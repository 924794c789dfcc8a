// What a run owes to containers that are not its own: one that it has killed or paused is to run again. While it is so, a container
// that never starts stands in the engine and says it in its labels, for the sweep to find should the run be killed.

import type Dockerode from 'dockerode'
import { oneLine, statusOf } from '../engine/errors.ts'
import type { Labels } from './run-labels.ts'

/** The container that is to run again. */
const OWED_LABEL = 'seatrial.owed'
/** When it had started that was asked to stop. */
const ENDING_LABEL = 'seatrial.ending'

export interface Owed {
  /** The container. */
  readonly id: string
  /** When it had started, if it is to end: that may take it a while, and so it may seem to run as ever. */
  readonly ending?: string | undefined
}

interface Note extends Owed {
  readonly image: string
  readonly labels: Labels
}

/** @returns to be called once it runs again */
export async function owe(docker: Dockerode, { image, labels, id, ending }: Note): Promise<() => Promise<void>> {
  const owed = { [OWED_LABEL]: id, ...(ending === undefined ? {} : { [ENDING_LABEL]: ending }) }
  const note = await docker.createContainer({
    ...{ Image: image, Cmd: ['true'], Labels: { ...labels, ...owed }, HostConfig: { NetworkMode: 'none' } },
  })
  return async () => {
    await note.remove({ force: true }).catch((error: unknown) => {
      if (statusOf(error) !== 404) throw error
    })
  }
}

/** What is owed by these labels. */
export function owedBy({ [OWED_LABEL]: id, [ENDING_LABEL]: ending }: Labels): Owed | undefined {
  return id === undefined ? undefined : { id, ending }
}

/** A container that is not as it was yet. */
export interface Unpaid {
  readonly id: string
  readonly name: string
}

/** @returns undefined: it runs as ever, or has been removed since */
export async function unpaid(docker: Dockerode, { id, ending }: Owed): Promise<Unpaid | undefined> {
  try {
    const { Name, State } = await docker.getContainer(id).inspect()
    return remedyFor(State, ending) && { id, name: Name.slice(1) }
  } catch (error) {
    if (statusOf(error) === 404) return undefined
    throw error
  }
}

/**
 * Gives back what is owed to a container. One that has been removed since is owed nothing.
 * @returns why that cannot be done, in a line for whoever has the container
 */
export async function settle(docker: Dockerode, owed: Owed): Promise<string | undefined> {
  try {
    await runAgain(docker.getContainer(owed.id), owed.ending)
    return undefined
  } catch (error) {
    // another sweep may have been quicker
    const left = await unpaid(docker, owed).catch(() => ({ name: owed.id.slice(0, 12) }))
    return left && `container ${left.name} does not run again: ${oneLine(error)}`
  }
}

/** Starts it if it has ended, or is still to end, and lets it go on if it is paused. */
export async function runAgain(container: Dockerode.Container, ending?: string): Promise<void> {
  const remedy = remedyFor((await container.inspect()).State, ending)
  if (remedy) await container[remedy]()
}

function remedyFor(
  state: Dockerode.ContainerInspectInfo['State'],
  ending: string | undefined,
): 'unpause' | 'start' | 'restart' | undefined {
  if (state.Paused) return 'unpause'
  if (!state.Running) return 'start'
  return state.StartedAt === ending ? 'restart' : undefined
}
