// For a CI server: a suite for the run, a case for each invariant and each assumption. Undecided and harness fault are
// errors: neither is a pass, and neither is a failure of the platform.

import { XMLBuilder } from 'fast-xml-parser'
import type { InvariantVerdict } from '../../invariants/verdict.ts'
import { chosenSteps, gapWords } from '../chosen-steps.ts'
import { durationsOf, durationWords } from '../durations.ts'
import { describeEvent } from '../event-words.ts'
import { headline } from '../headline.ts'
import { brokeElsewhere, casesOf, casesWords } from '../judged.ts'
import { findWords, otherFinds } from '../other-finds.ts'
import { printable, printableLine, shortened } from '../printable.ts'
import type { RunResult } from '../result.ts'
import { settingWords } from '../setting-words.ts'
import { cutShortWords, type StepOutcome } from '../steps.ts'
import { clock } from '../time-words.ts'
import { unitNotes } from '../unit-notes.ts'
import { unitsSummary } from '../units-summary.ts'
import { versionsAtEnd } from '../versions.ts'
import { type ReportedViolation, violations } from '../violations.ts'
import type { Format } from './format.ts'

const LONGEST_LINE = 1000
const MOST_STEPS = 200

interface Trouble {
  readonly '@message': string
  readonly '@type': string
  readonly '#text': string
}

interface TestCase {
  readonly '@classname': string
  readonly '@name': string
  readonly '@time': string
  readonly failure?: Trouble
  readonly error?: Trouble
  readonly skipped?: { readonly '@message': string }
  readonly 'system-out'?: string
}

export const junitFormat: Format = {
  id: 'junit',
  about: 'for a CI server',
  fileName: 'junit.xml',
  render: renderJunit,
}

function renderJunit(result: RunResult): string {
  const { judgement, schedule, world } = result
  const classname = printableLine(`seatrial.${world}.${schedule.name ?? withoutTimes(result.id)}`)
  const seconds = ((durationsOf(result).wall?.ms ?? 0) / 1000).toFixed(3)
  const troubles = new Map(violations(result).map((violation) => [violation.id, violation]))
  const named = (name: string): Pick<TestCase, '@classname' | '@name' | '@time'> => ({
    '@classname': classname,
    '@name': printableLine(name),
    '@time': '0.000',
  })
  const cases: readonly TestCase[] = [
    ...judgement.invariants.map((invariant) => ({
      ...named(`${invariant.id}: ${invariant.promise}`),
      ...invariantTrouble(result, invariant, troubles.get(invariant.id)),
      ...counted(result, invariant),
    })),
    ...judgement.assumptions.map(({ id, says, broken }) => ({
      ...named(`assumption ${id}: ${says}`),
      ...(broken && { error: trouble(result, 'harness-fault', broken.why, troubles.get(id)) }),
    })),
    ...(result.hunt?.ended === 'interrupted'
      ? [
          {
            ...named('the hunt comes to its end'),
            error: trouble(result, 'interrupted', 'it was interrupted', undefined),
          },
        ]
      : []),
    ...otherFinds(result).map((find) => ({
      ...named(`also found ${find.fingerprint}`),
      failure: {
        '@message': printableLine(find.says),
        '@type': 'violated',
        '#text': printableLine(`${findWords(find)}: ${find.folder}`),
      },
    })),
  ]
  const all = cases.length > 0 ? cases : [{ ...named('run'), ...unjudged(result) }]
  const suite = {
    '@name': classname,
    '@tests': all.length,
    '@failures': all.filter((each) => 'failure' in each).length,
    '@errors': all.filter((each) => 'error' in each).length,
    '@skipped': all.filter((each) => 'skipped' in each).length,
    '@time': seconds,
    '@timestamp': printableLine(result.environment.startedAt),
    properties: {
      property: Object.entries(properties(result)).map(([name, value]) => ({
        '@name': name,
        '@value': printableLine(value),
      })),
    },
    testcase: all,
    'system-out': printable([...caveats(result), steps(result)].join('\n')),
  }
  const builder = new XMLBuilder({
    ignoreAttributes: false,
    attributeNamePrefix: '@',
    format: true,
    suppressEmptyNode: true,
  })
  return builder.build({ '?xml': { '@version': '1.0', '@encoding': 'UTF-8' }, testsuites: { testsuite: suite } })
}

/** A CI server compares runs by their names, and an id begins with when its run did. */
const withoutTimes = (id: string): string => id.replaceAll(/\d{4}-\d\d-\d\d(?:T\d\d-\d\d-\d\d(?:-\d{3})?)?-/g, '')

/** On how much a promise that holds was judged; one by which there was nothing to judge was skipped. */
function counted(result: RunResult, invariant: InvariantVerdict): Partial<TestCase> {
  if (brokeElsewhere(result, invariant.id)) return { skipped: { '@message': 'not looked for, and broken' } }
  const cases = casesWords(result, invariant)
  if (cases === undefined) return {}
  return casesOf(result, invariant) === 0
    ? { skipped: { '@message': cases } }
    : { 'system-out': printableLine(`judged on ${cases}`) }
}

function invariantTrouble(
  result: RunResult,
  { verdict }: InvariantVerdict,
  violation: ReportedViolation | undefined,
): Partial<TestCase> {
  switch (verdict.kind) {
    case 'holds':
      return {}
    case 'violated':
      return { failure: trouble(result, 'violated', verdict.violation.says, violation) }
    case 'undecided':
      return { error: trouble(result, 'undecided', verdict.why, violation) }
  }
}

/** A run that ended before any promise was judged must not look like a suite without failures. */
const unjudged = (result: RunResult): Partial<TestCase> =>
  result.judgement.verdict === 'holds'
    ? {}
    : { error: trouble(result, result.judgement.verdict, headline(result), undefined) }

function trouble(result: RunResult, type: string, says: string, violation: ReportedViolation | undefined): Trouble {
  const lines = (violation?.events ?? [])
    .slice(0, 50)
    .map((event) => `${clock(event.at)}  ${event.id}  ${describeEvent(event)}`)
  const text = [says, '', ...lines, ...(lines.length > 0 ? [''] : []), steps(result), '', `replay: ${result.replay}`]
  return {
    '@message': printableLine(says),
    '@type': type,
    '#text': text.map((line) => shortened(printable(line), LONGEST_LINE)).join('\n'),
  }
}

const caveats = ({ hunt }: RunResult): readonly string[] =>
  (hunt?.caveats ?? []).map((caveat) => `Mind: ${printableLine(caveat)}`)

const steps = (result: RunResult): string =>
  [
    ...settingWords(result),
    ...chosenSteps(result, MOST_STEPS).map((step) => (typeof step === 'number' ? gapWords(step) : stepLine(step))),
  ].join('\n')

function stepLine(step: StepOutcome): string {
  const early = cutShortWords(step)
  return `${step.number}. ${printableLine(step.words)}${early === undefined ? '' : ` (mended ${early})`}`
}

const properties = (result: RunResult): Readonly<Record<string, string>> => ({
  verdict: result.judgement.verdict,
  headline: headline(result),
  platform: result.platform,
  seed: String(result.schedule.seed),
  seatrial: result.environment.seatrial,
  node: result.environment.node,
  duration: durationWords(result),
  replay: result.replay,
  ...atEnd(result),
})

function atEnd(result: RunResult): Readonly<Record<string, string>> {
  const versions = versionsAtEnd(result)
  const units = unitsSummary(result.events)
  return {
    ...(versions === undefined ? {} : { atEnd: versions }),
    ...(units === undefined ? {} : { units }),
    ...Object.fromEntries(unitNotes(result.events).map(({ about, says }) => [about, shortened(says, LONGEST_LINE)])),
  }
}
