import { expect, test } from '@jest/globals'
import {
  acquireInWindow,
  acquireUntilHeld,
  bootGood,
  lockDaemon,
  QUICK,
  releaseUntilSure,
  untilOpen,
} from '../index.ts'

const context = { spec: { id: 'm0' }, tuning: QUICK, startsAt: 0 } as never

test.each(Object.entries({ acquireInWindow, acquireUntilHeld, releaseUntilSure, untilOpen, lockDaemon }))(
  '%s says what it takes in place of the context',
  (name, loop) =>
    expect(() => Reflect.apply(loop, undefined, [context])).toThrow(
      `${name}: config is { spec, tuning, startsAt }, expected locksmithConfig(context)`,
    ),
)

test('so does bootGood', () => expect(() => bootGood(context)).toThrow(/bootGood: notices .* expected a Mailbox/))
