// The operations as the package hands them out: a wrong argument throws in the program that gave it, and not in the kernel.

import * as plain from './operation.ts'
import { checked, fieldOf, is, isOperation, isProgram, MAILBOX, NUMBER, optional } from './shapes.ts'
import { type Shape, TEXT, wrong, wrongAmong } from './shapes.ts'

const PROGRAM = is('a program: what a call of a function* returns', isProgram)
const TASK = is('what yield* spawn(…) returns', (value) => Array.isArray(fieldOf(value, 'onEnd')))

const PROGRAMS: Shape = (value) =>
  typeof value !== 'object' || value === null || isProgram(value) || isOperation(value)
    ? wrong(value, 'programs by their names, as in { one: first(), other: second() }')
    : wrongAmong(value, PROGRAM)

export const random: typeof plain.random = checked(plain.random, { bound: NUMBER })
export const spawn: typeof plain.spawn = checked(plain.spawn, { name: TEXT, program: PROGRAM })
export const cancel: typeof plain.cancel = checked(plain.cancel, { task: TASK })
export const join: typeof plain.join = checked(plain.join, { task: TASK })
export const firstOf: typeof plain.firstOf = checked(plain.firstOf, { programs: PROGRAMS })
export const send: typeof plain.send = checked(plain.send, { mailbox: MAILBOX })
export const receive: typeof plain.receive = checked(plain.receive, { mailbox: MAILBOX, withinMs: optional(NUMBER) })
