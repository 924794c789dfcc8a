import { expect, test } from '@jest/globals'
import type { Answers } from '../../../../fleet/manager/manager.ts'
import { AppMonitor } from './app-monitor.ts'

test.each([
  ['answers', true, ['not-seen', true, undefined]],
  ['has nothing to answer with', false, ['not-seen', undefined, undefined]],
])('that a unit answers is not known before it was looked at; then it %s', async (_, notified, expected) => {
  const told: (Answers | undefined)[] = []
  let app: { process: string; group: string; startedAt: number; notified: boolean } | undefined
  const monitor = new AppMonitor({
    ...{ machine: 'm0', apps: {}, say: () => {} },
    check: () => Promise.reject(new Error('it names no command')),
    answers(_unit, answers) {
      told.push(answers)
      if (told.length === 2) app = undefined // it ends
    },
  })
  app = { process: '1.1', group: '', startedAt: 0, notified }
  const watched = monitor.watch('a.service', () => app)
  expect(told).toEqual(['not-seen']) // at once: whoever heard that it runs looks next
  await watched
  expect(told).toEqual(expected)
})

test.each([
  ['a daemon', false, false],
  ['a job, which is not there to answer,', true, undefined],
])('whether %s answers before it ever has is told as it matters', async (_, isJob, expected) => {
  const told: (Answers | undefined)[] = []
  const monitor = new AppMonitor({
    ...{ machine: 'm0', apps: { 'a.service': { check: 'false' } }, say: () => {} },
    check: () => Promise.resolve(false),
    answers: (_unit, answers) => void told.push(answers),
  })
  const app = { process: '1.1', group: '', startedAt: 0, notified: false, isJob }
  await monitor.watch('a.service', () => (told.length < 2 ? app : undefined))
  expect(told).toEqual(['not-seen', expected, undefined])
})
