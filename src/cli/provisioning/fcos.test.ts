// Configs for Fedora CoreOS of which a machine gets something else than it seems.

import { describe, expect, test } from '@jest/globals'
import { checkConfigCommand } from '../commands/check-config.ts'
import { configuredBy } from '../commands/init-config.ts'
import { folderForTests, heardOn } from '../files-fixture.ts'

const { saved } = folderForTests('fcos')

const checked = (text: string) =>
  heardOn(process.stdout, () => checkConfigCommand([saved('node.bu', text)], { format: 'terminal' }))
const initial = (text: string) => heardOn(process.stderr, () => configuredBy([saved('node.bu', text)], false))
const saying = (exit: number, says: RegExp) => ({ exit, says: expect.stringMatching(says) })

const CONFIG_D = '/etc/zincati/config.d'
const file = (path: string, inline: string) => ({ path, contents: { inline } })
const AT_ONCE = file(`${CONFIG_D}/55.toml`, 'updates.strategy = "immediate"')
const OFF = file(`${CONFIG_D}/90.toml`, 'updates.enabled = false')
const butane = (files: readonly object[], more: object = {}, units: readonly object[] = []): string =>
  `variant: fcos\nstorage: ${JSON.stringify({ files: [AT_ONCE, ...files], ...more })}\nsystemd: ${JSON.stringify({ units })}\n`

describe('a file that does not arrive', () => {
  test.each([
    [{ path: OFF.path, content: OFF.contents }, /✘ .*"content".*→ write contents/s],
    [{ path: OFF.path, contents: { inlin: 'a' } }, /✘ .*"inlin".*→ write inline/s],
    [{ path: OFF.path, contents: 'a' }, /✘ .*→ write contents: \{ inline: /s],
    [{ ...OFF, path: '/etc/zincatti/config.d/90.toml' }, /✘ .*→ name it \/etc\/zincati\/config\.d\/90\.toml/s],
    [{ ...OFF, path: '/ect/zincati/config.d/90.toml' }, /✘ .*→ name it \/etc\/zincati\/config\.d\/90\.toml/s],
  ])('is told: %j', async (entry, says) => expect(await checked(butane([entry]))).toEqual(saying(1, says)))

  test('so is an update.conf', async () =>
    expect(await checked(`variant: flatcar\nstorage: { files: [{ path: /etc/flatcar/updates.conf }] }`)).toEqual(
      saying(1, /→ name it \/etc\/flatcar\/update\.conf/),
    ))

  test("other programs' files are their own business", async () => {
    const others = [{ path: '/etc/a.toml', content: 'a' }, file('/etc/containerd/config.toml', '')]
    const text = butane(others, { trees: [{ local: 'a', path: '/etc/zincati-notes' }] })
    expect(await initial(text)).toMatchObject({ says: '' })
  })
})

describe('a tree', () => {
  test.each(['/etc/zincati', `${CONFIG_D}/`, '/etc/flatcar'])('into %s is refused', (path) =>
    expect(checked(butane([], { trees: [{ local: 'ours', path }] }))).rejects.toThrow('comes from ours'),
  )

  test.each([{}, { path: '/etc' }])('above it is said to be left out: %j', async (tree) =>
    expect((await initial(butane([], { trees: [{ local: 'ours', ...tree }] }))).says).toMatch(/^left out .*trees/),
  )
})

describe('zincati is not root', () => {
  const withMode = (mode: string, more: object = {}): string =>
    butane([{ ...OFF, mode: 'MODE', ...more }]).replace('"MODE"', mode)
  const zincati = { name: 'zincati' }

  test.each([
    withMode('0600'),
    withMode('0o640'),
    withMode('384'),
    withMode('0660', { user: { id: 0 }, group: { name: 'wheel' } }),
    withMode('0600', { group: zincati }),
    `x: &private { mode: 0700 }\n${withMode('0').replace('"mode":0', '<<: *private')}`,
  ])('and cannot read %j', async (text) => {
    expect(await checked(text)).toEqual(saying(1, /does not start.*→ write mode: 0644/s))
    await expect(initial(text)).rejects.toThrow('does not start')
  })

  test.each([
    withMode('0644'),
    withMode('0664'),
    withMode('420'),
    withMode('0600', { user: zincati }),
    withMode('0640', { group: zincati }),
    withMode('0600', { user: { id: 981 } }),
  ])('and can read %j', async (text) => expect(await checked(text)).toEqual(saying(0, /switched off/)))

  test('and finds nothing in a folder that is closed', async () =>
    expect(await checked(butane([OFF], { directories: [{ path: '/etc/zincati', mode: 0o700 }] }))).toEqual(
      saying(1, /as they come.*→ write mode: 0755/s),
    ))
})

describe('/etc/localtime', () => {
  const linked = (target: string) => initial(butane([], { links: [{ path: '/etc/localtime', target }] }))

  test.each([
    ['../usr/share/zoneinfo/Europe/Berlim', /leads nowhere.*write Europe\/Berlin$/],
    ['/usr/share/zoneinfo/Nowhere', /leads nowhere.*Nowhere/],
    ['/usr/share/zonenfo/Europe/Berlin', /leads nowhere.*write \/usr\/share\/zoneinfo\/Europe\/Berlin$/],
    ['usr/share/zoneinfo/UTC', /leads nowhere.*write \/usr\/share\/zoneinfo\/UTC$/],
  ])('to %s is refused', (target, says) => expect(linked(target)).rejects.toThrow(says))

  test.each(['/usr/share/zoneinfo/posix/Europe/Berlin', '/var/lib/zone'])('to %s is not', (target) =>
    expect(linked(target)).resolves.toBeDefined(),
  )
})

describe('a member of etcd', () => {
  const IMAGE = '[Container]\nImage=quay.io/coreos/etcd:v3.5.9\n'
  const WANTED = '[Install]\nWantedBy=multi-user.target\n'
  const quadlet = (text: string, name = 'store') => file(`/etc/containers/systemd/${name}.container`, text)
  const unit = (runs: string) => ({ name: 'a.service', enabled: true, contents: `[Service]\nExecStart=${runs}\n` })

  test.each([
    butane([quadlet(IMAGE + WANTED)]),
    butane([quadlet(`[Container]\nImage=a\nEnvironment=ETCD_INITIAL_CLUSTER=a\n${WANTED}`)]),
    butane([{ ...quadlet(''), contents: { source: `data:,${encodeURIComponent(IMAGE + WANTED)}` } }]),
    butane([{ ...quadlet('', 'etcd'), contents: { local: 'etcd.container' } }]),
    butane([quadlet(IMAGE)], {}, [{ name: 'a.service', enabled: true, contents: '[Unit]\nWants=store.service' }]),
    butane([], {}, [unit('/bin/podman run \\\n quay.io/coreos/etcd:v3.5.9')]),
    butane([], {}, [unit('/usr/local/bin/etcd')]),
  ])('is started by %j', async (text) => expect((await initial(text)).exit.membersAlike).toBe(true))

  test.each([
    butane([quadlet(IMAGE)]),
    butane([quadlet(IMAGE + WANTED)], {}, [{ name: 'store.service', mask: true }]),
    butane([quadlet(`${IMAGE}Exec=etcd grpc-proxy start\n${WANTED}`, 'etcd')]),
    butane([quadlet(`${IMAGE}Exec=etcdctl snapshot save a\n${WANTED}`)]),
    butane([quadlet(`[Container]\nImage=a\nVolume=/var/lib/etcd:/a\n${WANTED}`)]),
    butane([], {}, [unit('/bin/mkdir /var/lib/etcd')]),
  ])('is not by %j', async (text) => expect((await initial(text)).exit.membersAlike).toBeUndefined())
})

test('init says that a fixed id is left out', async () => {
  const text = `identity.node_uuid = "${'a'.repeat(32)}"
updates = { strategy = "fleet_lock", fleet_lock.base_url = "http://a/" }`
  expect((await initial(butane([file(OFF.path, text)]))).says).toMatch(/^left out .*node_uuid.*share one slot/)
})
