// Commands of a workload in a container: how they end, what they leave, and why they do not start.

import { afterAll, beforeAll, expect, test } from '@jest/globals'
import type Dockerode from 'dockerode'
import { runLabels } from '../src/worlds/docker/cleanup/run-labels.ts'
import { ContainerCommands } from '../src/worlds/docker/containers/commands.ts'
import { CommandKiller } from '../src/worlds/docker/containers/kill-commands.ts'
import { EMPTY_SDK_FILES, SDK_FILE } from '../src/worlds/docker/containers/sdk-file.ts'
import { type Engine, findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { ensureImages } from '../src/worlds/docker/images/ensure-images.ts'
import { TAR_END, tarEntries } from '../src/worlds/docker/updates/tar-file.ts'
import { until } from './left-behind.ts'

const FOLDER = '/opt/antithesis/test/v1/main'
const never = new AbortController().signal

let engine: Engine
let container: Dockerode.Container
let commands: ContainerCommands

beforeAll(async () => {
  engine = await findEngine()
  const { machine: image } = await ensureImages(engine, { fleet: false })
  const labels = runLabels('workload-test')
  const script = (path: string, text: string, mode = 0o755) => ({
    path: `${FOLDER.slice(1)}/${path}`,
    content: Buffer.from(text),
    mode,
  })
  const files = [
    script('notes', 'text\n', 0o644),
    script('helper_lib/first_b', '#!/bin/sh\n'),
    script('anytime_windows', '#!/bin/sh\r\n'),
    script('first_python', '#!/no/python\n'),
    script(
      'finally_ends',
      '#!/bin/sh\necho "$SEED $HOSTNAME" >&2; echo "{}" >"$ANTITHESIS_SDK_LOCAL_OUTPUT"; exit 3\n',
    ),
    script('serial_driver_stays', '#!/bin/sh\nsleep 1234 & echo goes on; sleep 1234\n'),
  ]
  container = await engine.docker.createContainer({
    ...{
      Image: image,
      Labels: labels,
      Entrypoint: ['sleep', '1000'],
      Cmd: [],
      Hostname: 'shop',
      User: '1000',
      Env: [`ANTITHESIS_SDK_LOCAL_OUTPUT=${SDK_FILE}`],
    },
    HostConfig: { Init: true },
  })
  await container.putArchive(Buffer.concat([tarEntries([...EMPTY_SDK_FILES, ...files]), TAR_END]), { path: '/' })
  await container.start()
  commands = new ContainerCommands(container, `${FOLDER}/`, new CommandKiller({ docker: engine.docker, image, labels }))
})

afterAll(async () => {
  await container?.remove({ force: true })
  engine?.calls[Symbol.dispose]()
})

/** How many processes are this. */
const count = async (command: string): Promise<number> =>
  (await container.top()).Processes.filter((row: readonly string[]) => row.at(-1) === command).length

test('commands run in a container as on a host, and end with all that they have started', async () => {
  await until(async () => (await count('sleep 1000')) === 1)
  await expect(commands.list()).rejects.toThrow('anytime_windows has Windows line ends')
  const mended = await container.exec({ Cmd: ['rm', `${FOLDER}/anytime_windows`], User: 'root' })
  await mended.start({ Detach: true })
  await until(async () => !(await mended.inspect()).Running)
  expect((await commands.list()).toSorted()).toEqual(['finally_ends', 'first_python', 'serial_driver_stays'])
  await expect(commands.run('first_python', never)).rejects.toThrow('first_python cannot be started: ')

  expect(await commands.run('finally_ends', never, { SEED: '7' })).toEqual({ code: 3, output: '7 shop\n' })
  await commands.run('finally_ends', never) // it empties its file first, as some SDKs do
  expect([await commands.readAssertions(), await commands.readAssertions()]).toEqual([['{}', '{}'], []])

  const stop = new AbortController()
  const stopped = [1, 2].map(() => commands.run('serial_driver_stays', stop.signal))
  await until(async () => (await count('sleep 1234')) === 4)
  stop.abort()
  expect(await Promise.all(stopped)).toEqual([1, 2].map(() => ({ code: undefined, output: 'goes on\n' })))
  expect(await count('sleep 1234')).toBe(0)

  const lost = commands.run('serial_driver_stays', never)
  await until(async () => (await count('sleep 1234')) === 2)
  await container.kill()
  expect((await lost).code).toBeUndefined()
  expect((await commands.run('finally_ends', never)).code).toBeUndefined()
}, 60_000)
