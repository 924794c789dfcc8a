import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals'
import fc from 'fast-check'
import { z } from 'zod'
import { record } from '../history/own-events.ts'
import { held, type Invariant, undecided } from '../invariants/invariant.ts'
import type { Platform } from '../machine/platform.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { defineAction, defineFault } from '../schedule/own-kinds.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { expectTrial } from './expect-trial.ts'

const warnings: string[] = []
beforeEach(() => {
  warnings.length = 0
  jest.spyOn(process, 'emitWarning').mockImplementation((says) => void warnings.push(String(says)))
})
afterEach(() => void jest.restoreAllMocks())

const few = { runs: 3, updates: 'never', fleet: 'never', out: '\0' } as const
const trial = expectTrial(reference)
const mine = (judge: Invariant['judge']): readonly Invariant[] => [
  { id: 'mine', promise: 'It is so.', nature: 'safety', cases: 'reboot', judge },
]
const oneReboot: Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: cluster({ both: 3 }), tuning: QUICK },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm1' }],
}

describe('a promise of one’s own', () => {
  /** Undecided in the second run alone. */
  const onceOpen = (cases: number): readonly Invariant[] => {
    let runs = 0
    return mine(() => (++runs === 2 ? undecided('cannot say') : held(cases)))
  }

  test('fails the test where it was undecided and never held', () =>
    expect(trial.toHold({ ...few, invariants: onceOpen(0) })).rejects.toThrow(/UNDECIDED[^]*mine .*cannot say/))

  test('passes without a word where it held in other runs', async () => {
    await trial.toHold({ ...few, invariants: onceOpen(1) })
    expect(warnings).toEqual([])
  })

  test('is left alone by a hunt for another', async () => {
    await trial.toHold({ ...few, invariants: onceOpen(0), invariant: 'no-crash' })
    expect(warnings).toEqual([])
  })

  test('is warned of where it had no case', async () => {
    const invariants = mine(() => held(0))
    await trial.toHold({ ...few, invariants })
    await trial.toHoldOn(oneReboot, { invariants })
    expect(warnings).toEqual([
      expect.stringContaining('mine had no case in 3 schedules'),
      expect.stringContaining('mine had no case in 1 schedule'),
    ])
  })
})

describe('runs', () => {
  test('that there was no time for are warned of', async () => {
    await trial.toHold({ ...few, runs: 500, timeoutMs: 1 })
    expect(warnings).toEqual([expect.stringMatching(/^1 of 500 schedules .*timeoutMs/)])
  })

  test('that are next to none are warned of, though no number was asked for', async () => {
    const { runs: _, ...unnumbered } = few
    await trial.toHold({ ...unnumbered, timeoutMs: 1 })
    expect(warnings).toEqual([expect.stringMatching(/^only 1 schedule ran, .*timeoutMs/)])
  })

  test('are all made without a limit', async () => {
    expect(await trial.toHold({ ...few, timeoutMs: 0 })).toMatchObject({ runs: 3 })
    expect(warnings).toEqual([])
  })
})

describe('a schedule at whose end a machine waits for its window', () => {
  const window = { start: '12:00', length: '1h' }
  const machines = oneReboot.topology.machines.map((machine) => ({ ...machine, window }))
  const waits: Schedule = { ...oneReboot, startsAt: '2026-01-05T00:00:00Z', topology: { machines } }
  const { out } = few

  test('fails, and says how to keep it', () =>
    expect(trial.toHoldOn(waits, { out })).rejects.toThrow(/UNDECIDED[^]*mayWait: true/))

  test('passes where machines may wait', () => trial.toHoldOn(waits, { out, mayWait: true }))

  test('even then not where something else is undecided', async () => {
    const failure = trial.toHoldOn(waits, { out, mayWait: true, invariants: mine(() => undecided('cannot say')) })
    await expect(failure).rejects.toThrow(/UNDECIDED[^]*mine .*cannot say/)
    await expect(failure).rejects.not.toThrow('mayWait')
  })

  test('nor where it misses its goal', () => {
    const kept = { ...waits, expect: { violated: [], goals: ['contended-lock'] } }
    return expect(trial.toHoldOn(kept, { out, mayWait: true })).rejects.toThrow('expected contended-lock to be met')
  })

  test('nor by a text that says no', () =>
    expect(trial.toHoldOn(waits, { out, mayWait: 'false' as never })).rejects.toThrow('options.mayWait is "false"'))
})

test('a fault of one’s own that never took effect is warned of, unless it is left out', async () => {
  const never = defineFault({
    do: 'never',
    schema: z.strictObject({ do: z.literal('never') }),
    arbitrary: () => fc.constant({ do: 'never' as const }),
    words: () => 'do nothing',
    // eslint-disable-next-line require-yield
    *apply() {
      return 'cannot'
    },
  })
  const faults = [never]
  await trial.toHold({ ...few, faults, without: ['never' as never] })
  await trial.toHoldOn(oneReboot, { faults })
  expect(warnings).toEqual([])
  await trial.toHold({ ...few, faults })
  const steps = [...oneReboot.steps, { when: { at: 0 }, do: 'never' }] as Schedule['steps']
  await trial.toHoldOn({ ...oneReboot, steps }, { faults })
  expect(warnings).toEqual([
    expect.stringContaining('no step "never" was applied in 3 schedules'),
    expect.stringContaining('no step "never" was applied in 1 schedule'),
  ])
})

test('an action of one’s own that was never answered ok is warned of', async () => {
  const refused = defineAction({
    do: 'refused',
    schema: z.strictObject({ do: z.literal('refused') }),
    arbitrary: () => undefined,
    words: () => 'ask in vain',
    // eslint-disable-next-line require-yield
    *apply() {
      return { outcome: 'fail', detail: 'no' }
    },
  })
  const steps = [...oneReboot.steps, { when: { at: 0 }, do: 'refused' }] as Schedule['steps']
  await trial.toHoldOn({ ...oneReboot, steps }, { actions: [refused] })
  expect(warnings).toEqual([expect.stringContaining('no step "refused" was seen to take effect in 1 schedule')])
})

describe('a platform whose only piece no machine uses', () => {
  const unused = expectTrial({ ...reference, name: 'mine', chooseSlot: (table) => reference.chooseSlot(table) })

  test.each([
    ['a hunt', () => unused.toHold(few)],
    ['one schedule', () => unused.toHoldOn(oneReboot)],
  ])('is warned of by %s', async (_, tried) => {
    await tried()
    expect(warnings).toEqual(['nothing of "mine" runs here (chooseSlot), only the reference: no machine has a channel'])
  })
})

describe('a daemon that remembers its machine', () => {
  const remembering = (memory: () => Set<string>): Platform => ({
    ...reference,
    *lockDaemon(context, notices) {
      const seen = memory()
      if (!seen.has(context.spec.id)) yield* record({ kind: 'mine.first-boot' })
      seen.add(context.spec.id)
      yield* reference.lockDaemon(context, notices)
    },
  })

  test('in a variable that outlives a reboot is warned of', async () => {
    const ofModule = new Set<string>()
    await expectTrial(remembering(() => ofModule)).toHold(few)
    expect(warnings).toEqual([expect.stringContaining('gave another history')])
  })

  test('for one boot is not', async () => {
    await expectTrial(remembering(() => new Set())).toHold(few)
    expect(warnings).toEqual([])
  })
})
