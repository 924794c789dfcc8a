// The hands on containers that somebody else has started: each fault is seen to be in force, and seen to be over.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import type Dockerode from 'dockerode'
import { CannotDo, type ContainerFault, type ContainerHands, type Target } from '../src/containers/contract.ts'
import { BESIDE_LABEL, runLabels } from '../src/worlds/docker/cleanup/run-labels.ts'
import { sweep } from '../src/worlds/docker/cleanup/sweep.ts'
import { containerHands } from '../src/worlds/docker/containers/hands.ts'
import { findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { ensureHandsImage } from '../src/worlds/docker/images/ensure-images.ts'

const MAIN = fileURLToPath(new URL('../src/cli/main.ts', import.meta.url))
const runId = `hands-${process.pid}`
const labels = runLabels(runId)
const engine = await findEngine()
const { docker } = engine
const targets: readonly Target[] = await started(['a', 'b'])
let hands: ContainerHands

async function started(services: readonly string[]): Promise<readonly Target[]> {
  const Image = await ensureHandsImage(engine)
  await docker.createNetwork({ Name: runId, Labels: labels })
  const start = async (service: string): Promise<Target> => {
    const container = await docker.createContainer({
      ...{
        name: `${runId}-${service}`,
        Image,
        Labels: labels,
        Cmd: ['sh', '-c', 'trap "exit 3" TERM; sleep 600 & wait'],
      },
      HostConfig: { NetworkMode: runId, RestartPolicy: { Name: 'always' }, Tmpfs: { '/data': 'size=1m' } },
    })
    await container.start()
    return { service, id: container.id }
  }
  return Promise.all(services.map(start))
}

beforeAll(async () => {
  hands = await containerHands(engine, targets, { labels })
})

afterAll(async () => {
  await hands[Symbol.asyncDispose]()
  const left = await docker.listContainers({ all: true, filters: JSON.stringify({ label: [`seatrial.run=${runId}`] }) })
  await sweep(engine, { runId })
  engine.calls[Symbol.dispose]()
  expect(left).toHaveLength(targets.length) // nothing but the two
}, 60_000)

const fault = (about: object): ContainerFault => ({ service: 'a', forMs: 0, ...about }) as ContainerFault

test.each([
  [fault({ do: 'hang' }), /^all processes of a stand still$/, /^a goes on$/],
  [
    fault({ do: 'cut' }),
    /^no answer from its gateway to a within 500 ms, [1-9]\d* packets? dropped$/,
    /^its gateway answers a/,
  ],
  [
    fault({ do: 'cut', peer: 'b', direction: 'from' }),
    /^no answer from b to a .*, [1-9]\d* packets? dropped$/,
    /^b answers a/,
  ],
  [fault({ do: 'lose-packets', share: 1 }), /^(\d+) of \1 pings from a to its gateway lost$/, /^its gateway answers a/],
  [fault({ do: 'lose-packets', share: 0.4 }), /^\d+ of 50 pings from a to its gateway lost$/, /^its gateway answers a/],
  [fault({ do: 'narrow', kbits: 256 }), /^a sends 256 kbit\/s: packets had to wait \d+ times$/, /^its gateway answers/],
  [fault({ do: 'fill-disk', path: '/data' }), /^no room at a:\/data: No space left on device$/, /^room again at a:/],
])('%j', async (begun, seen, over) => {
  const inForce = await hands.begin(begun)
  const mended = await inForce.mend() // before anything is judged, so that the next one finds all as it was
  expect([inForce.witness, mended]).toEqual([expect.stringMatching(seen), expect.stringMatching(over)])
})

test('slow, or why this kernel cannot', async () => {
  const told = await hands.begin(fault({ do: 'slow', delayMs: 50 })).then(
    ({ witness }) => witness,
    (error: unknown) => (error instanceof CannotDo ? error.message : error),
  )
  expect(told).toMatch(/^its gateway answers a after (?:5\d|[6-9]\d|\d{3,})|modprobe sch_netem/)
})

test('a disk that others are on is not filled', async () => {
  const filled = hands.begin(fault({ do: 'fill-disk', path: '/tmp' }))
  await expect(filled).rejects.toThrow("a:/tmp is on the disk that Docker's host has for all")
})

test('a cut outlives restarts of both, and other faults do not end it', async () => {
  const [a, b] = targets.map(({ id }) => docker.getContainer(id)) as [Dockerode.Container, Dockerode.Container]
  const cut = await hands.begin(fault({ do: 'cut', peer: 'b' }))
  const down = await Promise.all([
    hands.begin(fault({ do: 'kill' })),
    hands.begin(fault({ do: 'restart', service: 'b' })),
  ])
  expect(down.map(({ witness }) => witness)).toEqual([
    'a has ended, with exit status 137',
    'b has ended, with exit status 3',
  ])
  expect(await Promise.all(down.map((inForce) => inForce.mend()))).toEqual(['a runs again', 'b runs again'])
  const address = (await b.inspect()).NetworkSettings.Networks[runId]?.IPAddress ?? ''
  const ping = await a.exec({ Cmd: ['ping', '-c1', '-W0.3', address], AttachStdout: true })
  expect(await text(await ping.start({}))).toContain(' 0 received')
  expect(await cut.mend()).toMatch(/^b answers a/)
})

test('a cut whose helper somebody stops was cut short', async () => {
  const cut = await hands.begin(fault({ do: 'cut', service: 'b' }))
  const filters = JSON.stringify({ label: [`${BESIDE_LABEL}=${targets[1]?.id}`] })
  for (const { Id } of await docker.listContainers({ filters })) await docker.getContainer(Id).stop()
  expect([await cut.mend(), cut.wasCutShort?.()]).toEqual([expect.stringMatching(/^something else has ended/), true])
})

test('when seatrial itself is killed, what it has paused goes on', async () => {
  const name = `${runId}-a`
  const filters = JSON.stringify({ container: [name], event: ['pause', 'unpause'] })
  const events = await docker.getEvents({ filters })
  const chaos = spawn(process.execPath, [MAIN, 'chaos', name, '--fault', 'hang'], { stdio: 'ignore' })
  await once(events, 'data')
  chaos.kill('SIGKILL')
  const [goesOn] = (await once(events, 'data')) as readonly Buffer[]
  expect(JSON.parse(String(goesOn))).toMatchObject({ Action: 'unpause' })
}, 60_000)
