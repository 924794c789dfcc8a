import { stripVTControlCharacters } from 'node:util'
import { afterEach, describe, expect, jest, test } from '@jest/globals'
import { checkConfigCommand } from '../commands/check-config.ts'
import { configuredBy } from '../commands/init-config.ts'
import { folderForTests } from '../files-fixture.ts'

const files = folderForTests('provisioning')
afterEach(() => void jest.restoreAllMocks())

const saved = (text: string, name = 'node.yaml'): string => files.saved(name, text)

function heardOn(stream: NodeJS.WriteStream): () => string {
  const write = jest.spyOn(stream, 'write').mockClear().mockReturnValue(true)
  return () => stripVTControlCharacters(write.mock.calls.map(([text]) => String(text)).join(''))
}

async function checked(text: string, name?: string) {
  const heard = heardOn(process.stdout)
  const exit = await checkConfigCommand([saved(text, name)], { format: 'terminal' })
  return { exit, says: heard() }
}

function initial(text: string) {
  const heard = heardOn(process.stderr)
  return { ...configuredBy([saved(text)], false), warns: heard() }
}

const saying = (exit: number, says: RegExp) => ({ exit, says: expect.stringMatching(says) })
const file = (path: string, inline: string) => ({ path, contents: { inline } })
const butane = (variant: string, storage: object, units: readonly object[] = []): string =>
  `variant: ${variant}\nstorage: ${JSON.stringify(storage)}\nsystemd: ${JSON.stringify({ units })}\n`
const cloud = (units: readonly object[], update: object = {}): string =>
  `#cloud-config\ncoreos:\n  update: ${JSON.stringify(update)}\n  units: ${JSON.stringify(units)}\n`

const [CONF, OLD_CONF, CONFIG_D] = ['/etc/flatcar/update.conf', '/etc/coreos/update.conf', '/etc/zincati/config.d']
const [LOCKSMITHD, ENGINE, ZINCATI] = ['locksmithd.service', 'update-engine.service', 'zincati.service']
const OFF = '[updates]\nenabled = false\n'

describe('the time zone of a window', () => {
  const periodic = (zone: string) =>
    file(
      `${CONFIG_D}/55.toml`,
      `updates.strategy = "periodic"\nupdates.periodic.time_zone = "${zone}"
updates.periodic.window = [{ days = ["Sat"], start_time = "23:30", length_minutes = 60 }]`,
    )
  const linked = (zone: string, link: string): string =>
    butane('fcos', {
      files: [periodic(zone)],
      links: [{ path: '/etc/localtime', target: `../usr/share/zoneinfo/${link}` }],
    })

  test("zincati's localtime is where the link leads, and no other zone is", async () => {
    expect(initial(linked('localtime', 'Europe/Berlin'))).toMatchObject({ timeZone: 'Europe/Berlin', warns: '' })
    expect(await checked(linked('localtime', 'Europe/Berlin'))).toEqual(saying(0, /60 min \(Europe\/Berlin\)/))
    expect(initial(linked('UTC', 'Europe/Berlin')).timeZone).toBe('UTC')
  })

  test.each([
    butane('fcos', { files: [periodic('localtime')] }),
    butane('flatcar', { files: [file(CONF, 'REBOOT_WINDOW_START=04:00\nREBOOT_WINDOW_LENGTH=1h')] }),
  ])('without a link init says what it takes: %j', (text) =>
    expect(initial(text).warns).toMatch(/^mind .*\/etc\/localtime.*UTC/),
  )

  test('a link in other letters leads nowhere', () =>
    expect(() => initial(linked('localtime', 'europe/berlin'))).toThrow(/line 2: .*write Europe\/Berlin$/))
})

describe('a daemon that is switched off', () => {
  const stops = [ENGINE, LOCKSMITHD].map((name) => ({ name, command: 'stop' }))

  test('cloud-config stops it at each boot', async () => {
    expect(initial(cloud(stops))).toMatchObject({ channel: false, strategy: 'off' })
    expect(await checked(cloud(stops))).toEqual(saying(0, /updates +none.*only when somebody.*○.*at each boot/s))
  })

  test.each([
    [{ 'reboot-strategy': 'etcd-lock' }, { channel: false, strategy: 'etcd-lock' }, /✘ locksmithd.*line 4 .*again/],
    [{ group: 'beta' }, { channel: 'beta', strategy: 'off' }, /✘ update-engine.*line 4 .*again/],
    [{ reboot_strategy: 'off' }, { channel: false, strategy: 'off' }, /✔/],
  ])('and then does what %j asks for', async (update, machine, says) => {
    expect(initial(cloud(stops, update))).toMatchObject(machine)
    expect((await checked(cloud(stops, update))).says).toMatch(says)
  })

  test('of its commands the last counts', () =>
    expect(initial(cloud([...stops, { name: ENGINE, command: 'start' }])).channel).toBe('stable'))

  test('its mask does not stop what runs', async () => {
    expect(await checked(cloud([{ name: ENGINE, mask: true }]))).toEqual(saying(0, /○.*first boot/))
    expect((await checked(cloud([{ name: ENGINE, mask: true, command: 'stop' }]))).says).not.toContain('○')
  })

  test('what is no cloud-config stops nothing', () =>
    expect(() => initial(cloud(stops).replace('#', '# '))).toThrow('coreos.units has no effect unless'))

  test.each([{ enabled: false }, { mask: true }])('zincati with %j does not run, whatever its files say', (how) => {
    const files = [file(`${CONFIG_D}/zz.toml`, '[updates]\nenabled = true')]
    expect(initial(butane('fcos', { files }, [{ name: ZINCATI, ...how }]))).toMatchObject({ channel: false })
  })

  test.each([
    butane('flatcar', {}, [{ name: LOCKSMITHD, enabled: false }]),
    butane('flatcar', {}, [{ name: ENGINE, enabled: false }]),
    butane('fcos', {}, [{ name: ZINCATI, enable: false }]),
    cloud([{ name: LOCKSMITHD, enable: false }]),
  ])('it runs in spite of %j', async (text) =>
    expect(await checked(text)).toEqual(saying(1, /reboots +by itself.*✘ line \d .*all the same.*mask: true/s)),
  )

  test('beside a mask that is no mistake', async () =>
    expect((await checked(butane('flatcar', {}, [{ name: LOCKSMITHD, enabled: false, mask: true }]))).exit).toBe(0))
})

test("CoreOS's path leads to Flatcar's update.conf", async () => {
  const text = butane('flatcar', { files: [file(OLD_CONF, 'REBOOT_STRATEGY=off')] })
  expect(await checked(text)).toEqual(saying(0, /only when somebody/))
  expect(initial(text)).toMatchObject({ strategy: 'off', warns: '' })
})

describe('a file that nothing reads', () => {
  const written = (path: string): string => `  - { path: ${path}, content: REBOOT_STRATEGY=off }\n`

  test.each([
    [butane('fcos', { files: [file(CONF, 'REBOOT_STRATEGY=off')] }), /is staged.*no effect on Fedora CoreOS/s],
    [butane('fcos', {}, [{ name: LOCKSMITHD, mask: true }]), /is staged.*no effect on Fedora CoreOS/s],
    [butane('flatcar', { files: [file(`${CONFIG_D}/90.toml`, OFF)] }), /without a lock.*no effect on Flatcar/s],
    [butane('fcos', { files: [file(`${CONFIG_D}/90.conf`, OFF)] }), /is staged.*config\.d\/90\.toml\n/s],
    [butane('fcos', { files: [file(`${CONFIG_D}/.90.toml`, OFF)] }), /is staged.*config\.d\/90\.toml\n/s],
    [butane('fcos', { files: [file(`${CONFIG_D}/ours/90.toml`, OFF)] }), /is staged.*config\.d\/90\.toml\n/s],
    [butane('fcos', { files: [file('/etc/zincati/90.toml', OFF)] }), /is staged.*config\.d\/90\.toml\n/s],
    [`#cloud-config\nwrite_files:\n${written(`/etc/systemd/system/${LOCKSMITHD}.d/10`)}`, /\.d\/10\.conf\n/],
    [`${cloud([], { group: 'beta' })}write_files:\n${written(OLD_CONF)}`, /without a lock.*line 6 is lost/s],
    [`#cloud-config\nwrite_files:\n${written(CONF)}  - { path: ${CONF}, content: GROUP=beta }`, /line 3 is lost/],
  ])('is told, and does not count: %j', async (text, says) => {
    expect(await checked(text)).toEqual(saying(1, says))
    expect(initial(text)).toMatchObject({ strategy: 'reboot', warns: expect.stringMatching(/^mind /) })
  })

  test('also where it is given by itself', async () =>
    expect(await checked(OFF, 'etc/zincati/config.d/90.conf')).toEqual(saying(1, /is staged.*90\.toml\n/s)))
})

describe('what stands twice', () => {
  const conf = file(CONF, 'GROUP=beta')

  test.each([
    butane('flatcar', { files: [conf, conf] }),
    butane('flatcar', { files: [conf, file(OLD_CONF, '')] }),
    butane('flatcar', { files: [conf, file('/a', '')], links: [{ path: '/a', target: '/b' }] }),
    butane('flatcar', { files: [conf], directories: [{ path: CONF }] }),
    butane('flatcar', { files: [conf] }, [{ name: 'a.service' }, { name: 'a.service' }]),
    butane('flatcar', { files: [conf] }, [{ name: 'a.service', dropins: [{ name: '1.conf' }, { name: '1.conf' }] }]),
    JSON.stringify({ ignition: { version: '3.3.0' }, storage: { files: [conf, conf] } }),
  ])('is refused, as by Ignition: %j', async (text) => await expect(checked(text)).rejects.toThrow(/line \d: .* twice/))

  test('was a way to append before version 3', async () => {
    const ofIgnition = (text: string) => ({ path: CONF, contents: { source: `data:,${encodeURIComponent(text)}` } })
    const files = [ofIgnition(conf.contents.inline), { ...ofIgnition('REBOOT_STRATEGY=off'), append: true }]
    const text = JSON.stringify({ ignition: { version: '2.3.0' }, storage: { files } })
    expect(await checked(text)).toEqual(saying(0, /from beta.*only when somebody/s))
  })
})

describe('the first line of a cloud-config', () => {
  const fields = 'coreos:\n  update: { group: beta }\n'
  const files = `write_files: [{ path: ${CONF}, content: GROUP=beta }]\n`

  test.each([
    `---\n#cloud-config\n${fields}`,
    `\n#cloud-config\n${fields}`,
    `# ours\n#cloud-config\n${files}`,
    `#cloud-config for workers\n${fields}`,
    `# cloud-config\n${files}`,
    files,
  ])('is all that a machine goes by: %j', async (text) => {
    await expect(checked(text)).rejects.toThrow('has no effect unless the first line is #cloud-config')
    expect(initial(text)).toMatchObject({ channel: 'beta', warns: expect.stringMatching(/^mind .*first line/) })
  })

  test('has no byte-order mark', () =>
    expect(checked(`\uFEFF#cloud-config\n${fields}`)).rejects.toThrow(/first line.*byte-order mark/))

  test.each([`#cloud-config \r\n${fields}`, '# once a\n#cloud-config\nupdate: { group: beta }\n'])(
    'is no matter in %j',
    async (text) => expect(await checked(text)).toEqual(saying(0, /from beta/)),
  )
})

describe('a section that is misspelt or misplaced', () => {
  const beside = (more: string): string => `#cloud-config\ncoreos:\n  update: { group: beta }\n${more}\n`

  test.each([
    [beside('  updates:\n    reboot-strategy: off'), /line 4: coreos\.updates has no effect.*"coreos\.update"/],
    [beside('  locksmithd: { window-start: 04:00 }'), /line 4: coreos\.locksmithd .*"coreos\.locksmith"/],
    [beside('locksmith:\n  window-start: 04:00'), /line 4: locksmith .*"coreos\.locksmith"/],
    [beside('  fleet:\n    locksmith: { group: a }'), /line 5: coreos\.fleet\.locksmith .*"coreos\.locksmith"/],
    [beside('  update-engine: { server: disabled }'), /line 4: .*"coreos\.update"/],
    [beside('  reboot-strategy: off'), /line 4: .*"coreos\.update\.reboot-strategy"/],
    [beside('flatcar:\n  update: { reboot-strategy: off }'), /line 5: flatcar\.update .*"coreos\.update"/],
    [beside(`units: [{ name: ${ENGINE}, mask: true }]`), /line 4: units .*"coreos\.units"/],
    [beside(`systemd: { units: [{ name: ${ENGINE}, mask: true }] }`), /line 4: systemd\.units .*"coreos\.units"/],
    [beside(`  write_files: [{ path: ${CONF} }]`), /line 4: coreos\.write_files .*"write_files"/],
    ['update: { group: beta }\nlocksmithd: { reboot_strategy: off }', /line 2: locksmithd .*"locksmith"/],
  ])('is refused: %j', (text, says) => expect(checked(text)).rejects.toThrow(says))

  test.each([
    '  etcd2: { name: a }\n  flannel: { etcd_cafile: /a }\n  fleet: { etcd_cafile: /a }\n  oem: { id: a }',
    'hostname: a\nusers: [{ name: a, groups: [b] }]\nupdates: { network: { when: [boot] } }\nwrite-files: []',
    'locksmith: &ours { group: a }',
  ])('is not seen in %j', async (more) => expect((await checked(beside(more))).exit).toBe(0))
})

describe('a switch that misses its daemon', () => {
  const withUnits = (...units: readonly object[]) => butane('flatcar', { files: [file(CONF, 'GROUP=beta')] }, units)
  const link = { path: '/etc/systemd/system/locksmith.service', target: '/dev/null' }

  test.each([
    [withUnits({ name: 'locksmith.service', mask: true }), LOCKSMITHD],
    [withUnits({ name: 'locksmithd', mask: true }), LOCKSMITHD],
    [withUnits({ name: 'update_engine.service', mask: true }), ENGINE],
    [withUnits({ name: 'locksmith.service', dropins: [{ name: '1.conf' }] }), LOCKSMITHD],
    [withUnits({ name: LOCKSMITHD, masked: true }), 'mask'],
    [butane('fcos', {}, [{ name: 'zincati', enabled: false }]), ZINCATI],
    [butane('flatcar', { links: [link] }), LOCKSMITHD],
    [cloud([{ name: 'update_engine', command: 'stop' }]), ENGINE],
    [cloud([{ name: LOCKSMITHD, dropins: [] }]), 'drop-ins'],
  ])('is told: %j', async (text, meant) =>
    expect(await checked(text)).toEqual(saying(1, new RegExp(`reboots +by itself.*✘ .*did you mean "${meant}"`, 's'))),
  )

  test.each([
    withUnits({ name: 'docker.service', masked: true }, { name: 'update-engine-stub.timer', mask: true }),
    withUnits({ name: 'locksmith.service', enabled: false, contents: '[Service]' }),
    withUnits({ name: 'locksmith.service', mask: true }, { name: LOCKSMITHD, mask: true }),
  ])('is not seen in %j', async (text) => expect((await checked(text)).exit).toBe(0))
})

test('init says so where only seatrial knows a strategy, and the real machine would never reboot', () => {
  const heard = heardOn(process.stderr)
  configuredBy([saved('REBOOT_STRATEGY=best-effort\n', 'update.conf')], false)
  expect(heard()).toMatch(/^mind .*best-effort, which locksmithd does not know/)
})
