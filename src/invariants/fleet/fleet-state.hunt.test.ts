// What is remembered between two looks at a fleet.

import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { runTrialNow } from '../../harness/trial.ts'
import { reference } from '../../machine/reference.ts'
import { scheduleArbitrary } from '../../schedule/arbitrary.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { FleetState } from './fleet-state.ts'
import { FleetStory } from './fleet-story-fixture.ts'

const DB = 'db.service'

test('one that is asked now and then knows what one knows that looks at everything, in whatever runs are drawn', () => {
  const said = { rest: 0, busy: 0 }
  const nobody = (): boolean => false
  const drawn = scheduleArbitrary({ pace: 'quick', maxSteps: 12, fleet: 'always' })
  fc.assert(
    fc.property(drawn, fc.integer({ min: 1, max: 9 }), (schedule, every) => {
      const state = new FleetState(schedule.topology)
      for (const [index, event] of runTrialNow(simWorld, schedule, reference).recording.events.entries()) {
        state.see(event)
        if (index % every > 0) continue
        const isAtRest = state.isAtRest(nobody)
        said[isAtRest ? 'rest' : 'busy']++
        expect([event, isAtRest]).toEqual([event, state.firstPending(nobody) === undefined])
      }
    }),
    { seed: 1, numRuns: 100 },
  )
  expect(Math.min(said.rest, said.busy)).toBeGreaterThan(1_000)
})

test('a unit whose claim is written anew has yet to run, also if nobody asked in between', () => {
  const story = new FleetStory().create(DB).run(DB, 'm0').down(DB, 'm0').shows(DB, 'm0', 'inactive', 'dead')
  const state = new FleetState(story.setting.topology)
  const told = (): boolean => {
    for (const event of story.events.slice(known)) state.see(event)
    known = story.events.length
    return state.isAtRest(() => false)
  }
  let known = 0
  expect(told()).toBe(true)
  const claim = `/_coreos.com/fleet/job/${DB}/job-state`
  story.txn([claim, undefined])
  story.txn([claim, 'm0'])
  expect(told()).toBe(false)
})
