// Every assumption can fail, and then the trial says nothing of the cluster.

import { describe, expect, test } from '@jest/globals'
import type { Event } from '../history/event.ts'
import { judge, violatedBy } from './judge.ts'
import { events, first, renumber, schedule, unmoved } from './tampered-fixture.ts'

describe('judge', () => {
  test.each<[string, string, (events: readonly Event[]) => readonly Event[]]>([
    ['history-whole', 'a missing event', (all) => all.toSpliced(all.indexOf(first('boot.good')), 1)],
    [
      'world-came-up',
      'a storm that never began',
      (all) => renumber(all.filter((event) => !(event.kind === 'phase' && event.phase === 'storm'))),
    ],
    [
      'faults-witnessed',
      'a fault that was not seen',
      (all) => all.map((event) => (event.kind === 'step.witnessed' ? { ...event, verdict: 'unseen' } : event)),
    ],
    [
      'faults-witnessed',
      'an end that was never looked for',
      (all) => renumber(all.filter((event) => !(event.kind === 'step.witnessed' && event.what === 'end'))),
    ],
    [
      'clocks-agree',
      'a source that runs backwards',
      (all) => all.map((event) => (event.id === first('lock.granted').id ? { ...event, at: 0 } : event)),
    ],
    [
      'clocks-agree',
      'a write seen before it was asked for',
      (all) =>
        renumber(all.map((event) => (event.kind === 'store.put' ? { ...event, source: 'early', at: 1 } : event))),
    ],
    [
      'harness-sound',
      'a fault of the harness',
      (all) => renumber([...all, { ...all.at(-1)!, kind: 'harness.fault', what: 'x', evidence: 'y' }]),
    ],
  ])('%s is broken by %s, and then it is a harness fault', (assumption, _, tamper) => {
    const judgement = judge(schedule, tamper(events))
    expect(judgement.verdict).toBe('harness-fault')
    expect(judgement.assumptions.filter((each) => each.broken).map(({ id }) => id)).toContain(assumption)
  })

  test('an engine that was slow is a harness fault only where a promise did not hold', () => {
    const { id } = first('boot.good')
    const slow = { ...events.at(-1)!, kind: 'harness.fault', what: 'x', evidence: 'y', slow: true } as const
    expect(judge(schedule, renumber([...events, slow])).verdict).toBe('holds')
    const broken = [...events.filter((event) => event.id !== id), slow]
    expect(judge(schedule, renumber(broken)).verdict).toBe('harness-fault')
  })

  const starved = { kind: 'machine.starved', machine: 'm0', waitedMs: 900, ofMs: 1000 } as const
  const andStarved = (all: readonly Event[]) => renumber([...all, { ...all.at(-1)!, ...starved }])

  test('machines that had to wait for a processor are a harness fault only where something did not happen in time', () => {
    expect(judge(schedule, andStarved(events)).verdict).toBe('holds')
    const late = judge(schedule, andStarved(events.flatMap(unmoved)))
    expect(late.verdict).toBe('harness-fault')
    expect(late.assumptions.flatMap((each) => each.broken?.why ?? [])).toEqual([
      'm0 waited for a processor for 900 of 1000 ms',
    ])
    const machines = schedule.topology.machines.map((machine) => ({ ...machine, soakMs: 60_000 }))
    expect(judge({ ...schedule, topology: { machines } }, andStarved(events)).verdict).toBe('violated')
  })

  const brokenIn = (all: readonly Event[]) =>
    judge(schedule, all).assumptions.flatMap(({ id, broken }) => (broken ? id : []))

  test('a busy host is named where the end of a fault was not seen, if it was busy by then', () => {
    const unseen = events.map((event): Event =>
      event.kind === 'step.witnessed' && event.what === 'end' ? { ...event, verdict: 'unseen' } : event,
    )
    expect(brokenIn(andStarved(unseen))).toEqual(['host-kept-up', 'faults-witnessed'])
    expect(brokenIn(renumber([{ ...unseen[0]!, ...starved }, ...unseen]))).toEqual(['faults-witnessed'])
  })

  test('and where the world did not come up', () => {
    const booting = events.slice(0, events.indexOf(first('boot.good')))
    const givenUp = [...booting, { ...booting.at(-1)!, kind: 'harness.fault', what: 'x', evidence: 'y' } as const]
    expect(brokenIn(andStarved(givenUp))).toContain('host-kept-up')
    expect(brokenIn(renumber(givenUp))).not.toContain('host-kept-up')
  })

  test('what must never happen is a violation on a starved host too, and what came late beside it is left open', () => {
    const late = events.flatMap(unmoved)
    const crashed = {
      ...late.at(-1)!,
      source: 'updates.1',
      kind: 'program.crashed',
      machine: 'm0',
      program: 'agent',
      stack: 'TypeError: no',
    } as const
    expect(violatedBy(judge(schedule, renumber([...late, crashed])))).toContain('reboots-happen')
    const judgement = judge(schedule, andStarved([...late, crashed]))
    expect(judgement.verdict).toBe('violated')
    expect(violatedBy(judgement)).toEqual(['no-crash'])
    expect(judgement.invariants.find(({ id }) => id === 'reboots-happen')?.verdict).toEqual({
      kind: 'undecided',
      why: 'it did not come about in time, but m0 waited for a processor for 900 of 1000 ms',
    })
  })

  test('an empty history is a harness fault, not a pass', () =>
    expect(judge(schedule, []).verdict).toBe('harness-fault'))
})
