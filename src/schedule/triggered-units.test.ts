import { expect, test } from '@jest/globals'
import { unitsOfFolder } from './with-units.ts'

const APP = '[Service]\nExecStart=/usr/bin/app\n'
const JOB = '[Service]\nType=oneshot\nExecStart=/usr/bin/true\n'
const TIMER = '[Timer]\nOnCalendar=daily\n'
const saying = (line: string, text: string): string => `[Unit]\n${line}\n${text}`

const folder = (files: Readonly<Record<string, string>>) =>
  unitsOfFolder(Object.entries(files).map(([name, text]) => ({ name, text })))

test.each<[string, Readonly<Record<string, string>>, readonly string[] | undefined]>([
  ['the job of a timer', { 'a.timer': TIMER, 'a.service': JOB }, ['a.service']],
  ['that of a timer for each instance', { 'a@.timer': TIMER, 'a@.service': APP }, ['a@.service']],
  ['not the service of a socket', { 'a.socket': '[Socket]\nListenStream=80\n', 'a.service': APP }, undefined],
  ['what stands in', { 'a.service': saying('OnFailure=b.service', APP), 'b.service': APP }, ['b.service']],
  [
    'not two that stand in for each other',
    { 'a.service': saying('OnFailure=b.service', APP), 'b.service': saying('OnFailure=a.service', APP) },
    undefined,
  ],
  [
    'not an app with a spare instance',
    { 'a.service': saying('OnFailure=b@spare.service', APP), 'b@.service': APP },
    undefined,
  ],
  [
    'what is told of each instance',
    { 'a@.service': saying('OnFailure=b@%n.service', APP), 'b@.service': JOB },
    ['b@.service'],
  ],
  [
    'a job that only a job needs, but nothing that stays',
    {
      'a.timer': TIMER,
      'a.service': saying('Requires=b.service c.service d.service', JOB),
      'b.service': JOB,
      'c.service': APP,
      'd.service': `${JOB}RemainAfterExit=yes\n`,
    },
    ['a.service', 'b.service'],
  ],
  [
    'not a job that an app needs too',
    {
      'a.timer': TIMER,
      'a.service': saying('Wants=b.service', JOB),
      'b.service': JOB,
      'c.service': saying('Wants=b.service', APP),
    },
    ['a.service'],
  ],
])('left to other units: %s', (_, files, triggered) => {
  expect(folder(files).triggered).toEqual(triggered)
})

test('the template of a job stands for the instances that are named', () => {
  const { unitFiles, triggered } = folder({
    'a.timer': `${TIMER}Unit=job@nightly.service\n`,
    'job@.service': JOB,
    'web.service': saying('OnFailure=job@%p.service', APP),
  })
  expect(triggered).toEqual(['job@nightly.service', 'job@web.service'])
  expect(unitFiles.map(({ name }) => name)).toEqual(['a.timer', ...triggered!, 'web.service'])
})
