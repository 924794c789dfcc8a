import { describe, expect, test } from '@jest/globals'
import type { CommandEnded, WorkloadEvent } from './events.ts'
import { goalsOf, judge } from './judge.ts'
import { readSdkLines } from './sdk-output.ts'

const ended = (
  command: string,
  code: number | undefined,
  output = '',
  more: Partial<CommandEnded> = {},
): CommandEnded => ({
  ...{ kind: 'command.ended', at: 7, run: 1, command, output },
  ...(code === undefined ? {} : { code }),
  ...more,
})

/** As antithesis-sdk-go 0.9 writes it, and its tool that lists a program's assertions. */
const said = (name: string, type: string, mustHit: boolean, condition: boolean, hit = true, details = '{}'): string =>
  `{"antithesis_assert":{"location":{"class":"main","function":"main","file":"shop/main.go","begin_line":11,"begin_column":0},"assert_type":"${type}","display_type":"X","message":"${name}","id":"${name}","hit":${hit},"must_hit":${mustHit},"condition":${condition},"details":${details}}}`

describe('what programs assert', () => {
  test('breaks a promise, keeps it, or meets a goal', () => {
    const lines = [
      '{"antithesis_sdk":{"language":{"name":"Go","version":"go1.26.8"},"protocol_version":"1.1.0","sdk_version":"0.9.0"}}',
      said('Go application under test compiled with CGO enabled', 'always', true, false),
      '{"antithesis_setup":{"status":"complete","details":{"nodes":3}}}',
      ...[
        said('no write is lost', 'always', true, true),
        said('no write is lost', 'always', true, false, true, '{"lost":2}'),
      ],
      ...[said('few retries', 'always', true, true), said('few retries', 'always', true, true)],
      ...[said('never asked', 'always', true, false, false), said('may be asked', 'always', false, false, false)],
      ...[said('two leaders', 'reachability', false, false, false), said('a gap', 'reachability', false, false)],
      ...[said('a leader left', 'sometimes', true, false), said('a retry', 'sometimes', true, false)],
      ...[said('a retry', 'sometimes', true, true), said('cached', 'reachability', true, true)],
      said('evicted', 'reachability', true, false, false),
      '{"antithesis_guidance":{"guidance_data":{"left":0},"id":"few retries","hit":true}}',
      ...[
        '{"rolled over":{"value":7}}',
        '',
        'no JSON',
        '\0\0\0',
        '[1]',
        '{"antithesis_assert":{"assert_type":"always","hit":tr',
      ],
    ]
    const events = readSdkLines(
      lines.map((line) => `${line}\r`),
      40,
    )
    const { promises, goals } = judge(events)
    expect(promises.map(({ says, verdict, cases }) => `${says}: ${verdict}, ${cases}`)).toEqual([
      'always: few retries: held, 2',
      'always: may be asked: not-tried, 0',
      'always: never asked: not-tried, 0',
      'always: no write is lost: violated, 2',
      'never reached: a gap: violated, 1',
      'never reached: two leaders: held, 1',
    ])
    expect(promises[3]).toMatchObject({ at: 40, why: 'at shop/main.go:11, with {"lost":2}' })
    expect(goals.flatMap(({ says, met }) => (met ? [says] : []))).toEqual([
      ...['looked at: few retries', 'looked at: no write is lost', 'reached: cached', 'sometimes: a retry'],
    ])
    expect(goals.flatMap(({ says, met }) => (met ? [] : [says]))).toEqual([
      ...['looked at: never asked', 'reached: evicted', 'sometimes: a leader left'],
    ])
    expect(events.flatMap((event) => (event.kind === 'milestone' ? [event.name] : []))).toEqual([
      'setup complete',
      'rolled over',
    ])
  })

  test('may be written without an SDK, by what it must say', () => {
    const line =
      '{"antithesis_assert": {"assert_type": "always", "message": "no order is lost", "condition": false, "details": {"order": 7}}}'
    expect(judge(readSdkLines([line], 5)).promises).toMatchObject([{ verdict: 'violated', why: 'with {"order":7}' }])
  })

  test.each([
    ['"assert_type": "always", "condition": false', 'violated'],
    ['"assert_type": "Always", "condition": "True", "id": 7', 'held'],
    ['"assert_type": "always", "condition": 1, "details": null', 'held'],
    ['"assert_type": "always_or_unreachable", "condition": 0, "details": {"NaN": NaN, "x": -Infinity}', 'violated'],
    ['"assert_type": "unreachable"', 'violated'],
  ])('is read as SDKs and scripts write it: %s', (fields, verdict) => {
    const events = readSdkLines([`{"antithesis_assert": {"message": "m", ${fields}}}`], 5)
    expect(judge(events).promises).toMatchObject([{ verdict }])
  })

  test.each([
    ['"message": "m", "assert_type": "alway", "condition": false', 'assert_type: expected always, '],
    ['"message": "m", "assert_type": "always", "condition": "maybe"', 'condition: expected true or false'],
    ['"message": "m", "assert_type": "always", "conditon": false', 'it has no condition'],
    ['"assert_type": "always", "condition": false', 'it has no message'],
  ])('is never passed over where it cannot be read: %s', (fields, why) => {
    expect(() => readSdkLines([`{"antithesis_assert": {${fields}}}`], 5)).toThrow(why)
  })

  test('is a goal of the whole hunt, which one run meets', () => {
    const runs = [false, true, false].map((met) => judge(readSdkLines([said('a retry', 'sometimes', true, met)], 5)))
    expect(runs.map(({ goals }) => goals[0]?.met)).toEqual([false, true, false])
    expect(goalsOf(runs)).toMatchObject([{ met: true, at: 5 }])
  })
})

describe('how commands end', () => {
  const verdictOf = (...events: WorkloadEvent[]) => judge(events).promises[0]

  test('any code but 0 breaks a promise, and being stopped does not', () => {
    const name = 'parallel_driver_a'
    expect(verdictOf(ended(name, 0), ended(name, 3, 'lost\n'))).toMatchObject({
      verdict: 'violated',
      why: 'ended with code 3: lost',
    })
    expect(verdictOf(ended(name, 0), ended(name, undefined, '', { because: 'lost' }))).toMatchObject({
      verdict: 'held',
      cases: 1,
    })
    expect(verdictOf(ended(name, undefined, '', { because: 'over' }))).toMatchObject({ verdict: 'not-tried', cases: 0 })
    expect(verdictOf({ kind: 'command.started', at: 1, run: 1, command: name })).toMatchObject({ verdict: 'not-tried' })
  })

  test('services that have not recovered after all the time that there is never will', () => {
    expect(verdictOf(ended('eventually_a', undefined, '', { because: 'late' }))?.verdict).toBe('violated')
  })

  test('a failed set-up says nothing about the services', () => {
    const { unready, promises } = judge([ended('first_a', 1, 'no such host')])
    expect([unready, promises]).toEqual(['first_a ended with code 1: no such host', []])
  })

  test('the same bug has the same fingerprint, whatever its values, and another bug has another', () => {
    const python = (error: string) =>
      `connected to 10.0.0.${error.length}\nTraceback (most recent call last):\n  File "a", line ${error.length}\n${error}\n`
    const rust = (line: number, error: string) =>
      `thread 'main' (${line}) panicked at src/main.rs:${line}:5:\n${error}\nnote: run with RUST_BACKTRACE=1\n`
    const of = (output: string) => verdictOf(ended('serial_driver_a', 1, output))?.fingerprint
    expect(of(python('AssertionError: key k17 is 4, not 5'))).toBe(of(python('AssertionError: key k3 is 12, not 13')))
    expect(of(python('AssertionError: key k17 is 4, not 5'))).not.toBe(of(python('AssertionError: 2 leaders')))
    expect(of(rust(7, 'lost 3 writes'))).toBe(of(rust(9, 'lost 4 writes')))
    expect(of('panic: lost 3\n\ngoroutine 1 [running]:\nmain.main()\n\t/a.go:7 +0x1d\nexit status 2')).toBe(
      'exit: serial_driver_a: code 1: panic: lost #',
    )
  })
})

test('a last check that was not drawn is listed as not tried', () =>
  expect(judge([ended('finally_a', 0)], ['finally_a', 'finally_b']).promises).toMatchObject([
    { id: 'exit: finally_a', verdict: 'held' },
    { id: 'exit: finally_b', verdict: 'not-tried' },
  ]))
