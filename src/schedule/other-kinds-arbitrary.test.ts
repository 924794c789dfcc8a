import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes, inZones } from './fleet-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'
import { asOtherKinds } from './other-kinds-arbitrary.ts'

const PLAIN = '[Service]\nExecStart=/usr/bin/app\n'

/** Each of the ways in which this file is started. */
function rewritings(file: string): readonly Schedule[] {
  const setting = { topology: inZones(cluster({ both: 3 }), [], new Map()), tuning: fleetTimes(QUICK) }
  const steps: readonly Step[] = [
    { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'db.service', file },
    { when: { at: 10_000 }, do: 'wait' },
  ]
  const all = Array.from({ length: 100 }, (_, seed) =>
    asOtherKinds({
      seatrial: 'schedule',
      version: 1,
      seed,
      ...setting,
      steps,
      expect: { violated: [], notRunning: ['db.service'] },
    }),
  )
  return [...new Map(all.map((each) => [JSON.stringify(each.steps), each])).values()]
}

/** What each unit is shown as in the end, in each of them. */
const endings = (file: string): ReadonlySet<string> => new Set(rewritings(file).map(ending))

function ending(schedule: Schedule): string {
  const { recording, judgement } = runTrialNow(simWorld, schedule, reference)
  expect(judgement.verdict).toBe('holds')
  const shown = recording.events.filter((event) => event.kind === 'unit.state')
  return [...new Map(shown.map(({ unit, sub }) => [unit, `${unit} ${sub}`])).values()].toSorted().join(', ')
}

test('a plain service is now and then active without a process, started by a timer, or a job that ends', () =>
  expect(endings(PLAIN)).toEqual(
    new Set(['db.service running', 'db.service exited', 'db.service dead', 'db.service running, db.timer running']),
  ))

test('or it takes longer to stop than units without a limit of their own may', () => {
  const files = rewritings(PLAIN).flatMap(({ steps }) => steps.flatMap((step) => ('file' in step ? [step.file] : [])))
  expect(files).toContainEqual(expect.stringMatching(/--stop-ms 800\nTimeoutStopSec=2/))
  expect(fleetTimes(QUICK).fleet?.stopTimeoutMs).toBeLessThan(800)
})

test('a global one gets no timer, which could not follow it', () =>
  expect(endings(`${PLAIN}\n[X-Fleet]\nGlobal=true\n`)).toEqual(
    new Set(['db.service running', 'db.service exited', 'db.service dead']),
  ))

test('one with more settings stays as it is', () =>
  expect(endings(`${PLAIN}Restart=always\n`)).toEqual(new Set(['db.service running'])))
