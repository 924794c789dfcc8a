// What a config or a file has for other units than that of locksmithd: fleet's, etcd's, anybody's.

import { join } from 'node:path'
import { describe, expect, jest, test } from '@jest/globals'
import { checkConfigCommand, type CheckConfigOptions } from '../commands/check-config.ts'
import { initCommand } from '../commands/init.ts'
import { folderForTests, heardOn } from '../files-fixture.ts'
import { readSetting } from '../files.ts'

const { folder, saved } = folderForTests('other-units')

const checked = (name: string, text: string, more: Partial<CheckConfigOptions> = {}) =>
  heardOn(process.stdout, () => checkConfigCommand([saved(name, text)], { format: 'terminal', ...more }))

async function initial(name: string, text: string) {
  const out = join(folder, 'cluster.yaml')
  using _stdout = jest.spyOn(process.stdout, 'write').mockReturnValue(true)
  const { says } = await heardOn(process.stderr, () => initCommand([saved(name, text)], { out, force: true }))
  const { machines } = (await readSetting(out)).topology
  return { says, member: machines[0], worker: machines.at(-1) }
}

const saying = (exit: number, says: RegExp) => ({ exit, says: expect.stringMatching(says) })
const setting = (variable: string): string => `[Service]\nEnvironment="${variable}"\n`
const cloud = (...rows: readonly string[]): string => `#cloud-config\ncoreos:\n  ${rows.join('\n  ')}\n`
const dropIn = (name: string, content: string): string =>
  `units: ${JSON.stringify([{ name, 'drop-ins': [{ name: '10.conf', content }] }])}`
const butane = (path: string, contents: object): string =>
  `variant: flatcar\nstorage: ${JSON.stringify({ files: [{ path, contents }] })}\n`

const LOCK = setting('REBOOT_STRATEGY=etcd-lock')
const OF_ENGINE = '/etc/systemd/system/update-engine.service.d/10.conf'

describe('a file of another unit', () => {
  test.each([
    ['update-engine.service.d/10.conf', LOCK],
    ['locksmith.service.d/10.conf', LOCK],
    ['update-engine.service', LOCK],
    ['node.yaml', cloud(dropIn('update-engine.service', LOCK))],
    ['node.bu', butane(OF_ENGINE, { inline: LOCK })],
  ])('tells locksmithd nothing: %s', async (name, text) =>
    expect(await checked(name, text)).toEqual(
      saying(1, /without a lock.*✘ .*sets REBOOT_STRATEGY for \S+\.service.*→ write REBOOT_STRATEGY=etcd-lock/s),
    ),
  )

  test.each(['web.service', 'web@.service.d/10.conf', 'backup.timer', 'zincati.service.d/10.conf'])(
    'is refused where it has nothing for these daemons: %s',
    async (name) => {
      await expect(checked(name, setting('GROUP=web'))).rejects.toThrow(/is of the unit \S+, .*verify-unit/)
      await expect(initial(name, setting('GROUP=web'))).rejects.toThrow('is of the unit')
    },
  )

  test('is none where its path names locksmithd or no unit, or where it is said to be of locksmithd', async () => {
    const locked = saying(0, /with the lock/)
    for (const name of ['locksmithd.service.d/10.conf', 'node1-locksmithd.service', '10.conf']) {
      expect(await checked(name, LOCK)).toEqual(locked)
    }
    expect(await checked('web.service', LOCK, { as: 'locksmithd.service' })).toEqual(locked)
  })

  test('may come from elsewhere', async () => {
    const masked = 'systemd: { units: [{ name: locksmithd.service, mask: true }] }'
    expect((await checked('node.bu', butane(OF_ENGINE, { local: 'a.conf' }) + masked)).exit).toBe(0)
  })
})

describe('what fleetd is told', () => {
  test.each([
    ['node.yaml', cloud('fleet:', '  metadata: "role:web"'), /✘ line 4 has "role:web" in metadata/],
    ['node.yaml', cloud('fleet:', '  agent-ttl: 30'), /does not start.*✘ line 4 has agent_ttl=30/s],
    ['node.yaml', cloud('fleet: { metdata: a=b }'), /did you mean "metadata"/],
    ['node.yaml', cloud('fleet: { metadata: { a: b } }'), /✘ line 3 .*metadata.* no text/],
    ['node.yaml', cloud('fleet: { enable-grpc: true }'), /✘ line 3 .*cloud-config has no field/],
    ['node.yaml', cloud(dropIn('fleet.service', setting('FLEET_AGENT_TTL=30'))), /✘ .*has agent_ttl=30/],
    ['fleet.service.d/10.conf', setting('FLEET_METADATA=role:web'), /✘ line 2 has "role:web" in metadata/],
  ])('is checked as a fleet.conf is: %s, %j', async (name, text, says) =>
    expect(await checked(name, text)).toEqual(saying(1, says)),
  )

  test('may be sound, and is not taken for all that it is told', async () => {
    const fields = ['public-ip: $public_ipv4', 'disable-engine: yes', `etcd-servers: '["http://a:2379"]'`]
    const { exit, says } = await checked('node.yaml', cloud('fleet:', ...fields.map((field) => `  ${field}`)))
    expect({ exit, says }).toEqual(saying(0, /disable_engine +true.*etcd_servers +http:\/\/a:2379/s))
    expect(says).not.toContain('without metadata')
  })

  test('is said to be left out of a cluster, and so is the name of the reboot group', async () => {
    const { says } = await initial('node.yaml', cloud('locksmith: { group: db }', 'fleet: { metadata: role=web }'))
    expect(says).toMatch(/^left out coreos\.fleet.*units: /m)
    expect(says).toMatch(/^left out the reboot group "db"/m)
  })
})

describe('a config that starts etcd', () => {
  const [update, starts] = ['update: { reboot-strategy: reboot }', 'units: [{ name: etcd2.service, command: start }]']

  test.each([
    cloud(update, starts),
    'etcd: { name: a }\nlocksmith: { reboot_strategy: reboot }',
    `${butane('/etc/flatcar/update.conf', { inline: 'GROUP=stable' })}systemd: { units: [{ name: etcd-member.service, enabled: true }] }`,
  ])('is that of the members too: %j', async (text) =>
    expect(await initial('node.yaml', text)).toMatchObject({
      member: { roles: ['etcd'], strategy: 'reboot' },
      worker: { strategy: 'reboot' },
      says: expect.stringMatching(/starts etcd/),
    }),
  )

  test('gives them its channel and its window', async () => {
    const text = cloud('update: { group: beta }', 'locksmith: { window-start: Thu 04:00, window-length: 1h }', starts)
    expect((await initial('node.yaml', text)).member).toMatchObject({ channel: 'beta', window: { start: 'Thu 04:00' } })
  })

  test.each([
    cloud(update),
    cloud(update, starts, 'etcd2: { proxy: on }'),
    cloud(update, 'units: [{ name: etcd2.service, command: start, mask: true }]'),
    cloud(update, dropIn('etcd2.service', setting('ETCD_PROXY=on')).replace('[{', '[{"command":"start",')),
  ])('is not %j', async (text) => expect((await initial('node.yaml', text)).member?.strategy).toBe('etcd-lock'))
})
