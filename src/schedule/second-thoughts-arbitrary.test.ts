import { expect, test } from '@jest/globals'
import { QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'
import { contradicted, otherWindow, relabelled, switchedOn, withdrawnAfterAll } from './second-thoughts-arbitrary.ts'

const scheduleOf = (...steps: readonly Step[]): Schedule => ({
  ...({ seatrial: 'schedule', version: 1, seed: 1 } as const),
  topology: {
    machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, channel: 'alpha', fleet: { metadata: {} } })),
  },
  tuning: QUICK_UPDATES,
  steps,
})
const PUBLISH = { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' } as const
const CHANCES = Array.from({ length: 30 }, (_, chance) => chance)

test('one machine gets a zone, a second key, and then another zone or none', () => {
  const lasts = CHANCES.map((chance) => {
    const steps = relabelled(scheduleOf(), chance).filter((step) => step.do === 'set-metadata')
    expect(steps.map(({ key }) => key)).toEqual(['zone', 'rack', 'zone'])
    expect(new Set(steps.map(({ machine }) => machine)).size).toBe(1)
    expect(steps[2]?.value).not.toBe(steps[0]?.value)
    return steps[2]?.value
  })
  expect(new Set(lasts)).toEqual(new Set(['a', 'b', null]))
})

test('a good release is barred, and perhaps let in again, before the one after it is withdrawn', () => {
  const stories = CHANCES.map((chance) => withdrawnAfterAll(scheduleOf(PUBLISH), chance))
  const told = stories.map((steps) => steps.map((step) => `${step.do} ${'version' in step && step.version}`).join(', '))
  expect(new Set(told)).toEqual(
    new Set([1, 2].map((times) => `publish 1.9.0, ${'blacklist 1.1.0, '.repeat(times)}withdraw 1.9.0`)),
  )
})

test('after a release that does not boot the next is as bad, and is withdrawn once a machine has fallen back from both', () =>
  expect(withdrawnAfterAll(scheduleOf({ ...PUBLISH, behaviour: 'hangs' }), 0)).toMatchObject([
    { do: 'publish', version: '1.9.0', behaviour: 'hangs', when: { on: 'update.rolled-back', machine: 'm0' } },
    { do: 'withdraw', version: '1.9.0', when: { on: 'update.rolled-back', machine: 'm0', nth: 2 } },
  ]))

test.each<[Step, readonly object[]]>([
  [{ ...PUBLISH, do: 'promote', channel: 'beta' }, [{ do: 'blacklist', version: '1.1.0', channels: ['beta'] }]],
  [{ when: { at: 5 }, do: 'mark-floor', version: '1.1.0', reason: 'why' }, [{ do: 'withdraw', version: '1.1.0' }]],
  [{ when: { at: 5 }, do: 'withdraw', version: '1.1.0' }, [{ ...PUBLISH, when: { at: 1_005 } }]],
  [
    { when: { at: 5 }, do: 'set-policy', track: 'alpha', policy: { safeMode: true } },
    [{ updatesEnabled: false }, { safeMode: true }, { updatesEnabled: true }].map((policy) => ({ policy })),
  ],
])('%j is contradicted', (step, others) => expect(contradicted(scheduleOf(PUBLISH, step), 0)).toMatchObject(others))

test('only a machine that has a window is given another one', () => {
  const plain = scheduleOf()
  const window = { start: '4:00', length: '1h' }
  const machines = plain.topology.machines.map((spec) => (spec.id === 'm1' ? { ...spec, window } : spec))
  expect(otherWindow(plain, 0)).toEqual([])
  expect(otherWindow({ ...plain, topology: { machines } }, 0)).toMatchObject([{ do: 'configure', machine: 'm1' }])
})

test.each(['etcd-lock', 'fleetlock'] as const)(
  'a machine that came switched off joins its group in %s, and is then asked to reboot',
  (strategy) => {
    const plain = scheduleOf()
    const machines = plain.topology.machines.map((spec) => ({
      ...spec,
      group: 'all',
      strategy: spec.id === 'm1' ? ('off' as const) : strategy,
    }))
    expect(switchedOn(plain, 0)).toEqual([])
    expect(switchedOn({ ...plain, topology: { machines } }, 0)).toMatchObject([
      { do: 'configure', machine: 'm1', strategy },
      { do: 'ask-reboot', machine: 'm1' },
    ])
  },
)
