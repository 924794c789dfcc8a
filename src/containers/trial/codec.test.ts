import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { clash, faultScheduleArbitrary } from './arbitrary.ts'
import { FaultScheduleInvalid, faultScheduleOf, formatFaultSchedule, misfit, parseFaultSchedule } from './codec.ts'
import { endOf, type FaultStep } from './schedule.ts'

const step = { at: '1s', do: 'cut', service: 'a', peer: 'b', for: '3s' }
const schedule = (fields: object, ...steps: object[]) =>
  JSON.stringify({ seatrial: 'container-schedule', version: 1, steps, ...fields })

test('a drawn schedule fits its services, can be played as it is, and is read back as it was written', () => {
  const services = ['db', 'web', 'queue']
  fc.assert(
    fc.property(faultScheduleArbitrary({ services, lastsMs: 15_000 }), (drawn) => {
      expect(parseFaultSchedule(formatFaultSchedule(drawn))).toEqual(drawn)
      expect(misfit(drawn, services)).toBeUndefined()
      expect(drawn.steps.every((each) => endOf(each) <= drawn.lastsMs)).toBe(true)
      for (const [index, one] of drawn.steps.entries()) {
        expect(drawn.steps.slice(index + 1).some((other) => clash(one, other))).toBe(false)
      }
    }),
  )
})

test('what begins in the moment in which a container goes down is in its way, whichever was drawn first', () => {
  const hang: FaultStep = { atMs: 3_000, fault: { do: 'hang', service: 'a', forMs: 2_000 } }
  const slow: FaultStep = { atMs: 3_000, fault: { do: 'slow', service: 'a', forMs: 2_000, delayMs: 50 } }
  expect([clash(hang, slow), clash(slow, hang)]).toEqual([true, true])
})

test('schedules have faults that overlap, that follow one another, and that hit the same service again', () => {
  const drawn = fc.sample(faultScheduleArbitrary({ services: ['a', 'b'], lastsMs: 15_000 }), { seed: 1, numRuns: 300 })
  const pairs = drawn.flatMap(({ steps }) => steps.slice(1).map((next, index) => [steps[index] ?? next, next] as const))
  const having = (
    holds: (typeof pairs)[number] extends readonly [infer S, infer S] ? (a: S, b: S) => boolean : never,
  ) => pairs.filter(([one, other]) => holds(one, other)).length
  expect(having((one, other) => other.atMs < endOf(one))).toBeGreaterThan(50)
  expect(having((one, other) => other.atMs >= endOf(one) && other.atMs <= endOf(one) + 1_500)).toBeGreaterThan(50)
  expect(having((one, other) => one.fault.do === other.fault.do)).toBeGreaterThan(50)
})

test('the only service is cut from its clients', () => {
  const drawn = fc.sample(faultScheduleArbitrary({ services: ['a'], lastsMs: 9_000 }), { seed: 1, numRuns: 200 })
  const peers = drawn.flatMap(({ steps }) => steps).flatMap(({ fault }) => (fault.do === 'cut' ? [fault.peer] : []))
  expect(new Set(peers)).toEqual(new Set([undefined]))
})

test('what people write in their own way is the same schedule', () => {
  const plain = parseFaultSchedule(schedule({ lasts: '10s' }, step))
  const own = { at: '1000ms', do: 'cut', service: 'a', peer: 'b', for: '0.05 min', direction: null }
  expect(parseFaultSchedule(schedule({ lasts: '10 s', about: null, $schema: 'x.json' }, own))).toEqual(plain)
  expect(parseFaultSchedule(schedule({}, { ...step, at: 0 })).steps[0]?.atMs).toBe(0)
  const loses = { at: '1s', do: 'lose-packets', service: 'a', share: '30%', for: '3s' }
  expect(parseFaultSchedule(schedule({}, loses)).steps[0]?.fault).toMatchObject({ share: 0.3 })
})

test.each([
  ['[]', /^has no field "seatrial", expected "seatrial": "container-schedule"$/],
  ['{', /^not JSON \(line 1: .*\), expected a schedule of container faults$/],
  ['{"seatrial":"schedule","version":1}', /about seatrial's own machines; with --compose expected/],
  [schedule({ version: 2 }), /^version: is 2, expected 1$/],
  [schedule({}, { ...step, do: 'kil' }), /^steps\[0\]\.do: there is no fault "kil", expected one of kill, restart/],
  [schedule({}, { ...step, do: 'restrat' }), /^steps\[0\]\.do: there is no fault "restrat", did you mean "restart"\?$/],
  [
    schedule({}, { ...step, for: 3 }),
    /^steps\[0\]\.for: is 3, expected a duration, such as 3s or 250ms, so 3s or 3ms$/,
  ],
  [schedule({}, { at: '1s', do: 'kill', service: 'a' }), /^steps\[0\]\.for: expected a duration, such as 3s or 250ms$/],
  [schedule({}, { ...step, do: 'kill' }), /^steps\[0\]: .*"peer"/],
  [
    schedule({}, { ...step, do: 'lose-packets', peer: undefined, share: 30 }),
    /share: is 30, expected a share, such as 30%$/,
  ],
])('%s is refused in one line with the place', (text, message) => {
  expect(() => parseFaultSchedule(text)).toThrow(FaultScheduleInvalid)
  expect(() => parseFaultSchedule(text)).toThrow(message)
})

test('a schedule for other services says which one is not there', () => {
  const read = (fields: object) => faultScheduleOf(JSON.parse(schedule({}, { ...step, ...fields })))
  expect(misfit(read({}), ['a', 'c'])).toBe('steps[0]: there is no service "b", expected one of a, c')
  expect(misfit(read({ service: 'wbe', peer: 'b' }), ['web1', 'wbee', 'b'])).toMatch(/no service "wbe"/)
  expect(misfit(read({ peer: 'a' }), ['a', 'b'])).toBe('steps[0].peer: "a" cannot be cut from itself')
})
