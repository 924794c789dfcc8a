import { expect, test } from '@jest/globals'
import { violatedBy } from '../harness/judge.ts'
import type { RunResult } from '../reporting/result.ts'
import { passingSample, violatedSample } from '../reporting/sample-result.ts'
import { whyNotAgain } from './replayed.ts'

const [broken, held] = [violatedSample(), passingSample()]
const inWorld = (world: RunResult['world'], run: RunResult): RunResult => ({ ...run, world })

test.each([
  ['sim', 'docker'],
  ['docker', 'sim'],
  ['docker', 'docker'],
] as const)('a find of %s that holds in %s is not taken for mended', (was, is) => {
  expect(whyNotAgain(inWorld(was, broken), inWorld(is, held), 'my runs/a')).toEqual([
    expect.stringMatching(`^${violatedBy(broken.judgement).join(', ')} did not break this time`),
    expect.stringMatching(/: npx seatrial hunt --around 'my runs\/a'$/),
  ])
})

test.each<[string, RunResult, RunResult]>([
  ['the simulation has played both', inWorld('sim', broken), inWorld('sim', held)],
  ['it broke again', broken, inWorld('docker', broken)],
  ['it had held', held, inWorld('docker', broken)],
  [
    'the harness failed',
    broken,
    { ...held, world: 'docker', judgement: { ...held.judgement, verdict: 'harness-fault' } },
  ],
])('nothing is said of chance where %s', (_, before, now) => expect(whyNotAgain(before, now, 'a')).toEqual([]))
