import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { API_RULES } from '../../fleet/api/rules.ts'
import { TARGET_STATES } from '../../fleet/unit.ts'
import { nameProblem } from '../../fleet/unit-file/names.ts'
import { combinationProblem } from '../../fleet/x-fleet/index.ts'
import { isAcceptable } from './acceptable.ts'
import { readByJudge } from './requirements.ts'

const names = fc
  .tuple(
    fc.constantFrom('a', 'a@1', 'a@', 'a.b@.c', '@1', 'a b', 'a'.repeat(250)),
    fc.constantFrom('service', 'service', 'socket', 'timer', 'path', 'mount', 'automount', 'device', 'target', 'conf'),
  )
  .map((parts) => parts.join('.'))

const PLAIN = [
  ...['MachineID=m0', 'MachineOf=db.service', 'Global=true', 'Global=false', 'MachineMetadata=zone=a'],
  ...['Conflicts=web*', 'Conflicts=d?.service', 'Replaces=old.service', 'Replaces=db.service'],
]
const ODD = [
  'MachineID=',
  'MachineOf=%i',
  'MachineOf=',
  'Conflicts=%i',
  'Conflicts=[',
  'Conflicts=',
  'Replaces=',
  'Global=%i',
]

/** Whether the judge owes it, and whether the reference takes it. */
const verdicts = (lines: readonly string[]) =>
  fc
    .tuple(names, fc.subarray([...lines], { maxLength: 3 }), fc.constantFrom(...TARGET_STATES))
    .map(([name, some, state]) => {
      const unit = readByJudge(name, `[Unit]\nDescription=a\n[X-Fleet]\n${some.join('\n')}\n`)
      const problem = nameProblem(name) ?? combinationProblem(unit.options) ?? API_RULES.whyNotActive(name, state)
      return { name, some, state, isOwed: isAcceptable(unit, state), isTaken: problem === undefined }
    })

test('of usual units the judge owes just those that fleet takes', () =>
  fc.assert(
    fc.property(verdicts(PLAIN), ({ isOwed, isTaken }) => expect(isOwed).toBe(isTaken)),
    { numRuns: 2_000 },
  ))

test('and of odd ones none that it refuses', () =>
  fc.assert(
    fc.property(verdicts([...PLAIN, ...ODD]), ({ isOwed, isTaken }) => expect(isOwed && !isTaken).toBe(false)),
    { numRuns: 2_000 },
  ))
