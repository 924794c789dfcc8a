import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { describe, expect, test } from '@jest/globals'
import { checkConfig } from '../../machine/conf/check.ts'
import { embeddedIn } from '../provisioning/embedded.ts'
import { configText } from './check-config-text.ts'

test('prints what the manual shows', () => {
  const manual = readFileSync('docs/TOOLS.md', 'utf8')
  const [, text = '', shown = ''] =
    /\$ cat update\.conf\n(.*?)\$ npx seatrial check-config update\.conf\n(.*?)\n```/s.exec(manual) ?? []
  const [checked] = checkConfig([{ kind: 'update.conf', name: 'update.conf', text }])
  expect(checked && configText(checked)).toBe(shown)
})

test('a byte-order mark is seen on standard input too', () => {
  const typed = `cat | "${process.execPath}" src/cli/main.ts check-config --as update.conf -`
  const env = { ...process.env, NODE_OPTIONS: '' }
  expect(spawnSync(typed, { shell: true, input: '\uFEFFREBOOT_STRATEGY=off\n', env }).status).toBe(1)
})

describe('files inside of files', () => {
  const conf = '/etc/flatcar/update.conf'
  const ignition = (source: string, compression?: string) =>
    JSON.stringify({
      ignition: {},
      storage: { files: [{ path: conf, contents: { source, compression } }, { path: '/x' }] },
    })

  test.each([
    ['as it is', 'data:,GROUP%3Dbeta%0A', undefined],
    ['in base64', `data:;base64,${btoa('GROUP=beta\n')}`, undefined],
    ['compressed', `data:;base64,${gzipSync('GROUP=beta\n').toString('base64')}`, 'gzip'],
  ])('Ignition has them %s', (_, source, compression) =>
    expect(embeddedIn(ignition(source, compression))?.files).toEqual([{ name: conf, text: 'GROUP=beta\n' }]),
  )

  test('Butane has them with the lines where they stand, and drop-ins of locksmithd too', () => {
    const text = `variant: flatcar
storage:
  files:
    - contents:
        inline: |
          GROUP=beta

          # ours
      path: ${conf}
    - path: /etc/hostname
      contents:
        inline: GROUP=x
    - path: "/etc/zincati/config.d/1.toml"
      contents: { }
    - path: /etc/fleet/fleet.conf
      contents:
        inline: "metadata=a=b\\n"
systemd:
  units:
    - name: other.service
      dropins:
        - name: 1.conf
          contents: x
    - name: locksmithd.service
      dropins:
        - name: 10.conf
          contents: |
            [Service]
`
    const found = embeddedIn(text)?.files ?? []
    expect(found.map(({ name, text: inner }) => [name, inner.trimEnd().split('\n').length, inner.trim()])).toEqual([
      [conf, 8, 'GROUP=beta\n\n# ours'],
      ['/etc/fleet/fleet.conf', 17, 'metadata=a=b'],
      ['/etc/systemd/system/locksmithd.service.d/10.conf', 28, '[Service]'],
    ])
  })

  const butane = (file: string) => `variant: flatcar\nstorage:\n  files:\n    - path: ${conf}\n      ${file}\n`

  test.each([
    ['below a comment', butane('contents: # ours\n        inline: |\n          A=1'), 'A=1'],
    ['folded', butane('contents:\n        inline: >\n          A=1\n          B=2'), 'A=1 B=2'],
    ['before a comment', butane('contents: { inline: "A=1\\n" } # why'), 'A=1'],
    ['appended', butane('contents: { inline: "A=1\\n" }\n      append: [{ source: "data:,B%3D2" }]'), 'A=1\nB=2'],
    ['encoded', `#cloud-config\nwrite_files:\n  - { path: ${conf}, encoding: b64, content: ${btoa('A=1')} }`, 'A=1'],
    ['beside an entry that is none', `${butane('contents: { inline: A=1 }')}    -\n---\n`, 'A=1'],
    [
      'in the other spelling, binary, beside a key that stands twice',
      `#cloud-config\na: 1\na: 2\nwrite-files:\n  - { path: ${conf}, encoding: gzip, content: !!binary ${gzipSync('A=1').toString('base64')} }`,
      'A=1',
    ],
    ['after a mark', `\uFEFF${ignition('data:,A%3D1')}`, 'A=1'],
  ])('a text is what YAML makes of it: %s', (_, text, inner) =>
    expect(embeddedIn(text)?.files.map((file) => file.text.trim())).toEqual([inner]),
  )

  test('a file whose text is elsewhere is not passed over', () =>
    expect(() => embeddedIn(butane('contents: { local: ours.conf }'))).toThrow(`${conf} comes from ours.conf`))

  test('fields stand as variables, each in its line', () =>
    expect(
      embeddedIn(
        '#cloud-config\ncoreos:\n  locksmith:\n    window-start: Thu 04:00\n  update:\n    reboot-strategy: off\n',
      )?.files,
    ).toMatchObject([
      { name: conf, text: '\n\n\n\n\nREBOOT_STRATEGY=off\n' },
      { text: '[Service]\n\n\nEnvironment="LOCKSMITHD_REBOOT_WINDOW_START=Thu 04:00"\n' },
    ]))

  test.each([
    ['#cloud-config\ncoreos:\n  locksmith:\n    reboot-strategy: off', /^line 4: .* it belongs under coreos\.update$/],
    ['locksmith:\n  reboot-strategy: off', /^line 2: locksmith has no field "reboot-strategy".*"reboot_strategy"/],
    ['coreos:\n  update: { group: beta }', /^line 2: coreos\.update has no effect unless the first line/],
    ['variant: flatcar\nlocksmith: { group: a }', /^line 2: locksmith has no effect in Butane/],
    ['systemd: { units: [{ name: locksmithd.service, dropins: [{ name: window }] }] }', /does not end in \.conf$/],
    ['locksmith:\n  etcd_endpoints: [a, b]', /^line 2: locksmith\.etcd_endpoints is expected to be a text$/],
  ])('a field that a machine would go without is refused: %j', (text, says) =>
    expect(() => embeddedIn(text)).toThrow(says),
  )

  test('an update.conf is none of these', () => expect(embeddedIn('GROUP=beta\n')).toBeUndefined())
})
