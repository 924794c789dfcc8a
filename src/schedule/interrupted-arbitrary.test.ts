import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { QUICK, QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { interrupted, serverInterrupted } from './interrupted-arbitrary.ts'
import type { Operation, Step } from './schedule.ts'
import { FLEET_TRIGGERS, UPDATE_TRIGGERS } from './ways.ts'

const compacts = fc.constant<Operation>({ do: 'compact' })
const { machines } = cluster({ members: 3, workers: 2 })
const ofAll = {
  topology: {
    machines: machines.map((spec) =>
      spec.group === 'app' ? { ...spec, channel: 'alpha', fleet: { metadata: {} } } : spec,
    ),
  },
  tuning: QUICK_UPDATES,
}

const sampled = (setting: Parameters<typeof interrupted>[0]): readonly (readonly Step[])[] =>
  fc.sample(interrupted(setting, compacts) ?? fc.constant([]), { seed: 1, numRuns: 300 })

describe('an interruption', () => {
  const drawn = sampled(ofAll)
  const firsts = drawn.flatMap(([first]) => first ?? [])

  test('hits a machine on its own way', () => {
    for (const { when, ...fault } of firsts) {
      if (!('on' in when) || !('machine' in fault)) throw new Error(`${fault.do} waits for nothing, or hits no machine`)
      expect(when.machine).toBe(fault.machine)
      const isOfWorkers = [...UPDATE_TRIGGERS, ...FLEET_TRIGGERS].some((on) => on === when.on)
      if (isOfWorkers) expect(['m3', 'm4']).toContain(fault.machine)
    }
  })

  test('takes its power, its program or an answer, and every second time something else follows', () => {
    expect(new Set(firsts.map((step) => step.do))).toEqual(
      new Set(['power-cut', 'crash-daemon', 'lose-answer', 'slow-link']),
    )
    const followed = drawn.filter((steps) => steps.some((step) => step.do === 'compact')).length
    expect(followed).toBeGreaterThan(100)
    expect(followed).toBeLessThan(200)
  })

  test('needs somebody who does something', () => {
    expect(interrupted({ topology: cluster({ both: 1 }), tuning: QUICK }, compacts)).toBeUndefined()
  })
})

test('the update server is hit as a machine asks it or reports to it, and loses answers only where it has a store', () => {
  const hit = (setting: Parameters<typeof serverInterrupted>[0]) =>
    fc.sample(serverInterrupted(setting) ?? fc.constant([]), { seed: 1, numRuns: 100 }).flat()
  const all = hit(ofAll).filter((step) => step.do !== 'publish')
  for (const step of all) expect(step).toMatchObject({ when: { machine: expect.stringMatching(/^m[34]$/) } })
  const steps = all.filter((step) => step.do === 'impair-updates')
  // and now and then that machine has trouble of its own meanwhile
  const others = new Set(all.flatMap((step) => (step.do === 'impair-updates' ? [] : [step.do])))
  expect(others).toEqual(new Set(['crash-daemon', 'power-cut', 'fill-disk', 'set-clock']))
  const howsAt = (isDownloading: boolean) =>
    new Set(
      steps
        .filter(({ when }) => 'on' in when && (when.on === 'rollout.granted') === isDownloading)
        .map((step) => 'how' in step && step.how),
    )
  expect(howsAt(false)).toEqual(new Set(['down', 'hung', 'unanswered', 'late-writes']))
  expect(howsAt(true)).toEqual(new Set(['down', 'hung', 'unanswered', 'late-writes', 'truncated', 'corrupted']))
  const workers = ofAll.topology.machines.filter(({ roles }) => !roles.includes('etcd'))
  expect(
    hit({ ...ofAll, topology: { machines: workers } }).some((step) => 'how' in step && step.how === 'unanswered'),
  ).toBe(false)
  expect(hit({ topology: { machines }, tuning: QUICK })).toEqual([])
})
