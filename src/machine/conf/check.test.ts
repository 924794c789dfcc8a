import { describe, expect, test } from '@jest/globals'
import { checkConfig } from './check.ts'
import { isFault } from './checked.ts'
import { type ConfKind, confKind } from './kind.ts'

const check = (kind: ConfKind, ...texts: readonly string[]) => {
  const [checked] = checkConfig(texts.map((text, index) => ({ kind, name: `${index}`, text })))
  if (!checked) throw new Error('nothing was checked')
  return checked
}

/** The faults, each as its line and what it says, and the remedies. */
const faults = (kind: ConfKind, ...texts: readonly string[]) =>
  check(kind, ...texts)
    .remarks.filter(isFault)
    .map(({ line, says, remedy = '' }) => `${line} ${says} → ${remedy}`)

const one = (pattern: RegExp) => [expect.stringMatching(pattern)]

describe('update.conf', () => {
  test.each([
    'GROUP=stable\nREBOOT_STRATEGY=off\n',
    'GROUP="lts"\nREBOOT_STRATEGY="etcd-lock"',
    '# ours\n\n; and this\nREBOOT_STRATEGY=reboot\r\nLOCKSMITHD_REBOOT_WINDOW_START="Sun 04:00"\nLOCKSMITHD_REBOOT_WINDOW_LENGTH=1h\n',
    'REBOOT_WINDOW_START=04:00:00\nREBOOT_WINDOW_LENGTH=1h\n',
    "SERVER=disabled\nMACHINE_ALIAS='web one'\n",
    'SERVER=http://10.0.0.1:8000/v1/update/\nGROUP=5b810680-e36a-4879-b98a-4f989e80b899\n',
    'REBOOT_STRATEGY=etcd-lock\nLOCKSMITHD_GROUP=web\nLOCKSMITHD_ENDPOINT=http://a:2379,https://b:2379\n',
  ])('is as it is written: %j', (text) => expect(faults('update.conf', text)).toEqual([]))

  test.each([
    ['GROUP=beta\r\n', /^1 has a Windows line end.*GROUP: it gets no updates → save/],
    ['GROUP = beta', /^1 has a space before the =.*finds no GROUP.* → write GROUP=beta$/],
    [' GROUP=beta', /^1 begins with a space/],
    ['GROUP=beta ', /^1 has a space beside the value/],
    ['GROUP=“beta”', /^1 has typographic quotes.* → write GROUP=beta$/],
    ['\uFEFFGROUP=beta', /^1 begins with a byte-order mark.* → save/],
    ['export REBOOT_STRATEGY=off', /^1 begins with export.*reboots without the lock → write REBOOT_STRATEGY=off$/],
    ['REBOOT_STRATEGY=off # now', /^1 has a # in the value of REBOOT_STRATEGY/],
    ['REBOOT_STRATEGY="off\n', /^1 opens a quote that is not closed/],
    ['SERVER=http://a/v1/update/   <----', /^1 has more than a value.* → write SERVER=http:\/\/a\/v1\/update\/$/],
    ['GROUP=Beta', /^1 sets GROUP to "Beta", did you mean "beta"\?/],
    ['GROUP=', /^1 sets GROUP to nothing/],
    ['SERVER=', /^1 sets SERVER to nothing/],
    ['SERVER=off', /^1 sets SERVER to "off".* → write SERVER=disabled$/],
    ['SERVER=https://public.update.core-os.net/v1/update/', /^1 asks the update server of CoreOS/],
    ['REBOOT_STRATEGY=', /^1 sets REBOOT_STRATEGY to nothing, which is reboot/],
    ['REBOOT_STRATEGY=best-effort', /^1 .*not know since 0\.6: the machine never reboots/],
    ['REBOOT_STRATEGY=etcd_lock', /^1 .* → write REBOOT_STRATEGY=etcd-lock$/],
    ['REBOOT_STRATEGY=none', /^1 .* → write REBOOT_STRATEGY=off$/],
    ['reboot_strategy=off', /^1 .*nothing reads, did you mean "REBOOT_STRATEGY"/],
    ['CHANNEL=beta', /^1 .* → write GROUP=beta$/],
    ['REBOOT_WINDOW_TIMEZONE=Europe/Berlin', /^1 .*locksmithd does not read/],
    ['GROUP=beta\nGROUP=stable', /^1 sets GROUP to "beta", which line 2 overrules/],
    ['REBOOT_WINDOW_START=4:00', /^1 .*nothing sets REBOOT_WINDOW_LENGTH/],
    ['REBOOT_WINDOW_START=4:00pm\nREBOOT_WINDOW_LENGTH=1h', /^1 .*read as 4:00.* → write REBOOT_WINDOW_START=16:00$/],
    ['REBOOT_WINDOW_START=Sunday 4:00\nREBOOT_WINDOW_LENGTH=1h', /^1 .* → write REBOOT_WINDOW_START="Sun 04:00"$/],
    ['REBOOT_WINDOW_START=4:00\nREBOOT_WINDOW_LENGTH=60', /^2 .* → write REBOOT_WINDOW_LENGTH=60m$/],
    [
      'REBOOT_WINDOW_START=4:00\nREBOOT_WINDOW_LENGTH=0',
      /^2 .*is open for no time.* → write REBOOT_WINDOW_LENGTH=1h, or /,
    ],
    ['REBOOT_WINDOW_START=4:00\nREBOOT_WINDOW_LENGTH=0h0m', /^2 .*is open for no time/],
    ['REBOOT_WINDOW_START=4:00\nREBOOT_WINDOW_LENGTH=24h', /^2 .* → write REBOOT_WINDOW_LENGTH=23h59m$/],
    ['REBOOT_WINDOW_START=4:00\nREBOOT_WINDOW_LENGTH=2:30', /^2 .* → write REBOOT_WINDOW_LENGTH=2h30m$/],
    [
      'REBOOT_STRATEGY=etcd-lock\nLOCKSMITHD_ENDPOINT=a:2379',
      /^2 .*no URL.* → write LOCKSMITHD_ENDPOINT=http:\/\/a:2379$/,
    ],
    ['REBOOT_STRATEGY=etcd-lock\nLOCKSMITHD_ETCD_CAFILE=/a', /^2 .*needs all three/],
    ['[Service]', /^1 is not KEY=value: a section belongs in a unit file/],
  ])('%j is told', (text, says) => expect(faults('update.conf', text)).toEqual(one(says)))

  test.each([
    ['GROUP=stable REBOOT_STRATEGY=off', /^1 has REBOOT_STRATEGY in the value of GROUP.* → .*a line of its own/],
    ['GROUP="beta" SERVER="disabled"', /^1 has SERVER in the value of GROUP/],
    ['LOCKSMITHD_GROUP=web REBOOT_STRATEGY=off', /^1 has REBOOT_STRATEGY in the value of LOCKSMITHD_GROUP/],
    ['GROUP=our beta', /^1 sets GROUP to "our beta", which is no name of a channel/],
    ['GROUP==beta', /^1 sets GROUP to "=beta".* → write GROUP=beta$/],
    ['GROUP=${channel}', /^1 .*no name of a channel/],
  ])('%j is no value', (text, says) => expect(faults('update.conf', text)).toEqual(one(says)))

  test.each(['canary', 'lts-2024', 'prod/eu'])('a server may have the channel %s', (name) =>
    expect(check('update.conf', `GROUP=${name}`)).toMatchObject({
      remarks: [],
      outcome: [{ says: expect.stringContaining(`from ${name} `) }, {}],
    }),
  )

  const remedies = (text: string) =>
    check('update.conf', text)
      .remarks.filter(isFault)
      .map(({ remedy }) => remedy)
  const window = (start: string, length: string) => `REBOOT_WINDOW_START="${start}"\nREBOOT_WINDOW_LENGTH="${length}"`

  test.each([
    ['Sunday 23:00', '"Sun 23:00"'],
    ['23:15 on tues', '"Tue 23:15"'],
    ['Thu 4:00pm', '"Thu 16:00"'],
    ['12:30am', '00:30'],
    ['Sat 11 PM', '"Sat 23:00"'],
    ['2.30', '02:30'],
    ['0230', '02:30'],
    ['02:00 CET', "02:00, which is in the machine's own time zone: link /etc/localtime to that of CET"],
    ['Sat,Sun 02:00', '02:00 for each day, or "Sat 02:00" for one day of the week'],
    ['Fri 25:00', '"Fri HH:MM", from 00:00 to 23:59'],
  ])('the remedy for the start %j keeps what was meant', (start, meant) =>
    expect(remedies(window(start, '1h'))).toEqual([`write REBOOT_WINDOW_START=${meant}`]),
  )

  test.each([
    ['4:00', '1d', '23h59m'],
    ['Sat 4:00', '1d', '24h'],
    ['Sat 4:00', '2 days', '48h'],
    ['Sat 4:00', '36 hours', '36h'],
    ['Sat 4:00', '1w', '167h59m'],
    ['4:00', '2h30', '2h30m'],
    ['4:00', '1 hour, 15 mins', '1h15m'],
    ['4:00', 'PT3H', '3h'],
    ['4:00', '7200', '7200s'],
    ['4:00', '-2h', '2h'],
  ])('the remedy for a window from %s of %j is %s', (start, length, meant) => {
    expect(remedies(window(start, length))).toEqual([`write REBOOT_WINDOW_LENGTH=${meant}`])
    expect(remedies(window(start, meant))).toEqual([])
  })

  test('a day that is written out is blamed, and neither its time nor the length', () =>
    expect(faults('update.conf', window('Sunday 23:00', '30h'))).toEqual(one(/^1 has no usable start.*day of week/)))

  test.each([
    ['10.0.0.1:2379, 10.0.0.2:2379', 'http://10.0.0.1:2379,http://10.0.0.2:2379'],
    ['https://a:2379,b:2379', 'https://a:2379,https://b:2379'],
    ['["http://a:2379", "http://b:2379"]', 'http://a:2379,http://b:2379'],
    ['[::1]:2379 tcp://b:2379', '"http://[::1]:2379,http://b:2379"'],
  ])('the remedy for the endpoints %s keeps them all', (written, meant) =>
    expect(remedies(`REBOOT_STRATEGY=etcd-lock\nLOCKSMITHD_ENDPOINT=${written}`)).toContain(
      `write LOCKSMITHD_ENDPOINT=${meant}`,
    ),
  )

  test('that of /etc is laid over that of the vendor', () => {
    const { rows, outcome, remarks } = check('update.conf', 'GROUP=stable\nREBOOT_STRATEGY=off\n', 'GROUP=beta\n')
    expect(rows).toEqual([
      { file: '0', line: 1, setting: 'GROUP', read: { update_engine: 'stable' }, overruledBy: '1, line 1' },
      { file: '0', line: 2, setting: 'REBOOT_STRATEGY', read: { locksmithd: 'off' } },
      { file: '1', line: 1, setting: 'GROUP', read: { update_engine: 'beta' } },
    ])
    expect(outcome.map(({ says }) => says)).toEqual([
      expect.stringMatching(/^from beta /),
      'only when somebody reboots it',
    ])
    expect(remarks).toEqual([])
  })

  test('counts for more than a drop-in of locksmithd', () => {
    const [checked] = checkConfig([
      { kind: 'update.conf', name: 'conf', text: 'REBOOT_STRATEGY=reboot\n' },
      { kind: 'locksmithd.service', name: 'unit', text: '[Service]\nEnvironment=REBOOT_STRATEGY=off\n' },
    ])
    expect(checked?.remarks).toMatchObject([
      { file: 'unit', line: 2, says: expect.stringMatching(/conf, line 1, overrules/) },
    ])
    expect(checked?.outcome[1]?.says).toBe('by itself, at any time, without a lock')
  })
})

describe('a drop-in of locksmithd.service', () => {
  test.each([
    ['[Service]\nEnvironment=REBOOT_WINDOW_START=Thu 4:00 REBOOT_WINDOW_LENGTH=1h', /^2 has a space outside of quotes/],
    ['[Service]\nEnvironment="LOCKSMITHCTL_GROUP=web"', /^2 .*only locksmithctl reads → write LOCKSMITHD_GROUP=web$/],
    ['[Service]\nEnvironment=GROUP=beta', /^2 .*update_engine reads files only/],
    ['[Service]\nREBOOT_STRATEGY=off', /^2 .* → write Environment="REBOOT_STRATEGY=off" below/],
    ['[Unit]\nEnvironment=REBOOT_STRATEGY=off', /^2 has an Environment= outside of \[Service\]/],
  ])('%j is told', (text, says) => expect(faults('locksmithd.service', text)).toEqual(one(says)))
})

describe('fleet.conf', () => {
  test.each([
    ['metadata="role=db" # rack', /^1 has quotes that fleetd takes for a part.* → write metadata="role=db"$/],
    ['disable_engine=yes', /^1 .*takes for false.* → write disable_engine=true$/],
    ['engine_reconcile_interval=5s', /^1 .*takes for 0.* → write engine_reconcile_interval=5$/],
    ['agent_ttl=30', /^1 .*fleetd does not start → write agent_ttl=30s$/],
    ['metadata: a=b', /^1 is no key=value: fleetd does not start → write metadata=a=b$/],
    ['[fleet]\nmetadata=a=b', /^2 .*where fleetd does not look/],
    ['public-ip=1.2.3.4', /^1 .* → write public_ip=1\.2\.3\.4$/],
    ['metadata="az=a, role = web;disk=ssd"', /^1 .* → write metadata="az=a,role=web,disk=ssd"$/],
    ['metadata="role=web; disk = ssd"', /^1 .* → write metadata="role=web,disk=ssd"$/],
    ['metadata=a=b c=d', /^1 .* → write metadata="a=b,c=d"$/],
    ['etcd_servers=a:2379', /^1 has an etcd server that is no URL/],
  ])('%j is told', (text, says) => expect(faults('fleet.conf', text)).toEqual(one(says)))

  test('says what it registers', () =>
    expect(check('fleet.conf', 'metadata="role=db,az=a"\r\ndisable_engine=true')).toMatchObject({
      outcome: [{ says: 'registers at its own etcd with role=db, az=a, and never schedules' }],
      remarks: [],
    }))
})

describe("zincati's files", () => {
  const window = (days = '["Sat"]', start = '"4:00"', length = '60') =>
    `[[updates.periodic.window]]\ndays = ${days}\nstart_time = ${start}\nlength_minutes = ${length}\n`
  const periodic = '[updates]\nstrategy = "periodic"\n'

  test.each([
    [window(), /^1 has a window, which the strategy immediate.* → add strategy = "periodic"/],
    [`${periodic}${window('["Tuesday"]')}`, /^4 .*misspelt.* → write "Tue"/],
    [`${periodic}${window(undefined, '"04:00:00"')}`, /^5 .*no time of day/],
    [`${periodic}${window(undefined, '"11:30 pm"')}`, /^5 .* → write start_time = "23:30"$/],
    [`${periodic}${window(undefined, undefined, '20000')}`, /^6 .* → write length_minutes = 10080$/],
    [`${periodic}${window(undefined, undefined, '"60"')}`, /^6 .* → write length_minutes = 60, without quotes$/],
    [`${periodic}${window('"Sat"')}`, /^4 .* → write days = \["Sat"\]$/],
    [periodic, /^2 has the strategy periodic, and no file has a window/],
    ['[updates]\nstrategy = "fleetlock"', /^2 .* → write strategy = "fleet_lock"$/],
    ['[updates]\nstrategy = "fleet_lock"', /^2 .*no file names its server/],
    ['[updates]\nenable = false', /^2 .*did you mean "updates.enabled"\?/],
    ['[updates]\nenabled = "false"', /^2 .* → write enabled = false, without quotes$/],
    ['[updates]\nstrategy = immediate', /^2 has a text without quotes: immediate: zincati does not start/],
    ['[identity]\nrollout_wariness = 2', /^2 .*expected 0 to 1/],
  ])('%j is told', (text, says) => expect(faults('zincati', text)).toEqual(one(says)))

  const inZone = (zone: string) => faults('zincati', `${periodic}periodic.time_zone = "${zone}"\n${window()}`)

  test.each([
    ['europe/berlin', /^3 .*does not start → write time_zone = "Europe\/Berlin"$/],
    ['utc', /^3 .* → write time_zone = "UTC"$/],
    ['+01:00', /^3 .*a name such as Europe\/Berlin: zincati does not start → $/],
  ])('there is no file of the zone %s', (zone, says) => expect(inZone(zone)).toEqual(one(says)))

  test.each(['Asia/Kolkata', 'Asia/Calcutta', 'US/Eastern', 'Etc/GMT+1', 'localtime'])('%s is a zone', (zone) =>
    expect(inZone(zone)).toEqual([]),
  )

  test('are read by their names, and their windows add up', () => {
    const [checked] = checkConfig([
      { kind: 'zincati', name: '/etc/zincati/config.d/55-b.toml', text: periodic + window('["Sun"]') },
      { kind: 'zincati', name: '/etc/zincati/config.d/50-a.toml', text: `[updates]\nstrategy = "x"\n${window()}` },
      { kind: 'zincati', name: '/usr/lib/zincati/config.d/50-a.toml', text: 'not read' },
    ])
    expect(checked?.remarks).toMatchObject([{ file: '/usr/lib/zincati/config.d/50-a.toml', nature: 'note' }])
    expect(checked?.outcome[1]?.says).toBe('by itself, Sat 4:00 for 60 min; Sun 4:00 for 60 min (UTC)')
  })
})

test('a window of no length does not keep locksmithd from rebooting', () => {
  const { outcome, remarks } = check('update.conf', 'REBOOT_WINDOW_START=4:00\nREBOOT_WINDOW_LENGTH=0h')
  expect(outcome[1]?.says).toMatch(/^by itself, each day at 4:00 \(/)
  expect(remarks.at(-1)).toMatchObject({
    line: 2,
    nature: 'note',
    says: expect.stringContaining('waits for the start'),
  })
})

test.each([
  ['/etc/flatcar/update.conf', '', 'update.conf'],
  ['node1.update.conf', '[Service]', 'update.conf'],
  ['/etc/systemd/system/locksmithd.service.d/10-x.conf', '', 'locksmithd.service'],
  ['55-x.toml', '', 'zincati'],
  ['-', '[[updates.periodic.window]]', 'zincati'],
  ['-', 'REBOOT_STRATGY=off', 'update.conf'],
  ['-', 'metadata=a=b', 'fleet.conf'],
  ['-', '[Service]\nA=b', 'locksmithd.service'],
  ['-', 'hello', undefined],
])('%s with %j is %s', (name, text, kind) => expect(confKind({ name, text })).toBe(kind))
