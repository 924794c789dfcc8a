// Images reach machines as they do in life: their engines pull, and what stands behind every name is what the host's engine has.
// And the other way: the ports that units publish are reached from the host.

import { randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { PassThrough } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import type Dockerode from 'dockerode'
import { Orders } from '../src/harness/orders.ts'
import { runTrial } from '../src/harness/trial.ts'
import type { Event } from '../src/history/event.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, QUICK_FLEET } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import type { Addresses } from '../src/worlds/docker/trial/addresses.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { engineSocketOf } from '../src/worlds/docker/engine/socket.ts'
import { GatewayContainer } from '../src/worlds/docker/gateway/gateway-container.ts'
import { PortForwarder } from '../src/worlds/docker/gateway/port-forwarder.ts'
import { pullsThrough } from '../src/worlds/docker/gateway/pulls.ts'
import { ensureImages } from '../src/worlds/docker/images/ensure-images.ts'
import { build } from '../src/worlds/docker/images/registry.ts'
import { temporaryFolder } from '../src/worlds/docker/images/tools.ts'
import { ENGINE_DATA } from '../src/worlds/docker/in-container/config.ts'
import { unitHostOf } from '../src/worlds/docker/provisioning/unit-host.ts'
import type { Plan } from '../src/worlds/docker/provisioning/machine-options.ts'
import { createNetwork } from '../src/worlds/docker/provisioning/pods.ts'
import { newAuthority } from '../src/worlds/docker/registry/authority.ts'
import { runLabels } from '../src/worlds/docker/cleanup/run-labels.ts'
import { sweep } from '../src/worlds/docker/cleanup/sweep.ts'
import { TAR_END, tarEntries } from '../src/worlds/docker/updates/tar-file.ts'
import { hasHeld } from './as-expected.ts'

const engine = await findEngine()
const images = await ensureImages(engine)
const { docker } = engine
const runId = `seatrial-${process.pid}-${randomBytes(4).toString('hex')}`

/** Repositories that only this host has; Toxiproxy serves HTTP, and is small. */
const ours = `seatrial-test-${runId.slice(-8)}`
const names = [`${ours}/web`, `quay.io/${ours}/web`, `registry.example:5005/${ours}/deep/web`]

const tagged = [`${names[0]}:latest`, ...names.slice(1).map((name) => `${name}:1.2`)]

beforeAll(async () => {
  await using folder = await temporaryFolder()
  await writeFile(join(folder.path, 'note'), 'the same layer twice')
  // the last layer is like the one before: an engine saves it as a link to that
  const recipe = `FROM ${images.toxiproxy}\nCOPY note /note\nCOPY note /note\n`
  await writeFile(join(folder.path, 'Dockerfile'), recipe)
  await build(engine, folder.path, { name: `${names[0]}:latest`, kind: 'test' })
  for (const repo of names.slice(1)) await docker.getImage(`${names[0]}:latest`).tag({ repo, tag: '1.2' })
}, 60_000)

afterAll(async () => {
  await sweep(engine, { runId })
  for (const name of tagged) await docker.getImage(name).remove() // one by one: they are one image
}, 60_000)

/** Runs a command in a container. */
async function run(container: Dockerode.Container, ...Cmd: string[]): Promise<{ status: number | null; said: string }> {
  const exec = await container.exec({ Cmd, AttachStdout: true, AttachStderr: true })
  const stream = await exec.start({})
  const both = new PassThrough()
  container.modem.demuxStream(stream, both, both)
  stream.on('end', () => both.end())
  const said = await text(both)
  return { status: (await exec.inspect()).ExitCode, said }
}

describe('an engine that reaches registries through the gateway', () => {
  const engines: Dockerode.Container[] = []

  beforeAll(async () => {
    const epochMs = Date.now()
    const plan: Plan = {
      ...{ runId, labels: runLabels(runId), images, topology: { machines: [] }, tuning: QUICK, seed: 1, epochMs },
      ...{ startsAt: epochMs, platform: undefined, publicKey: undefined },
    }
    const authority = newAuthority()
    const { proxy, certificate } = pullsThrough(runId, authority)
    await createNetwork(docker, plan)
    const gateway = await GatewayContainer.start(docker, plan, { engineSocket: engineSocketOf(engine), authority })
    const fleetHost = await unitHostOf(docker)
    const trust = tarEntries([{ path: 'ssl/certs/seatrial-images.pem', content: Buffer.from(certificate) }])
    for (const name of ['a', 'b']) {
      const volume = `${runId}-${name}`
      await docker.createVolume({ Name: volume, Labels: { ...plan.labels } })
      const container = await docker.createContainer({
        Image: images['fleet-machine'],
        Entrypoint: ['/usr/sbin/dockerd', '--iptables=false', '--bridge=none'],
        Env: [`HTTP_PROXY=${proxy}`, `HTTPS_PROXY=${proxy}`],
        Labels: { ...plan.labels },
        HostConfig: {
          ...fleetHost,
          NetworkMode: runId,
          Mounts: [{ Type: 'volume', Source: volume, Target: ENGINE_DATA }],
        },
      })
      await container.putArchive(Buffer.concat([trust, TAR_END]), { path: '/etc' })
      await container.start()
      engines.push(container)
    }
    await gateway.ready()
    for (const each of engines) while ((await run(each, 'docker', 'version')).status !== 0) await pause(50)
  }, 120_000)

  test('gets what the host has under a name, at once with others', async () => {
    const ids = await Promise.all(
      engines.map(async (each) => {
        expect(await run(each, 'docker', 'pull', names[0] as string)).toMatchObject({ status: 0 })
        return (await run(each, 'docker', 'image', 'inspect', '-f', '{{.Id}}', names[0] as string)).said.trim()
      }),
    )
    const { Id } = await docker.getImage(`${names[0]}:latest`).inspect()
    expect(ids).toEqual([Id, Id])
  }, 120_000)

  test.each(names.slice(1))(
    'gets %s from a registry of that name',
    async (name) => {
      const [first] = engines as [Dockerode.Container]
      const pulled = await run(first, 'docker', 'pull', `${name}:1.2`)
      expect(pulled).toMatchObject({ status: 0 })
      const [digest] = /sha256:[0-9a-f]{64}/.exec(pulled.said) ?? []
      expect(await run(first, 'docker', 'pull', `${name}@${digest}`)).toMatchObject({ status: 0 })
    },
    120_000,
  )

  test("is refused what the host does not get either, in the words of the host's engine", async () => {
    const [first] = engines as [Dockerode.Container]
    const missing = `registry.invalid/${ours}/none` // a name that nobody can have (RFC 2606)
    const why = await docker.pull(`${missing}:latest`).then(
      () => 'it was pulled',
      (error: Error) => error.message.replace(/^.* error - /, '').trim(),
    )
    expect(await run(first, 'docker', 'pull', missing)).toEqual({ status: 1, said: expect.stringContaining(why) })
  }, 120_000)
})

test('a unit gets its image and is reached, and after a power cut its machine needs nobody for that', async () => {
  const [image = ''] = names
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 1, steps: [] },
    topology: { machines: cluster({ both: 1 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) },
    tuning: { ...QUICK, stormMs: 120_000, settleMs: 30_000, fleet: QUICK_FLEET },
  }
  const file = `[Service]
ExecStartPre=-/usr/bin/docker rm -f web
ExecStart=/usr/bin/docker run --name web -p 80:8474 -p 8443:8474 ${image}
ExecStop=/usr/bin/docker stop web
`
  const orders = new Orders()
  let addresses: Addresses = { machines: [] }
  const answers: Event[] = []
  const next = [Promise.withResolvers<Event>(), Promise.withResolvers<Event>()]
  const onEvent = (event: Event): void => {
    if (event.kind === 'unit.answers') next[answers.push(event) - 1]?.resolve(event)
  }
  await using world = dockerWorld({ onAddresses: (all) => (addresses = all) })
  const trial = runTrial(world, schedule, reference, { orders, onEvent })
  const orOver = trial.then(() => Promise.reject(new Error('the trial is over')))
  orOver.catch(() => {})
  orders.add({ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'web.service', file })
  expect(await Promise.race([next[0]?.promise, orOver])).toMatchObject({ machine: 'm0', ports: [80, 8443] })

  await using forwarder = new PortForwarder(addresses.gateway ?? '')
  const ask = async (port: number): Promise<string> => {
    const headers = { connection: 'close' }
    return (await fetch(`${await forwarder.url('m0', port)}/version`, { headers })).text()
  }
  expect(await ask(80)).toMatch(/version/)
  expect(await ask(8443)).toBe(await ask(80))

  await docker.getImage(tagged.shift() as string).remove() // the first is the unit's
  orders.add({ when: { at: 0 }, do: 'power-cut', machine: 'm0', forMs: 500 })
  expect(await Promise.race([next[1]?.promise, orOver])).toMatchObject({ machine: 'm0', ports: [80, 8443] })
  expect(await ask(80)).toMatch(/version/)
  orders.close()
  hasHeld(await trial)
}, 180_000)
