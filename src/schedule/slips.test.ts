import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { OWN_CHANNEL } from '../actions/versions.ts'
import { cluster, scheduleArbitrary } from './arbitrary.ts'
import type { Step } from './schedule.ts'
import { doubtfulChannels, slipsIn } from './slips.ts'

const when = { at: 0 }
const publish = (channel: string): Step => ({ when, do: 'publish', version: '1.1.0', channel })

function slips(channel: string, ...steps: readonly Step[]): readonly string[] {
  const { machines } = cluster({ members: 1, workers: 1 })
  return slipsIn({ topology: { machines: machines.map((spec) => ({ ...spec, channel })) }, steps })
}

describe('a name that leads nowhere, next to one that leads somewhere, is a slip', () => {
  test.each<[string, readonly string[], string]>([
    [
      'a channel of machines',
      slips('Alpha', publish('alpha')),
      'machines[0].channel: nothing is ever offered on "Alpha"',
    ],
    [
      'that of a release',
      slips('edge', publish('egde')),
      'steps[0].channel: no machine follows "egde", did you mean "edge"?',
    ],
    [
      'one that a machine is configured to follow',
      slips('alpha', { when, do: 'configure', machine: 'm1', channel: 'alpah' }, publish('alpha')),
      'steps[0].channel: nothing is ever offered on "alpah", did you mean "alpha"?',
    ],
    [
      'one in the text of a configuration',
      slips('alpha', { when, do: 'configure', machine: 'm1', text: 'GROUP=Beta\n' }, publish('alpha')),
      'steps[0].text: nothing is ever offered on "Beta", did you mean "beta"?',
    ],
    [
      'a reboot group',
      slips('alpha', { when, do: 'set-max', group: 'App', max: 2 }),
      'steps[0].group: no machine is in "App", did you mean "app"?',
    ],
    [
      'the track of a policy',
      slips('stable', { when, do: 'set-policy', track: 'stabel', policy: { safeMode: true } }),
      'steps[0].track: no machine follows "stabel", did you mean "stable"?',
    ],
  ])('%s', (_, found, says) => expect(found.join('\n')).toContain(says))
})

test('what merely leads nowhere is none, nor what a configuration makes lead somewhere', () => {
  expect(slips('stable', publish('alpha'), { when, do: 'set-max', group: 'db', max: 1 })).toEqual([])
  expect(slips('Alpha')).toEqual([])
  const text = 'GROUP=Alpha\nLOCKSMITHD_GROUP=App\n'
  const configured: Step = { when, do: 'configure', machine: 'm1', text }
  expect(
    slips('alpha', configured, publish('Alpha'), publish('alpha'), { when, do: 'set-max', group: 'App', max: 1 }),
  ).toEqual([])
})

test("a configured channel next to one of one's own is only doubted", () => {
  const steps: Step[] = [{ when, do: 'configure', machine: 'm1', channel: 'canary-b' }, publish('canary-a')]
  expect(slips('canary-a', ...steps)).toEqual([])
  expect(doubtfulChannels({ topology: cluster({ both: 2 }), steps })).toEqual([
    'steps[0].channel: nothing is ever offered on "canary-b", did you mean "canary-a"?',
  ])
})

test('no drawn schedule has one', () =>
  fc.assert(
    fc.property(scheduleArbitrary({ pace: 'quick', updates: 'always' }), (schedule) =>
      expect(slipsIn(schedule)).toEqual([]),
    ),
  ))

test('nor has the channel that hunts make up, whatever those of the cluster are called', () =>
  expect(slips('alpha-us', publish(OWN_CHANNEL), publish('alpha-us'))).toEqual([]))
