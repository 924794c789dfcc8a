// Starts the services of a compose file, each as soon as it may.

import type { Service } from '../../../containers/compose/project.ts'
import { isOptional } from '../../../containers/compose/roles.ts'
import { ServiceFailed } from '../../../containers/service-failed.ts'
import { allOf } from '../provisioning/pods.ts'
import type { ServiceContainer } from './service-container.ts'

interface Listeners {
  /** Aborts the signal, so that after a failure nobody waits any longer. */
  readonly abort: (error: unknown) => void
  readonly tell: (line: string) => void
}

/** Catches the failure of a service that one can do without, and throws all else. */
export const excused =
  (isExcused: boolean) =>
  (error: unknown): ServiceFailed => {
    if (isExcused && error instanceof ServiceFailed) return error
    throw error
  }

/**
 * Each starts when those that it waits for are as it wants them, or have failed and are not required.
 * @throws the signal's reason, when nothing is being started any more
 */
export async function startInOrder(
  services: readonly Service[],
  all: readonly ServiceContainer[],
  signal: AbortSignal,
  { abort, tell }: Listeners,
): Promise<void> {
  const of = (name: string): readonly ServiceContainer[] => all.filter(({ copy }) => copy.service.name === name)
  const started = new Map(services.map(({ name }) => [name, Promise.withResolvers<void>()]))
  const until = {
    started: async () => {},
    healthy: (each: ServiceContainer) => each.awaitHealthy(signal),
    completed: (each: ServiceContainer) => each.awaitCompleted(signal),
  }
  const start = async (own: Service): Promise<void> => {
    const { name, dependsOn, network } = own
    const copies = of(name)
    const isAlone = network.kind !== 'service'
    // made while others start, since that takes as long as starting
    if (isAlone) await allOf(copies.map((each) => each.create()))
    await Promise.all(
      dependsOn.map(async ({ service, until: condition, isNeeded }) => {
        await started.get(service)?.promise
        const ends = await Promise.all(of(service).map((each) => until[condition](each).catch(excused(!isNeeded))))
        const failed = ends.find((end) => end instanceof ServiceFailed)
        if (failed && !signal.aborted)
          tell(`${name} starts all the same, since it does not require ${failed.firstLine}`)
      }),
    )
    signal.throwIfAborted()
    if (!isAlone) await allOf(copies.map((each) => each.create(of(network.service)[0]?.container.id)))
    await allOf(copies.map((each) => each.start()))
    started.get(name)?.resolve()
    await Promise.all(copies.map((each) => each.awaitReady(signal).catch(excused(isOptional(own, services)))))
  }
  const work = services.map(async (service) => {
    try {
      await start(service)
    } catch (error) {
      abort(error)
      started.get(service.name)?.resolve() // those that wait for it find that all is over
    }
  })
  await Promise.all(work)
  signal.throwIfAborted()
}
