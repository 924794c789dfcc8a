import { expect, test } from '@jest/globals'
import type Dockerode from 'dockerode'
import { read } from '../../../containers/compose/compose-fixture.ts'
import { LOOPBACK } from '../engine/port-host.ts'
import { ServiceContainer } from './service-container.ts'
import { copiesOf, type Run } from './services-options.ts'
import { startInOrder } from './start-order.ts'

/** The image of a service says how its container is. */
const STATES: Readonly<Record<string, object>> = {
  well: { Status: 'running', Health: { Status: 'healthy' } },
  ill: { Status: 'running', Health: { Status: 'unhealthy' } },
  done: { Status: 'exited', ExitCode: 0 },
  failed: { Status: 'exited', ExitCode: 1 },
}

const docker = {
  createContainer: async ({ Image = '', Healthcheck }: Dockerode.ContainerCreateOptions) => ({
    ...{ start: async () => {}, putArchive: async () => {}, logs: async () => Buffer.from('bye') },
    inspect: async () => ({ State: STATES[Image], Config: { Healthcheck, Tty: true } }),
  }),
} as unknown as Dockerode

/** @returns what was told */
async function start(a: string, waits = ''): Promise<readonly string[]> {
  const b = `image: well, healthcheck: { test: x }, depends_on: { ${waits && `a: { ${waits} }`} }`
  const project = read({ '/shop/compose.yaml': `services: { a: { ${a} }, b: { ${b} } }` })
  const run: Run = { runId: 'r', networksOf: 'r', labels: {}, project, portHost: LOOPBACK }
  const all = project.services
    .flatMap(copiesOf)
    .map((copy) => new ServiceContainer(docker, run, copy, copy.service.image ?? ''))
  const [failed, told] = [new AbortController(), [] as string[]]
  await startInOrder(project.services, all, failed.signal, {
    abort: (error) => failed.abort(error),
    tell: (line) => void told.push(line),
  })
  return told
}

test.each([
  ['ports: ["1:80"]', 'a port'],
  ['healthcheck: { test: x }', 'a healthcheck'],
])('a service with %s that ends with 0 has not come up', async (fields, has) => {
  await expect(start(`image: done, ${fields}`)).rejects.toThrow(
    new RegExp(`^a: ended with 0, though it has ${has}.*\nbye$`),
  )
})

test.each([
  ['restart: on-failure', ''],
  ['healthcheck: { disable: true }', ''],
  ['ports: ["1:80"]', 'condition: service_completed_successfully'],
])('a job may end: %s %s', async (fields, waits) => {
  expect(await start(`image: done, ${fields}`, waits)).toEqual([])
})

test.each([
  ['image: ill, healthcheck: { test: x }', 'service_healthy', 'is not healthy'],
  ['image: done', 'service_healthy', 'it has no healthcheck'],
  ['image: failed', 'service_completed_successfully', 'ended with 1'],
])('who waits for { %s } in vain goes on only if it is not required', async (a, condition, why) => {
  await expect(start(a, `condition: ${condition}`)).rejects.toThrow(why)
  expect(await start(a, `condition: ${condition}, required: false`)).toEqual([
    expect.stringMatching(new RegExp(`^b starts all the same, since it does not require a: .*${why}`)),
  ])
})
