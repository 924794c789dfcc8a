// What a service is to the others, and so what it means when it ends or does not come up.

import type { Dependency, Service } from './project.ts'

const waitsFor = ({ name }: Service, all: readonly Service[]): readonly Dependency[] =>
  all.flatMap(({ dependsOn }) => dependsOn).filter(({ service }) => service === name)

/** Another one waits to see it ended. */
export const isAwaitedJob = (service: Service, all: readonly Service[]): boolean =>
  waitsFor(service, all).some(({ until }) => until === 'completed')

/** Others depend on it, and each of them says that it can do without. */
export function isOptional(service: Service, all: readonly Service[]): boolean {
  const waits = waitsFor(service, all)
  return waits.length > 0 && waits.every(({ isNeeded }) => !isNeeded)
}

/**
 * What shows that its work is never done; undefined: it may be a job. Jobs have restart policies too, and often the image of a
 * server with its healthcheck.
 */
export function markOfServer(service: Service, all: readonly Service[]): string | undefined {
  if (isAwaitedJob(service, all)) return undefined
  if (service.ports.length > 0) return 'a port'
  return service.health && service.health.test?.[0] !== 'NONE' ? 'a healthcheck' : undefined
}
