// The services of a compose file in containers: in their order, found by their names, beside another project of the same file, and
// gone afterwards.

import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { readProject } from '../src/containers/compose/read.ts'
import type { Project } from '../src/containers/compose/project.ts'
import { startServices, type Services } from '../src/worlds/docker/containers/services.ts'
import { type Engine, findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { ensureImages } from '../src/worlds/docker/images/ensure-images.ts'
import { left, until } from './left-behind.ts'

const BUILT = 'seatrial-test/web'

let engine: Engine
let folder: string
let IMAGE: string

beforeAll(async () => {
  engine = await findEngine()
  IMAGE = (await ensureImages(engine, { fleet: false })).machine
  folder = await mkdtemp(join(tmpdir(), 'compose-'))
})

afterAll(async () => {
  await engine.docker.getImage(BUILT).remove({ force: true })
  engine.calls[Symbol.dispose]()
  await rm(folder, { recursive: true })
})

/** A workload that does nothing. */
const idle = { list: async () => [], run: async () => ({ code: 0, output: '' }), readAssertions: async () => [] }

const commandsIn = (): never => {
  throw new Error('nothing runs commands here')
}

async function project(text: string): Promise<Project> {
  const path = join(folder, 'compose.yaml')
  await writeFile(path, text)
  const read = (file: string): string | undefined => (file === path ? text : undefined)
  return readProject({ paths: [path], files: { kindOf: () => undefined, read, resolve }, variables: { IMAGE } })
}

const shop = `
name: shop
x-node: &node { image: "\${IMAGE}", entrypoint: [node, -e], init: true, stop_grace_period: 0s }
services:
  web:
    <<: *node
    image: ${BUILT}
    build: { context: ., args: { IMAGE: "\${IMAGE}" } }
    command:
      - |
        const files = fs.readdirSync('/context').join()
        if (fs.statSync('/scratch').uid !== 7) process.exit(1)
        for (const name of ['linked', 'shop-db-1', 'db.shop_default']) dns.lookup(name, (error) => error && process.exit(1))
        http.createServer(async (_, answer) => answer.end(await (await fetch('http://store:81')).text() + files)).listen(80)
    scale: 2
    ports: ["\${PORT:-18099}:80"]
    healthcheck: { test: [CMD, node, -e, "fetch('http://localhost')"], interval: 1h }
    depends_on: { db: { condition: service_healthy } }
    links: ["db:linked"]
    tmpfs: /scratch:uid=7,mode=0700
  db:
    <<: *node
    command: ["http.createServer((_, answer) => answer.end(fs.readFileSync('/data/seed'))).listen(81)"]
    volumes: [data:/data]
    networks: { default: { aliases: [store] } }
    healthcheck: { test: [CMD, node, -e, "fetch('http://localhost:81')"], interval: 1h }
    depends_on: { seed: { condition: service_completed_successfully } }
  seed:
    <<: *node
    command: ["fs.appendFileSync('/data/seed', 'seeded '); fs.appendFileSync(process.env.ANTITHESIS_SDK_LOCAL_OUTPUT, '{}' + os.EOL)"]
    volumes: [data:/data]
volumes: { data: }
`

test('services start in their order, twice at once, and leave nothing', async () => {
  await writeFile(join(folder, 'Dockerfile'), 'ARG IMAGE\nFROM ${IMAGE}\nCOPY . /context/\n')
  await writeFile(join(folder, '.dockerignore'), '*\n!Docker*\n')
  const file = await project(shop)
  const both = await Promise.all([1, 2].map(() => startServices(engine, file, { commandsIn })))
  const answers = both.flatMap(({ ports }) =>
    ports.map(async ({ host, hostPort }) => (await fetch(`http://${host}:${hostPort}`)).text()),
  )
  expect(await Promise.all(answers)).toEqual(Array.from({ length: 4 }, () => 'seeded Dockerfile'))
  expect(both.map(({ targets }) => targets.map(({ service }) => service))).toEqual([
    ['web-1', 'web-2', 'db'],
    ['web-1', 'web-2', 'db'],
  ])
  // what a service asserts is heard, also of one that has ended
  const heard = both.map((services) => services.hearing(idle).readAssertions())
  expect(await Promise.all(heard)).toEqual([['{}'], ['{}']])
  await Promise.all(both.map((services: Services) => services[Symbol.asyncDispose]()))
  expect(await left(process.pid)).toBe(0)
}, 60_000)

test('a service that ends is told with the end of its log, and nothing is left', async () => {
  const file = await project(`
services:
  db: { image: "\${IMAGE}", entrypoint: [sleep, infinity], init: true }
  web: { image: "\${IMAGE}", entrypoint: [sh, -c, "echo no database; exit 3"], depends_on: [db] }`)
  const started = startServices(engine, file, { commandsIn })
  await expect(started).rejects.toThrow(/^web: ended with 3 \(.*compose.yaml, line 4\)\nno database$/)
  await expect(started).rejects.toHaveProperty('logs', { db: '', web: 'no database' })
  expect(await left(process.pid)).toBe(0)
}, 60_000)

test('a service that has ended with an error is down; one that has done its work, or is started again, is not', async () => {
  const ending = (code: number) =>
    `command: ["console.log('ready'); process.on('SIGUSR2', () => process.exit(${code})); setInterval(() => {}, 1000)"]`
  const text = `
x-node: &node { image: "\${IMAGE}", entrypoint: [node, -e], init: true, stop_grace_period: 0s }
services:
  fails: { <<: *node, ${ending(7)} }
  done: { <<: *node, ${ending(0)} }
  again: { <<: *node, restart: always, ${ending(7)} }
`
  await using services = await startServices(engine, await project(text), { commandsIn })
  for (const { service, id } of services.targets) {
    await until(async () => (await services.logOf(service, 1)) === 'ready', 60_000)
    const container = engine.docker.getContainer(id)
    const kill = await container.exec({ Cmd: ['/usr/local/bin/node', '-e', "process.kill(1, 'SIGUSR2')"] })
    await kill.start({ Detach: true })
    await until(
      async () => container.inspect().then(({ State, RestartCount }) => !State.Running || RestartCount > 0),
      60_000,
    )
  }
  expect(await services.down(new AbortController().signal)).toEqual([
    { service: 'fails', how: 'ended with 7', output: 'ready' },
  ])
  expect(await services.gone()).toEqual(['fails has ended', 'done has ended'])
  expect([await services.restartsOf('again'), await services.restartsOf('fails')]).toEqual([1, 0])
})

test('so is one that ends soon after a new start; and that of the commands may not end at all', async () => {
  const once =
    "if (fs.existsSync('/tmp/lock')) setTimeout(() => process.exit(CODE), 1500); else setInterval(() => {}, 1000); fs.writeFileSync('/tmp/lock', ''); console.log('ready')"
  const started = async (code: number) => {
    const command = JSON.stringify([once.replace('CODE', String(code))])
    const text = `services: { one: { image: "\${IMAGE}", entrypoint: [node, -e], init: true, command: ${command} } }`
    const services = await startServices(engine, await project(text), { commandsIn: () => idle })
    services.commandsIn('one', '/test')
    await until(async () => (await services.logOf('one', 1)) === 'ready', 60_000)
    await engine.docker.getContainer(services.targets[0]!.id).restart({ t: 0 })
    return services
  }
  const { signal } = new AbortController()
  await using fails = await started(3)
  expect(await fails.down(signal)).toMatchObject([{ service: 'one', how: 'ended with 3' }])
  await using ends = await started(0)
  await expect(ends.down(signal)).rejects.toThrow('it must stay up')
})
