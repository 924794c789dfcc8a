// What the simulation takes for granted of people's units, the report says.

import { describe, expect, test } from '@jest/globals'
import { unitNotes } from '../src/reporting/unit-notes.ts'
import { noteOf, start, tried } from './own-apps-fixture.ts'

test('the report says which command was let pass, and nothing of those that end well anyway', () => {
  const lines = ['/usr/bin/app', 'ExecStartPre=/usr/bin/mkdir /srv', 'ExecStartPre=/bin/sh -c "! pgrep web"']
  const { events } = tried([start('web.service', lines.join('\n'))]).recording
  expect(unitNotes(events).find(({ about }) => about === 'assumed')?.says).toBe(
    'taken to pass what only its real machine can tell: /bin/sh -c ! pgrep web (web.service)',
  )
})

test.each([
  ['User=shop', 'taken to have its account on the machine: User=shop (web.service)'],
  ['User=root\nGroup=%p', 'taken to have its account on the machine: Group=web (web.service)'],
  ['SupplementaryGroups=0 ops', 'taken to have its account on the machine: SupplementaryGroups=ops (web.service)'],
  ['User=1000', undefined],
  ['User=shop\nUser=', undefined],
  ['User=shop\nDynamicUser=yes', undefined],
])('what is assumed of a unit with %j is said', (lines, says) => {
  expect(noteOf('assumed', [start('web.service', `/usr/bin/app --port 80\n${lines}`)])).toBe(says)
})

describe('a job of which nothing is known', () => {
  const job = (command: string) => [start('job.service', `${command}\nType=oneshot`)]

  test.each([
    ['/opt/bin/backup --all', '/opt/bin/backup'],
    ['/usr/bin/docker run --rm -p 80:80 nginx', 'nginx'],
    ['/bin/sh -c "mkdir -p /backup && /opt/bin/backup"', '/opt/bin/backup'],
    ['/usr/bin/docker compose up -d\nRemainAfterExit=yes', 'docker compose'],
  ])('is said not to have been played: %j', (command, program) => {
    expect(noteOf('assumed', job(command))).toBe(`taken for a job that ends well at once: ${program} (job.service)`)
  })

  test("so is an image's own program before a start, which may be a server", () => {
    const before = (command: string) => [start('web.service', `/usr/bin/app\nExecStartPre=/usr/bin/docker ${command}`)]
    expect(noteOf('assumed', before('run --rm postgres'))).toBe(
      'taken for a job that ends well at once: postgres (web.service)',
    )
    expect(noteOf('assumed', before('run --rm shop migrate'))).toBeUndefined()
  })

  test('the same image as the app is said to be one too', () => {
    const lines = '/usr/bin/docker run --rm shop\nExecStartPre=/usr/bin/docker run --rm -e MODE=migrate shop'
    const says = noteOf('assumed', [start('web.service', lines)])
    expect(says).toContain('taken for a job that ends well at once: shop (web.service)')
    expect(says).toContain('taken for an app that runs: shop (web.service)')
  })

  test('but not where the trial says how it ends, or all know', () => {
    const apps = { '/opt/bin/backup': { ends: { afterMs: 5_000, code: 0 } } }
    expect(noteOf('assumed', job('/opt/bin/backup'), { apps })).toBeUndefined()
    expect(noteOf('assumed', job('/usr/bin/mkdir -p /backup'))).toBeUndefined()
  })
})
