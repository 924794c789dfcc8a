import { expect, test } from '@jest/globals'
import type { Expectation } from '../schedule/schedule.ts'
import { formats } from './formats/index.ts'
import { terminalFormat } from './formats/terminal.ts'
import { headline } from './headline.ts'
import type { RunResult } from './result.ts'
import { passingSample, violatedSample } from './sample-result.ts'
import { foremost } from './violations.ts'

const expecting = (result: RunResult, expected: Expectation): RunResult => ({
  ...result,
  schedule: { ...result.schedule, expect: expected },
})

test.each(formats.filter(({ id }) => id !== 'json'))('$id says what was expected in vain', ({ render }) => {
  const result = expecting(passingSample(), { violated: ['soak'], goals: ['lost'] })
  expect(render(result, { colour: false })).toContain(
    'Expected soak to break, and it did not. Expected lost to be met, and it was not.',
  )
})

test('so does a run that broke another promise, and still says that once', () => {
  const { id = '', says = '' } = foremost(violatedSample()) ?? {}
  const result = expecting(violatedSample(), { violated: [id, 'soak'] })
  expect(headline(result)).toBe(`${says} Expected soak to break, and it did not.`)
  expect(terminalFormat.render(result, { colour: false }).split(says)).toHaveLength(2)
})

test('a trial that failed itself does not say what came of the cluster', () => {
  const result = expecting(passingSample(), { violated: ['soak'] })
  expect(headline({ ...result, judgement: { ...result.judgement, verdict: 'harness-fault' } })).not.toContain('soak')
})
