import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import { Command } from 'commander'
import { readSetting } from '../files.ts'
import { initCommand, initOptions } from './init.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-init-'))
afterAll(() => rmSync(folder, { recursive: true }))
beforeEach(() => {
  for (const output of [process.stdout, process.stderr]) jest.spyOn(output, 'write').mockReturnValue(true)
})
afterEach(() => void jest.restoreAllMocks())
const at = (name: string) => join(folder, name)

const init = (...typed: string[]) =>
  initOptions(new Command().exitOverride().configureOutput({ writeErr: () => {} }))
    .action(async (...given: Parameters<typeof initCommand>) => {
      await initCommand(...given)
    })
    .parseAsync(typed, { from: 'user' })

test('the file that it writes is a cluster, and is not replaced by accident', async () => {
  await init('--workers', '4', '--window', '04:00 1h', '--out', at('a.yaml'))
  const { topology, tuning } = await readSetting(at('a.yaml'))
  expect(topology.machines).toHaveLength(7)
  expect(topology.machines.at(-1)?.window).toEqual({ start: '04:00', length: '1h' })
  expect(tuning.bootMs).toBe(60_000)
  await expect(init('--out', at('a.yaml'))).rejects.toThrow('--force replaces it')
  await expect(init('--out', at('a.json'))).rejects.toThrow('expected a name that ends in .yaml')
  await expect(init('--window', 'Mon-Wed-Fri 04:00 1h', '--out', at('b.yaml'))).rejects.toThrow('Mon-Wed-Fri')
  await expect(init('--window', 'never', '--out', at('b.yaml'))).rejects.toThrow('expected a start and a length')
})

test('it takes over what a machine is configured with, however the file was saved', async () => {
  const text = 'GROUP=beta\r\nREBOOT_STRATEGY=etcd-lock\r\nREBOOT_WINDOW_START=Thu 23:00\r\nREBOOT_WINDOW_LENGTH=1h\r\n'
  writeFileSync(at('update.conf'), `\uFEFF${text}`)
  await init(at('update.conf'), '--out', at('c.yaml'))
  const machine = (await readSetting(at('c.yaml'))).topology.machines.at(-1)
  expect(machine).toMatchObject({
    channel: 'beta',
    strategy: 'etcd-lock',
    window: { start: 'Thu 23:00', length: '1h' },
  })
})

test('a byte-order mark is told of where a machine would read it', async () => {
  const told = async (name: string, text: string): Promise<string> => {
    writeFileSync(at(name), `\uFEFF${text}`)
    using stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
    await init(at(name), '--out', at('marked.yaml'), '--force')
    return stderr.mock.calls.map(([line]) => line).join('')
  }
  expect(await told('update.conf', 'GROUP=beta\n')).toContain('update.conf: begins with a byte-order mark')
  expect(await told('node.yaml', '#cloud-config\ncoreos: { update: { group: beta } }')).toContain('byte-order')
  const butane = 'variant: flatcar\nversion: 1.0.0\nsystemd: { units: [{ name: locksmithd.service, mask: true }] }'
  expect(await told('node.bu', butane)).not.toContain('byte-order')
})

async function warningsOf(text: string, ...typed: readonly string[]): Promise<string> {
  writeFileSync(at('update.conf'), text)
  using stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  await init(at('update.conf'), '--out', at('told.yaml'), '--force', ...typed)
  return stderr.mock.calls.map(([line]) => line).join('')
}

test.each(['GROUP=beta\r\n', 'GROUP="beta"\r\n', 'GROUP=beta \n', 'GROUP=beta # ours\n'])(
  'a channel that a machine misreads is said to be taken as it was meant: %j',
  async (text) => {
    expect(await warningsOf(text)).toContain('line 1 is taken as it was meant: the cluster follows beta')
    expect((await readSetting(at('told.yaml'))).topology.machines.at(-1)?.channel).toBe('beta')
  },
)

test('of a window of no length it says what a trial makes of it, whether it is typed or stands in a file', async () => {
  const locked = 'GROUP=beta\nREBOOT_STRATEGY=etcd-lock\n'
  const none = `${locked}REBOOT_WINDOW_START=04:00\nREBOOT_WINDOW_LENGTH=0h\n`
  expect(await warningsOf(none)).toContain('app has a window of no length')
  expect(await warningsOf(locked, '--window', '04:00 0s')).toContain('app has a window of no length')
  expect(await warningsOf(locked, '--window', '04:00 1h')).toBe('')
})

const PERIODIC = '[[updates.periodic.window]]\ndays = ["Sat"]\nstart_time = "22:30"\nlength_minutes = 60\n'

async function machineOf(ending: string, texts: readonly string[]) {
  for (const [index, text] of texts.entries()) writeFileSync(at(`${index}-${ending}`), text)
  await init(...texts.map((_, index) => at(`${index}-${ending}`)), '--out', at('laid.yaml'), '--force')
  return (await readSetting(at('laid.yaml'))).topology.machines.at(-1)
}

test('several files are laid over each other, as the daemons do', async () => {
  const zincati = ['[updates]\nstrategy = "periodic"\n', PERIODIC, '[updates.periodic]\ntime_zone = "Europe/Berlin"\n']
  expect(await machineOf('z.toml', zincati)).toMatchObject({
    window: { start: 'Sat 22:30' },
    timeZone: 'Europe/Berlin',
  })
  const window = 'REBOOT_WINDOW_START=04:00:00\nREBOOT_WINDOW_LENGTH=1h\nREBOOT_WINDOW_TIMEZONE=Europe/Berlin\n'
  const machine = await machineOf('update.conf', ['REBOOT_STRATEGY=etcd-lock\n', `SERVER=disabled\n${window}`])
  expect(machine).toMatchObject({ strategy: 'etcd-lock', window: { start: '04:00' }, timeZone: 'Europe/Berlin' })
  expect(machine?.channel).toBeUndefined()
})

test('a daemon that is masked does nothing, whatever its files say', async () => {
  const text = `#cloud-config
coreos:
  update: { group: beta, reboot-strategy: etcd-lock }
  units: [{ name: locksmithd.service, mask: true }, { name: update-engine.service, mask: yes }]`
  const machine = await machineOf('node.yaml', [text])
  expect([machine?.strategy, machine?.channel]).toEqual(['off', undefined])
})

test('fragments of zincati count by their names, and not by their order', async () => {
  writeFileSync(at('90-now.toml'), '[updates]\nstrategy = "immediate"\n')
  writeFileSync(at('10-periodic.toml'), `[updates]\nstrategy = "periodic"\n${PERIODIC}`)
  await init(at('90-now.toml'), at('10-periodic.toml'), '--out', at('laid.yaml'), '--force')
  expect((await readSetting(at('laid.yaml'))).topology.machines.at(-1)?.window).toBeUndefined()
})

const dropIn = (name: string, start: string): string =>
  `{ name: ${name}, contents: "[Service]\\nEnvironment=REBOOT_WINDOW_START=${start} REBOOT_WINDOW_LENGTH=1h" }`

test.each([
  [
    `variant: flatcar
systemd: { units: [{ name: locksmithd.service, dropins: [${dropIn('90.conf', '04:00')}, ${dropIn('10.conf', '14:00')}] }] }
storage: { links: [{ path: /etc/localtime, target: ../usr/share/zoneinfo/Asia/Tokyo }] }`,
    { window: { start: '04:00' }, timeZone: 'Asia/Tokyo' },
  ],
  [
    'variant: flatcar\nstorage: { links: [{ path: /etc/systemd/system/locksmithd.service, target: /dev/null }] }',
    { strategy: 'off' },
  ],
  [
    'variant: fcos\nx: &off { mask: true }\nsystemd: { units: [{ name: zincati.service, <<: *off }] }',
    { strategy: 'off' },
  ],
  [
    '#cloud-config\nx: &g beta\ny: &s { reboot-strategy: etcd-lock, group: *g }\ncoreos: { update: *s }',
    { strategy: 'etcd-lock', channel: 'beta' },
  ],
])('a machine is as it is provisioned: %j', async (text, machine) =>
  expect(await machineOf('node.yaml', [text])).toMatchObject(machine),
)

test('of two files that set the same the later one counts', async () => {
  const texts = ['GROUP=stable\nREBOOT_STRATEGY=etcd-lock\n', 'GROUP=beta\nREBOOT_STRATEGY=reboot\n']
  expect(await machineOf('update.conf', texts)).toMatchObject({ channel: 'beta', strategy: 'reboot' })
})

test.each([
  [
    'Butane',
    `variant: flatcar
storage:
  files:
    - path: /etc/flatcar/update.conf
      contents: { inline: "GROUP=beta\\nREBOOT_STRATEGY=etcd-lock" }
systemd:
  units:
    - name: locksmithd.service
      dropins:
        - name: window.conf
          contents: "[Service]\\nEnvironment=REBOOT_WINDOW_START=04:00 REBOOT_WINDOW_LENGTH=1h"`,
  ],
  [
    'cloud-config',
    '#cloud-config\ncoreos: { update: { group: beta, reboot-strategy: etcd-lock }, locksmith: { window-start: 04:00, window_length: 1h } }',
  ],
  [
    'a Container Linux Config',
    'update:\n  group: beta\nlocksmith:\n  reboot_strategy: etcd-lock\n  window_start: "04:00"\n  window_length: 1h\n  group:',
  ],
])('%s is no compose file, and tells of a machine', async (_, text) =>
  expect(await machineOf('node.yaml', [text])).toMatchObject({
    channel: 'beta',
    strategy: 'etcd-lock',
    window: { start: '04:00', length: '1h' },
  }),
)

test.each(['REBOOT_WINDOW_START=04:00\n', 'REBOOT_WINDOW_START=Mon-Fri 04:00\nREBOOT_WINDOW_LENGTH=1h\n'])(
  'a machine that would never reboot makes no sound cluster: %j',
  async (text) => await expect(machineOf('update.conf', [text])).rejects.toThrow(/never reboots.*check-config/),
)

test('YAML as editors save it, and what is wrong with it by its line', async () => {
  const text = readFileSync(at('a.yaml'), 'utf8')
  writeFileSync(at('d.YML'), `\uFEFF${text.replaceAll('\n', '\r\n')}`)
  expect(await readSetting(at('d.YML'))).toEqual(await readSetting(at('a.yaml')))
  writeFileSync(at('e.yaml'), 'seatrial: cluster\n  version: 1\n')
  await expect(readSetting(at('e.yaml'))).rejects.toThrow(/e\.yaml: line \d/)
  writeFileSync(at('f.yaml'), '')
  await expect(readSetting(at('f.yaml'))).rejects.toThrow('f.yaml: has no field "seatrial"')
})

const compose = 'services:\n  web: { image: i, ports: ["80", "53/udp"] }\n  db-1: { image: i, ports: ["5432:5432"] }\n'

test('for a compose file it writes commands that ask its ports, and know who does not serve one', async () => {
  writeFileSync(at('compose.yaml'), compose)
  await init(at('compose.yaml'), '--out', at('workload'))
  await using serving = createServer().listen(0, '127.0.0.1')
  await using closing = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  await Promise.all([once(serving, 'listening'), once(closing, 'listening')])
  const addressOf = (server: Server) => `127.0.0.1:${(server.address() as AddressInfo).port}`
  const run = async (file: string, args: readonly string[], db: Server) => {
    const ports = { SEATRIAL_WEB_80: addressOf(serving), SEATRIAL_DB_1_5432: addressOf(db) }
    const env = { ...process.env, NODE_OPTIONS: '', ...ports }
    return (await promisify(execFile)(file, args, { env })).stdout
  }
  for (const name of ['parallel_driver_ask', 'eventually_serves']) {
    expect(await run(join(at('workload'), name), [], serving)).toBe('')
  }
  const helper = pathToFileURL(join(at('workload'), 'helper_ports.mjs')).href
  const asks = `import(${JSON.stringify(helper)}).then(async ({ isServed, ports }) =>
    console.log(ports.join(), await Promise.all([...ports, 'SEATRIAL_GONE_80'].map(isServed))))`
  expect(await run(process.execPath, ['-e', asks], closing)).toBe(
    'SEATRIAL_WEB_80,SEATRIAL_DB_1_5432 [ true, false, false ]\n',
  )
})

test('it asks those who will run, by the names that they have in a trial', async () => {
  const services = [
    'web: { image: i, ports: [80], deploy: { replicas: 2 }, depends_on: { seed: { condition: service_completed_successfully } } }',
    'spare: { image: i, ports: [80], scale: 0 }',
    'seed: { image: i, ports: [80] }',
  ]
  writeFileSync(at('copies.yaml'), `services: { ${services.join(', ')} }`)
  await init(at('copies.yaml'), '--out', at('copies'))
  expect(readFileSync(at('copies/helper_ports.mjs'), 'utf8')).toContain("['SEATRIAL_WEB_1_80', 'SEATRIAL_WEB_2_80']")
})

test('a compose file that nobody could ask, or beside what is about machines, is refused', async () => {
  writeFileSync(at('mute.yaml'), 'services:\n  web: { image: i }\n')
  await expect(init(at('mute.yaml'), '--out', at('none'))).rejects.toThrow('no service has published TCP ports')
  await expect(init(at('compose.yaml'), '--out', at('mute.yaml/x'))).rejects.toThrow('cannot be written')
  await expect(init(at('mute.yaml'), '--workers', '3')).rejects.toThrow('--workers is about machines')
  await expect(init(at('mute.yaml'), '--out', folder)).rejects.toThrow('--force writes into it')
})
