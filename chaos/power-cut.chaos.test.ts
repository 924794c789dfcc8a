// The power of a real machine is cut at each step of an update and of the boot into it, one after the other: the archive half
// downloaded, half unpacked, unpacked and not yet the next to boot, installed, in the boot loader, not yet good. Nothing is lost.
// properties/power-cut.hunt.test.ts does so at every millisecond, in the simulation.

import { expect, test } from '@jest/globals'
import { runTrial } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK_UPDATES } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule, Step, TriggerEvent } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { patiently } from './as-expected.ts'
import { notAssumed } from './not-assumed.ts'

const OLD = '1.0.0'
const NEW = '1.1.0'

/** What a machine does, as the event at which that begins, and how long after it the power goes. */
const moments: readonly (readonly [what: string, on: TriggerEvent, plusMs: number])[] = [
  ['was granted the release', 'rollout.granted', 0],
  ['downloads', 'rollout.granted', 40],
  ['begins to write the slot', 'slot.writing', 0],
  ['has written half of it', 'slot.writing', 60],
  ['has written it', 'slot.written', 0],
  ['is to boot it next', 'update.installed', 0],
  ['begins to reboot', 'reboot.started', 0],
  ['is in its boot loader', 'boot.started', 0],
  ['starts the release', 'boot.slot', 0],
  ['runs the release, and has not marked it good', 'boot.slot', 300],
  ['has marked the boot good', 'boot.good', 0],
]

/** So many machines update at once, each of which loses its power at a moment of its own. */
const AT_ONCE = 3
const trials = Array.from({ length: Math.ceil(moments.length / AT_ONCE) }, (_, trial) =>
  moments.slice(trial * AT_ONCE, (trial + 1) * AT_ONCE),
)

test.each(trials.map((cuts) => ({ cuts, whats: cuts.map(([what]) => what).join(', one when it ') })))(
  'a machine loses its power when it $whats: each ends on the new release, or on the old one and knows why',
  async ({ cuts }) => {
    const { machines } = cluster({ members: 1, workers: cuts.length })
    const updating = machines.filter(({ roles }) => !roles.includes('etcd')).map(({ id }) => id)
    const schedule: Schedule = {
      seatrial: 'schedule',
      version: 1,
      seed: 1,
      topology: {
        machines: machines.map((spec) => (updating.includes(spec.id) ? { ...spec, channel: 'alpha' } : spec)),
      },
      tuning: QUICK_UPDATES,
      steps: [
        { when: { at: 0 }, do: 'publish', version: NEW, channel: 'alpha' },
        ...cuts.map(([, on, plusMs], index): Step => {
          const machine = updating[index] as string // there is one for each
          return { when: { on, machine, plusMs }, do: 'power-cut', machine, forMs: 500 }
        }),
      ],
    }
    await using world = dockerWorld()
    const played = await runTrial(world, patiently(schedule), reference)
    const { events } = played.recording
    expect(notAssumed(played)).toEqual([])
    expect(played.judgement.invariants.filter(({ verdict }) => verdict.kind !== 'holds')).toEqual([])
    expect(events.filter((event) => event.kind === 'step.skipped')).toEqual([])
    for (const machine of updating) {
      const last = events.findLast((event) => event.kind === 'boot.slot' && event.machine === machine)
      const fellBack = events.some(
        (event) => event.kind === 'update.rolled-back' && event.machine === machine && event.version === NEW,
      )
      expect(last).toMatchObject({ machine, version: fellBack ? OLD : NEW })
    }
  },
)
