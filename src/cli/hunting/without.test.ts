import { expect, test } from '@jest/globals'
import { kindsNamed } from './without.ts'

test.each([[['set-clock', 'hang']], [['hang,set-clock']], [['Set-Clock,', ' hang , hang']]])(
  '%j are two kinds',
  (typed) => {
    expect(kindsNamed(typed)).toEqual(['hang', 'set-clock'])
  },
)

test('what is no kind is refused', () => {
  expect(() => kindsNamed(['hang,setclock'])).toThrow('no kind of step "setclock", did you mean "set-clock"?')
  expect(() => kindsNamed(['constructor'])).toThrow('expected some of ask-reboot, ')
  expect(() => kindsNamed([','])).toThrow('no kind of step ""')
})
