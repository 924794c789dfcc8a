import { expect, test } from '@jest/globals'
import type Dockerode from 'dockerode'
import { read } from '../../../containers/compose/compose-fixture.ts'
import { LOOPBACK } from '../engine/port-host.ts'
import { ServiceContainer } from './service-container.ts'
import { copiesOf, type Run } from './services-options.ts'

test('a replica that cannot have the port of the first says where its own is', async () => {
  const project = read({ '/shop/compose.yaml': 'services: { a: { image: i, scale: 2, ports: ["81:80", "90"] } }' })
  const run: Run = { runId: 'r', networksOf: 'r', labels: {}, project, portHost: LOOPBACK }
  const docker = { createContainer: async () => ({ putArchive: async () => {} }) } as unknown as Dockerode
  const all = project.services.flatMap(copiesOf).map((copy) => new ServiceContainer(docker, run, copy, 'i'))
  for (const each of all) await each.create()
  expect(all.flatMap(({ movedPorts }) => movedPorts.map(({ line }) => line))).toEqual([
    `port 80 of a-2 is at ${all[1]?.ports[0]?.host} on this host, since 81 is taken`,
  ])
})

test.each([
  ['is healthy', { Health: { Status: 'healthy' } }],
  ['has ended', { Status: 'exited' }],
])('one that starts again is waited for until it %s', async (_, last) => {
  const project = read({ '/shop/compose.yaml': 'services: { a: { image: i } }' })
  const run: Run = { runId: 'r', networksOf: 'r', labels: {}, project, portHost: LOOPBACK }
  const states = [{ Restarting: true }, { Health: { Status: 'starting' } }, last]
  const inspect = async () => ({ Config: { Healthcheck: { Test: ['CMD', 'true'] } }, State: states.shift() })
  const docker = { createContainer: async () => ({ putArchive: async () => {}, inspect }) } as unknown as Dockerode
  const container = new ServiceContainer(docker, run, project.services.flatMap(copiesOf)[0]!, 'i')
  await container.create()
  await container.awaitRecovered(new AbortController().signal)
  expect(states).toEqual([])
})
