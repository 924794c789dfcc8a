import { describe, expect, test } from '@jest/globals'
import type { Event } from '../history/event.ts'
import { headline } from './headline.ts'
import type { RunResult } from './result.ts'
import { SampleFleet } from './sample-daemons.ts'
import { SampleHistory } from './sample-history.ts'
import { judgementOf, passingSample, violatedSample } from './sample-result.ts'
import { sampleRun } from './sample-run.ts'

const passing = passingSample()
const hunt = {
  seed: 7,
  runs: 2000,
  ms: 41_000,
  virtualMs: 7_200_000,
  goals: { 'contended-lock': 3 },
  steps: {},
  violated: [],
  undecided: 0,
}

describe('the headline of a run with units', () => {
  const file = '[Service]\nExecStart=/usr/bin/app\n'

  /** Two instances on m0 and m1, which reboot to another release one after the other. */
  function updated(answering: readonly string[]): RunResult {
    const fleet = new SampleFleet()
    const { history } = fleet
    for (const machine of ['m0', 'm1']) {
      history.bootSlot(0, machine, 'a', '1.0.0', 400)
      fleet.submit(16_000, `web@${machine}.service`, file)
      fleet.place(16_100, `web@${machine}.service`, machine)
    }
    for (const [at, machine] of [
      [20_000, 'm0'],
      [60_000, 'm1'],
    ] as const) {
      history.reboot(at, machine)
      history.bootSlot(at + 100, machine, 'b', '1.1.0', 400)
      fleet.start(at + 16_000, `web@${machine}.service`, machine)
    }
    for (const unit of answering) fleet.answers(90_000, `web@${unit}.service`, unit)
    const machines = passing.schedule.topology.machines.slice(0, 2)
    return sampleRun('updated', machines, {}, history)
  }

  test.each([
    [['m0', 'm1'], 'Held: 2 machines updated in turn while 2 of 2 units answered.'],
    [['m0'], 'Held: 2 machines updated in turn while 1 of 2 units answered.'],
    [[], 'Held: 2 machines updated in turn while 2 of 2 units ran.'],
  ])('says how many answered (%j)', (answering, says) => expect(headline(updated(answering))).toBe(says))

  test('says that at times none did', () => {
    const fleet = new SampleFleet()
    fleet.submit(0, 'db.service', file)
    fleet.place(100, 'db.service', 'm0')
    fleet.answers(1000, 'db.service', 'm0')
    fleet.history.reboot(2000, 'm0')
    fleet.start(3000, 'db.service', 'm0')
    fleet.answers(4000, 'db.service', 'm0')
    fleet.history.add(5000, 'conductor', { kind: 'quiet' })
    const machines = passing.schedule.topology.machines.slice(0, 1)
    expect(headline(sampleRun('away', machines, {}, fleet.history))).toBe(
      'Held: 1 machine rebooted while 1 of 1 unit answered, at times none of db.service.',
    )
  })
})

describe('the headline of a run with a release', () => {
  const offered = (channel: string, ...events: readonly Event[]): string => {
    const step = { when: { at: 0 }, do: 'publish', version: '1.1.0', channel } as const
    const history = new SampleHistory()
    history.add(10, 'conductor', { kind: 'step.applied', step: 1, does: 'publish' })
    history.add(20, 'conductor', { kind: 'operator.answered', step: 1, does: 'publish', outcome: 'ok', detail: '' })
    const machines = [{ ...passing.schedule.topology.machines[0]!, channel: 'alpha' }]
    const run = sampleRun('release', machines, {}, history, [step])
    return headline({ ...run, events: [...run.events, ...events] })
  }
  const granted = { kind: 'rollout.granted', machine: 'm0', track: 'alpha', version: '1.1.0', revision: 3 } as const

  test('that nobody was offered says so, and why', () => {
    expect(offered('beta')).toMatch(/ No machine was ever offered 1\.1\.0: no machine follows beta\.$/)
    expect(offered('alpha')).toMatch(/ No machine was ever offered 1\.1\.0\.$/)
  })

  test('that somebody was offered does not', () => {
    expect(offered('alpha', { ...granted, id: 'u/1', source: 'u', seq: 1, at: 30 })).not.toContain('offered')
  })
})

describe('the headline', () => {
  test('of a violation is what the judge says', () => {
    expect(headline(violatedSample())).toMatch(/^Two of three etcd members rebooted at once: m1/)
  })

  test('of a run that held counts machines and faults', () => {
    expect(headline(passing)).toMatch(/^Held: 2 machines rebooted in turn through 3 faults\. /)
  })

  test('does not say "in turn" of machines that rebooted together', () => {
    const together = { ...violatedSample(), judgement: judgementOf({}, 'holds') }
    expect(headline(together)).toBe('Held: 2 machines rebooted, at most 2 at once.')
  })

  test('of a run that held names the steps that were never done', () => {
    const end = ' Never done: operator unlocks m1 (m2 was granted no lock in the storm).'
    expect(headline(passing).slice(-end.length)).toBe(end)
  })

  test('of a run that held names a step that failed, one that nobody knows of, and the windows that never opened', () => {
    const answered = (step: number, outcome: 'fail' | 'unknown'): Event => {
      const stamp = { id: `conductor/${900 + step}`, source: 'conductor', seq: 900 + step, at: 300_000 }
      return { ...stamp, kind: 'operator.answered', step, does: 'ask-reboot', outcome, detail: 'It is late.' }
    }
    const events = [...passing.events, answered(1, 'fail'), answered(2, 'unknown')]
    const judgement = { ...passing.judgement, shutWindows: ['the reboot window of m0 never opened (daily)'] }
    const says = headline({ ...passing, events, judgement })
    expect(says).toMatch(
      / Failed: ask m0 to reboot \(It is late\)\. Not known to be done: ask m1 to reboot \(It is late\)\. The reboot window of m0 never opened \(daily\)\.$/,
    )
  })

  test('of a run whose steps came to nothing says which and why', () => {
    const why = 'nothing was put to the test: publish 1.1.0 to beta: it has to stand on alpha.'
    const { invariants } = passing.judgement
    const untried = { ...invariants[0]!, id: 'put-to-the-test', verdict: { kind: 'undecided', why } } as const
    const judgement = { ...passing.judgement, verdict: 'undecided', invariants: [...invariants, untried] } as const
    expect(headline({ ...passing, judgement })).toBe(
      'Nothing was put to the test: publish 1.1.0 to beta: it has to stand on alpha.',
    )
  })

  test('of a run in which nothing was tried says so', () => {
    const { schedule } = passing
    const empty = { ...passing, events: [], schedule: { ...schedule, steps: [] } }
    expect(headline(empty)).toBe('Held, but nothing was tried: no machine rebooted, no fault took effect, no unit ran.')
  })

  test('does not count a fault that could not show', () => {
    const moot = passing.events.map((event) =>
      event.kind === 'step.witnessed' && event.step === 3 ? ({ ...event, verdict: 'moot' } as const) : event,
    )
    expect(headline({ ...passing, events: moot })).toContain(' through 2 faults.')
  })

  test('tells who waits for ever, and how to end that', () => {
    const waits = [{ machines: ['m1'], says: 'm1 waits for the lock of m0, which is gone', forGood: true, remedy: 'x' }]
    const judgement = { ...passing.judgement, waits }
    expect(headline({ ...passing, judgement })).toContain(
      '. m1 waits for the lock of m0, which is gone (“x” frees it). ',
    )
  })

  test('of a hunt speaks of the hunt', () => {
    expect(headline({ ...passing, hunt })).toBe(
      'Held in 2,000 schedules: 2 h of cluster time in 41 s; 1 of 3 goals met.',
    )
    expect(headline({ ...passing, hunt: { ...hunt, undecided: 4 } })).toContain('2,000 schedules, 4 of them undecided:')
    expect(headline({ ...passing, hunt: { ...hunt, undecided: 4, waiting: 4 } })).toContain(
      '2,000 schedules, 4 of them over while machines still waited to reboot:',
    )
  })

  test('of a hunt says that it was interrupted, and what it saw broken without looking for it', () => {
    expect(headline({ ...passing, hunt: { ...hunt, ended: 'interrupted' } })).toContain(
      '2,000 schedules, until the hunt was interrupted:',
    )
    expect(headline({ ...passing, hunt: { ...hunt, broken: { 'reboot-limit': 3 } } })).toMatch(
      /\. Not looked for, and broken: reboot-limit\.$/,
    )
  })

  test('of a hunt says how many promises it had no case of', () => {
    const judged = Object.fromEntries(passing.judgement.invariants.map(({ id }) => [id, id === 'locks-drain' ? 0 : 9]))
    expect(headline({ ...passing, hunt: { ...hunt, judged } })).toMatch(/; nothing put 1 promise to the test\.$/)
  })

  test('of an undecided run says why', () => {
    const judgement = judgementOf({ 'locks-drain': { kind: 'undecided', why: 'it did not settle.' } }, 'undecided')
    expect(headline({ ...passing, judgement })).toBe(
      'No grounds to say whether “No machine that has booted well still holds a slot”: it did not settle.',
    )
    expect(headline({ ...passing, judgement: judgementOf({}, 'undecided') })).toMatch(/^The run ended before/)
  })

  test('of a run that ended while machines waited says who, and what for', () => {
    const says = 'm1 waits for the lock of m0'
    const judgement = judgementOf({ 'locks-drain': { kind: 'undecided', why: `${says} (“x” frees it)` } }, 'undecided')
    const waits = [{ machines: ['m1'], says, forGood: false, remedy: 'x' }]
    expect(headline({ ...passing, judgement: { ...judgement, waits } })).toBe(
      'The run ended too early to say: m1 waits for the lock of m0 (“x” frees it).',
    )
  })

  test('of a harness fault blames the trial, not the cluster', () => {
    const assumptions = [
      { id: 'history-whole', says: 'The history is whole.', broken: { why: 'm0.1 lacks 4', events: [] } },
    ]
    expect(headline({ ...passing, judgement: { ...judgementOf({}, 'harness-fault'), assumptions } })).toBe(
      'The trial itself failed and says nothing about the cluster: m0.1 lacks 4.',
    )
    const busy = [...assumptions, { id: 'host-kept-up', says: '', broken: { why: 'm0 waited', events: [] } }]
    expect(headline({ ...passing, judgement: { ...judgementOf({}, 'harness-fault'), assumptions: busy } })).toMatch(
      /m0.1 lacks 4. The host was busy: m0 waited.$/,
    )
  })
})

test('a find is told by the promise that it was made small for, whichever others break', () => {
  const broken = (says: string) => ({ kind: 'violated', violation: { says, at: 0, events: [] } }) as const
  const judgement = judgementOf({ 'etcd-quorum': broken('By the way.'), 'locks-drain': broken('Sought.') }, 'violated')
  const run = { ...violatedSample(), judgement }
  expect(headline(run)).toBe('By the way.')
  expect(headline({ ...run, origin: { seed: 1, run: 1, invariant: 'locks-drain' } })).toBe('Sought.')
})
