import { describe, expect, test } from '@jest/globals'
import { XMLParser, XMLValidator } from 'fast-xml-parser'
import type { Judgement } from '../../invariants/verdict.ts'
import { parseResult } from '../result-codec.ts'
import type { RunResult } from '../result.ts'
import { hostile, hostileResult } from '../sample-hostile.ts'
import { judgementOf, longSample, passingSample, violatedSample } from '../sample-result.ts'
import { thousands } from '../time-words.ts'
import { harms } from './harms-fixture.ts'
import { formatOf, formats } from './index.ts'

const plain = { colour: false }
const violated = violatedSample()
const passing = passingSample()

const JUDGEMENTS: Readonly<Record<Judgement['verdict'], Judgement>> = {
  holds: passing.judgement,
  violated: violated.judgement,
  undecided: judgementOf({ 'locks-drain': { kind: 'undecided', why: 'it did not settle within 30 min' } }, 'undecided'),
  'harness-fault': {
    ...judgementOf({}, 'harness-fault'),
    assumptions: [
      {
        id: 'faults-witnessed',
        says: 'Every fault was witnessed.',
        broken: { why: 'step 3 was not seen', events: ['conductor/4', 'nowhere/1'] },
      },
    ],
  },
}

const hunt = {
  seed: 7,
  runs: 2000,
  ms: 41_000,
  virtualMs: 9e8,
  goals: { [hostile(9)]: 3 },
  steps: { cut: 4 },
  violated: [],
  undecided: 1,
  finds: [1, 2].map((n) => ({
    ...{
      fingerprint: `locks-drain: ${n}`,
      invariant: 'locks-drain',
      says: `m${n} still holds a slot`,
      seed: 7,
      run: n,
    },
    ...{ times: 3, steps: 2, ...(n > 1 && { folder: `finds/${n}-locks-drain` }) },
  })),
}

const cases: readonly (readonly [string, RunResult])[] = [
  ...Object.values(JUDGEMENTS).map(
    (judgement) => [`verdict ${judgement.verdict}`, { ...violated, judgement }] as const,
  ),
  ['a hunt', { ...passing, hunt }],
  ['no events', { ...violated, events: [] }],
  [
    'nothing judged',
    { ...violated, events: [], judgement: { verdict: 'undecided', assumptions: [], invariants: [], goals: [] } },
  ],
  ['half a history', { ...violated, events: violated.events.slice(0, 31) }],
  ['a history without its beginning', { ...passing, events: passing.events.slice(40) }],
  ['no steps', { ...violated, schedule: { ...violated.schedule, steps: [] } }],
]

describe.each(formats)('the format $id', ({ id, render }) => {
  test.each(cases)('renders %s, and the same bytes again', (_, result) => {
    const text = render(result, plain)
    expect(text).not.toBe('')
    expect(text.isWellFormed()).toBe(true)
    expect(render(structuredClone(result), plain)).toBe(text)
  })

  test('lets no name break out, or be more than a name', () => {
    const text = render(hostileResult(violated, hunt), plain)
    expect(harms(id, text)).toEqual([])
  })

  test('is bounded with 10,000 events', () => {
    const long = longSample(10_000)
    expect(long.events.length).toBeGreaterThanOrEqual(10_000)
    expect(render(long, plain).length).toBeLessThan(6_000_000)
  })

  test('is bounded where every event says much', () => {
    const stack = 'x'.repeat(50_000)
    const events = Array.from({ length: 3000 }, (_, index) => {
      const stamp = { id: `m0.1/${index + 1}`, at: index * 1000, source: 'm0.1', seq: index + 1 }
      return { ...stamp, kind: 'program.crashed', program: 'agent', stack } as const
    })
    const bound = id === 'json' ? Number.POSITIVE_INFINITY : 6_000_000 // JSON is the data itself, whole
    expect(render({ ...violated, events }, plain).length).toBeLessThan(bound)
  })
})

test.each(formats)('the format $id lists what else a hunt found, and says where', ({ render }) => {
  const text = render({ ...violated, hunt }, plain)
  expect(text.replaceAll('\\', '')).toContain('m2 still holds a slot')
  expect(text).toContain('finds/2-locks-drain')
})

test('the formats have different ids and files, and each is found by its own', () => {
  expect(new Set(formats.map(({ fileName }) => fileName)).size).toBe(formats.length)
  expect(new Set(formats.map(({ id }) => id)).size).toBe(formats.length)
  for (const format of formats) expect(formatOf(format.id)).toBe(format)
  expect(formatOf('pdf')).toBeUndefined()
})

describe('json', () => {
  test('reads back as the same result', () => {
    expect(parseResult(rendered('json', violated))).toEqual(violated)
  })
})

describe('terminal', () => {
  test('needs few lines for a run that held, and ends with the replay command', () => {
    const lines = rendered('terminal', passing).trimEnd().split('\n')
    expect(lines.length).toBeLessThanOrEqual(30)
    expect(lines.at(-1)).toContain(passing.replay)
  })

  test('needs few lines even with many promises, goals and steps', () => {
    const { judgement, schedule } = passing
    const many = <T>(list: readonly T[]): readonly T[] => Array.from({ length: 20 }, () => list).flat()
    const crowded = {
      ...passing,
      judgement: { ...judgement, invariants: many(judgement.invariants), goals: many(judgement.goals) },
      schedule: { ...schedule, steps: many(schedule.steps) },
    }
    expect(rendered('terminal', crowded).trimEnd().split('\n').length).toBeLessThanOrEqual(30)
  })

  test('shows the offending events in words', () => {
    expect(rendered('terminal', violated)).toContain('01:01.590  m2 begins to reboot')
  })

  test('has colours only when told so', () => {
    const format = formatOf('terminal')
    expect(format?.render(violated, { colour: true })).toContain('\u001b[31m')
    expect(format?.render(violated, { colour: false })).not.toContain('\u001b')
  })
})

describe('junit', () => {
  test.each([...cases, ['hostile names', hostileResult(violated, hunt)] as const])(
    'is valid XML for %s',
    (_, result) => {
      expect(XMLValidator.validate(rendered('junit', result))).toBe(true)
    },
  )

  test.each([
    ['violated', 'failures'],
    ['undecided', 'errors'],
    ['harness-fault', 'errors'],
  ] as const)('counts %s among the %s', (verdict, where) => {
    expect(suiteOf({ ...violated, judgement: JUDGEMENTS[verdict] })[`@_${where}`]).toBe('1')
  })

  test('has the same names for the same trial whenever it runs, so that a CI server can compare them', () => {
    const { name: _, ...schedule } = passing.schedule
    const namesAt = (id: string, startedAt: string): readonly string[] => {
      const environment = { ...passing.environment, startedAt }
      const text = rendered('junit', { ...passing, id, schedule, environment, duration: { wallMs: 5, virtualMs: 7 } })
      return [...text.matchAll(/ (?:class)?name="([^"]*)"/g)].map(([, name = '']) => name)
    }
    const names = namesAt('2026-04-01T09-30-00-123-hunt-reference-sim', '2026-04-01T09:30:00.123Z')
    expect(names[0]).toBe('seatrial.sim.hunt-reference-sim')
    expect(namesAt('2026-05-02T10-31-01-456-hunt-reference-sim', '2026-05-02T10:31:01.456Z')).toEqual(names)
  })

  test('a run that was never judged is no pass', () => {
    const judgement: Judgement = { verdict: 'undecided', assumptions: [], invariants: [], goals: [] }
    expect(suiteOf({ ...violated, judgement })).toMatchObject({ '@_tests': '1', '@_errors': '1' })
  })
})

describe('html', () => {
  test('needs nothing but itself', () => {
    const text = rendered('html', violated)
    expect(text).toContain("default-src 'none'")
    expect(text).not.toMatch(/(?:src|href)="(?!#)/)
    expect(text).not.toMatch(/https?:/)
  })

  interface Data {
    readonly first: number
    readonly sources: readonly string[]
    readonly kinds: readonly string[]
    readonly rows: readonly (readonly [number, number, number, number, string, object])[]
  }
  const dataIn = (page: string): Data =>
    JSON.parse(/<script type="application\/json" id="data">(.*?)<\/script>/s.exec(page)?.[1] ?? '') as Data

  test('carries the whole history as data', () => {
    const long = longSample(30_000)
    const { rows, sources, kinds } = dataIn(rendered('html', long))
    const events = rows.map(([at, source, seq, kind, , fields]) => {
      const name = sources[source]
      return { id: `${name}/${seq}`, at, source: name, seq, kind: kinds[kind], ...fields }
    })
    expect(events).toEqual(long.events)
  })

  test('says what it lacks of a history that is too long for a page, and links to nothing of that', () => {
    const { events, ...run } = longSample(12_000)
    const stack = 'x'.repeat(2000)
    const wordy = events.map((event, index) =>
      index % 4 === 0 ? ({ ...event, kind: 'program.crashed', program: 'agent', stack } as const) : event,
    )
    const ends = [events[0]!.id, events.at(-1)!.id]
    const broken = { kind: 'violated', violation: { says: 'it broke', at: 0, events: ends } } as const
    const judgement = judgementOf({ 'etcd-quorum': broken }, 'violated')
    const page = rendered('html', { ...run, judgement, events: wordy })
    const { first, rows } = dataIn(page)
    const end = first + rows.length
    expect(end).toBeLessThan(events.length)
    expect(page).toContain(
      `This page has the events 1 to ${thousands(end)} of ${thousands(events.length)}. All are in history.jsonl`,
    )
    expect(page).toContain(`event ${events.length}, which only history.jsonl has`)
    for (const [, place] of page.matchAll(/href="#e(\d+)"/g)) expect(Number(place)).toBeLessThan(end)
  })
})

function rendered(id: string, result: RunResult): string {
  return formatOf(id)?.render(result, plain) ?? ''
}

function suiteOf(result: RunResult): Readonly<Record<string, unknown>> {
  const parsed = new XMLParser({ ignoreAttributes: false }).parse(rendered('junit', result)) as {
    readonly testsuites: { readonly testsuite: Readonly<Record<string, unknown>> }
  }
  return parsed.testsuites.testsuite
}

test.each(formats)('$id says what a hunt warned of', ({ render }) => {
  const tally = { seed: 1, runs: 1, ms: 1, virtualMs: 1, goals: {}, steps: {}, violated: [], undecided: 0 }
  expect(render({ ...passing, hunt: { ...tally, caveats: ['all may be down'] } }, plain)).toContain('all may be down')
})
