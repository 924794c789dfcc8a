// The images of services: those that are there, else pulled, or built as the compose file says.

import { resolve } from 'node:path'
import type { Build, Service } from '../../../containers/compose/project.ts'
import { oneLine } from '../engine/errors.ts'
import type { Engine } from '../engine/find-engine.ts'
import { findCredentials, registryOf } from '../images/credentials.ts'
import { abortable, finish, isPresent, pull } from '../images/registry.ts'
import { buildContext } from './build-context.ts'
import { BuildLog } from './build-log.ts'
import { ServiceFailed } from '../../../containers/service-failed.ts'

type Say = (line: string) => void

/**
 * @param project part of the names of images that have none
 * @returns the image by the service's name
 * @throws ServiceFailed naming the first that cannot be had
 */
export async function ensureServiceImages(
  engine: Engine,
  services: readonly Service[],
  project: string,
  say: Say,
): Promise<ReadonlyMap<string, string>> {
  const images = new Map<string, string>()
  const done = new Map<string, Promise<void>>()
  for (const service of services) {
    const name = service.image ?? `${project}-${service.name}`
    images.set(service.name, name)
    const once = `${name} ${service.platform ?? ''}`
    // what one service builds, others may use by its name
    if (service.build) done.set(once, build(engine, service, service.build, name, say))
  }
  for (const service of services) {
    const name = images.get(service.name) ?? ''
    const once = `${name} ${service.platform ?? ''}`
    if (!done.has(once)) done.set(once, fetch(engine, service, name, say))
  }
  await Promise.allSettled(done.values()) // so that no build goes on in the background
  await Promise.all(done.values())
  return images
}

async function fetch(engine: Engine, service: Service, name: string, say: Say): Promise<void> {
  const isThere = await isPresent(engine, name)
  if (isThere && service.pull !== 'always') return
  const missing = (why: string): ServiceFailed =>
    new ServiceFailed(service.name, `its image ${name} is not there${why} (${service.at})`)
  if (service.pull === 'never') throw missing(', and is never pulled')
  say(`pulling ${name}`)
  const outcome = await pull(engine, name, service.platform === undefined ? {} : { platform: service.platform })
  if (outcome.kind !== 'pulled' && !isThere) throw missing(`, and cannot be pulled: ${outcome.why}`)
}

async function build(engine: Engine, service: Service, plan: Build, name: string, say: Say): Promise<void> {
  const log = new BuildLog()
  try {
    say(`building ${name}`)
    const context = await buildContext(plan.context, resolve(plan.context, plan.dockerfile), plan.inline)
    await pullPrivateBases(engine, context.text)
    const stream = await engine.docker.buildImage(context.archive, {
      ...abortable(engine),
      version: '2',
      t: name,
      dockerfile: context.dockerfile,
      buildargs: { ...plan.args },
      labels: { ...plan.labels },
      nocache: plan.noCache,
      ...(plan.target && { target: plan.target }),
      ...(plan.network && { networkmode: plan.network }),
      ...(plan.extraHosts.length > 0 && { extrahosts: plan.extraHosts.join(',') }),
      ...(service.platform && { platform: service.platform }),
    })
    engine.docker.modem.followProgress(
      stream,
      () => {},
      (told: object) => log.add(told),
    )
    await finish(engine, stream)
  } catch (error) {
    const why = `its image did not build: ${oneLine(error)} (${service.at})\n${log.ofFailedStep}`
    throw new ServiceFailed(service.name, why.trimEnd(), error)
  }
}

/** The engine's builder asks registries as nobody, so what needs credentials is pulled before. */
async function pullPrivateBases(engine: Engine, dockerfile: string): Promise<void> {
  const bases = [...dockerfile.matchAll(/^\s*FROM\s+(?:--\S+\s+)*([^\s$]+)(?=\s|$)/gim)].map(([, image = '']) => image)
  for (const image of new Set(bases.filter((base) => base.includes('/')))) {
    const credentials = await findCredentials(registryOf(image)).catch(() => undefined)
    if (credentials && !(await isPresent(engine, image))) await pull(engine, image)
  }
}
