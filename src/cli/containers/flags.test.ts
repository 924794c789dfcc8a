import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { Command } from 'commander'
import { huntContainersCommand } from '../commands/hunt-containers.ts'
import { runContainersCommand } from '../commands/run-containers.ts'
import { UsageError } from '../exit.ts'
import { refuseWithoutCompose } from './flags.ts'
import { placeOf } from './services.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-flags-'))
afterAll(() => rmSync(folder, { recursive: true }))
const slip = join(folder, 'slip.yaml')
writeFileSync(slip, 'seatrial: container-schedule\nversion: 1\nsteps:\n  - { at: 1s, do: kill, service: a, for: 3 }\n')
const mistyped = join(folder, 'mistyped.yaml')
writeFileSync(
  mistyped,
  'seatrial: container-schedule\nversion: 1\nsteps: [{ at: 1s, do: kill, service: wep, for: 1s }]',
)

const shop = join(folder, 'shop.yaml')
writeFileSync(shop, 'services: { web: { image: w }, db: { image: d, scale: 2 } }')

const untidy = mkdtempSync(join(folder, 'helper_'))
mkdirSync(join(untidy, 'main'))
for (const name of ['anytime_a', 'finally_b']) writeFileSync(join(untidy, 'main', name), '')

const compose = ['compose.yaml']
const tried = { compose, workload: 'test' }
const typed = (...flags: string[]) =>
  new Command().option('--world <name>').option('--topology <file>').parse(flags, { from: 'user' })

test.each<[string, () => unknown, RegExp]>([
  ['a workload alone', () => refuseWithoutCompose({ workload: 'test' }), /^--workload: expected --compose too/],
  ['no workload', () => runContainersCommand(undefined, { compose }, typed()), /^--compose: expected --workload too/],
  [
    'a world',
    () => runContainersCommand(undefined, tried, typed('--world', 'sim')),
    /^--world with --compose: .* run in Docker, as they are$/,
  ],
  [
    'a cluster',
    () => huntContainersCommand(tried, typed('--topology', 'x')),
    /^--topology with --compose: it is about seatrial's own machines/,
  ],
  [
    'no length',
    () => huntContainersCommand({ ...tried, lasts: '15' }, typed()),
    /^--lasts: is "15", expected 1s or more/,
  ],
  [
    'a file that is not there',
    () => huntContainersCommand({ compose: [join(folder, 'none.yaml')], workload: 'a:/t' }, typed()),
    /none\.yaml: there is no such file$/,
  ],
  [
    'commands in no service',
    () => runContainersCommand(undefined, { compose: [shop], workload: 'test:/t' }, typed()),
    /^--workload: no service is called test, expected web, db, db-1, db-2$/,
  ],
  [
    'a fault on no service',
    () => runContainersCommand(mistyped, { compose: [shop], workload: 'web:/t' }, typed()),
    /mistyped\.yaml: steps\[0\]: there is no service "wep".*web/,
  ],
  [
    'a folder without commands',
    () => runContainersCommand(undefined, { compose: [shop], workload: folder }, typed()),
    /^the workload has nothing to run on the services/,
  ],
  [
    'more than one command that cannot start',
    () => runContainersCommand(undefined, { compose: [shop], workload: untidy }, typed()),
    /anytime_a is empty; main\/finally_b is empty$/,
  ],
  [
    'a slip in the schedule',
    () => runContainersCommand(slip, tried, typed()),
    /slip\.yaml: steps\[0\]\.for: is 3, expected a duration/,
  ],
])('%s is refused with a word why, before anything starts', async (_, start, message) => {
  const started = (async () => start())()
  await expect(started).rejects.toThrow(UsageError)
  await expect(started).rejects.toThrow(message)
})

test('a workload is in a service, or in a folder of this host', () => {
  expect(placeOf('test:/opt/test')).toEqual({ service: 'test', folder: '/opt/test' })
  expect(placeOf('a:/t')).toEqual({ service: 'a', folder: '/t' })
  for (const path of ['./test', '/opt/test', 'C:\\test']) expect(placeOf(path)).toEqual({ folder: path })
})
