// Events that a platform records under kinds of its own are part of the history like any other.

import { expect, test } from '@jest/globals'
import { resultOf } from '../cli/results.ts'
import * as seatrial from '../index.ts'
import { describeEvent } from '../reporting/event-words.ts'
import { formats } from '../reporting/formats/index.ts'
import { parseResult } from '../reporting/result-codec.ts'
import { stepOutcomes } from '../reporting/steps.ts'

const { cluster, each, formatHistory, parseHistory, QUICK, record, reference, runTrialNow, simWorld } = seatrial

const schedule: seatrial.Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: cluster({ members: 1, workers: 1 }), tuning: QUICK },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm1' }],
}

const platform: seatrial.Platform = {
  ...reference,
  *lockDaemon(context, notices) {
    const note = { kind: 'mine.note', seen: [context.boot] }
    yield* record(note)
    note.seen.push(0) // too late for the history
    yield* record({ kind: 'lock.mine', step: 1, machine: 'm0', unit: 5, version: {}, holder: null })
    yield* record({ kind: 'mine.asked', at: yield* seatrial.now() })
    yield* record({ kind: 'lock.unread', group: '', by: 'm0', reason: 'a kind of ours' })
    yield* reference.lockDaemon(context, notices)
  },
}

const noNotes: seatrial.Invariant = {
  ...{ id: 'no-notes', promise: 'Nothing is noted.', nature: 'safety', cases: 'note' },
  judge({ events }) {
    const own = seatrial.ownEvents(events)
    return each(own, ({ at, seen }) => ({ says: `It saw ${String(seen)}.`, at, events: own.map(({ id }) => id) }))
  },
}

test('they open again, and a damaged one does not', () => {
  const { events } = runTrialNow(simWorld, schedule, platform).recording
  const header = { seatrial: 'history', version: 1, world: 'sim', platform: 'mine', schedule } as const
  const text = formatHistory({ header, events })
  expect(parseHistory(text).events).toEqual(events)
  expect(() => parseHistory(text.replace('"mine.note"', '"boot.good"'))).toThrow('not an event (machine: ')
  expect(() => parseHistory(text.replace('"mine.note"', '5'))).toThrow('not an event (kind: ')
})

test('a promise of one’s own sees them, and every format shows them', () => {
  const tried = runTrialNow(simWorld, schedule, platform, { invariants: [noNotes] })
  expect(seatrial.violatedBy(tried.judgement)).toEqual(['no-notes'])
  const about = { world: 'sim', platform: 'mine', directory: 'run', startedAt: new Date(0), wallMs: 0 } as const
  const result = parseResult(JSON.stringify(resultOf(tried, { ...about, called: 'mine' })))
  expect(result.events.map(describeEvent)).toContain('mine.note {"seen":[1]}')
  for (const format of formats) expect(format.render(result, { colour: false })).toContain('It saw 1.')
  const ours = result.events.filter((event) => !('own' in event))
  expect(stepOutcomes(result)).toEqual(stepOutcomes({ ...result, events: ours }))
})
