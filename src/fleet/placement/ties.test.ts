import { expect, test } from '@jest/globals'
import { readUnit } from '../read-unit.ts'
import type { TargetState } from '../unit.ts'
import type { DesiredUnit } from './desired.ts'
import { lacksUnit, onCall, tiesOf } from './ties.ts'

const fileOf = (...unit: readonly string[]): string =>
  `[Unit]\n${unit.join('\n')}\n\n[Service]\nExecStart=/usr/bin/app\n`

test.each([
  ['app.service', fileOf('Requires=db.service', 'Wants=log.service'), ['db.service', 'log.service']],
  ['app@1.service', fileOf('BindsTo=db@%i.service', 'OnFailure=mail.service'), ['db@1.service', 'mail.service']],
  ['app.service', fileOf('After=db.service', 'PartOf=db.service', 'Requisite=db.service'), []],
  ['app.service', '[Service]\nExecStart=/usr/bin/app\n', []],
  ['backup.timer', '[Timer]\nOnActiveSec=1\n', ['backup.service']],
  ['backup.timer', '[Timer]\nOnActiveSec=1\nUnit=copy.service\n', ['copy.service']],
  ['web.socket', '[Socket]\nListenStream=80\nService=shop.service\n', ['shop.service']],
])('%s may have others started: %j', (name, text, starts) =>
  expect(tiesOf(readUnit(name, text)).starts).toEqual(starts),
)

/** What is to be on a machine, by unit. */
function units(all: Readonly<Record<string, readonly [Exclude<TargetState, 'inactive'>, ...string[]]>>) {
  return new Map(
    Object.entries(all).map(([name, [targetState, ...says]]): [string, DesiredUnit] => {
      const unit = readUnit(name, fileOf(...says))
      return [name, { unit, targetState, job: { name, unit, targetState, target: 'm0', revision: 1 } }]
    }),
  )
}

test('a unit lacks what those lack that it needs, and nothing in a circle', () => {
  const lacks = (last: string): boolean => {
    const here = units({ 'a.service': ['launched', 'Requires=b.service'], 'b.service': ['loaded', last] })
    return lacksUnit(here.get('a.service')!.unit, (name) => here.get(name)?.unit)
  }
  expect(['BindsTo=c.service', 'Wants=c.service', 'Requires=a.service'].map(lacks)).toEqual([true, false, false])
})

test('units that need each other first cannot be had', () => {
  const lacks = (last: string): boolean => {
    const here = units({
      'a.service': ['launched', 'Requires=b.service', 'After=b.service'],
      'b.service': ['loaded', last],
    })
    return lacksUnit(here.get('a.service')!.unit, (name) => here.get(name)?.unit)
  }
  expect(['After=a.service', 'Before=a.service'].map(lacks)).toEqual([true, false])
})

test('what is only loaded is on call for what is to run, also in turn', () => {
  const chain = {
    'b.service': ['loaded', 'Wants=c.service'],
    'c.service': ['loaded'],
    'd.service': ['loaded'],
  } as const
  expect([...onCall(units({ 'a.service': ['launched', 'Requires=b.service'], ...chain }))]).toEqual([
    'b.service',
    'c.service',
  ])
  expect(onCall(units({ 'a.service': ['loaded', 'Requires=b.service'], ...chain })).size).toBe(0)
})
