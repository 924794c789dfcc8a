// Pieces of one's own, held to what their types say that they return. Otherwise whoever calls them would stumble, in our source.

import type { Platform } from '../../machine/platform.ts'
import { reference } from '../../machine/reference.ts'
import type { Program } from '../../runtime/operation.ts'
import {
  fieldOf,
  fields,
  FUNCTION,
  is,
  isAwaitable,
  isProgram,
  NUMBER,
  oneOf,
  type Shape,
} from '../../runtime/shapes.ts'
import { returned } from './failures.ts'

const EXPECTED = 'a program: the piece is a generator, written with a star'
const PROGRAM = is(EXPECTED, isProgram)
/** Of a piece that is only waited for by `yield*`, as an operation is too. */
const AWAITED = is(EXPECTED, isAwaitable)

const SLOT = fields({ slot: oneOf('a', 'b') }, "{ kind: 'boot', slot, table, write } or { kind: 'none' }")
const ATTRIBUTES = fields({ priority: NUMBER, tries: NUMBER })
const TABLE = fields({ table: fields({ a: ATTRIBUTES, b: ATTRIBUTES }) })
const NEXT_BOOT: Shape = (value) =>
  fieldOf(value, 'kind') === 'none' ? undefined : (SLOT(value) ?? (fieldOf(value, 'write') ? TABLE(value) : undefined))

const SERVICE = fields({ omaha: FUNCTION }, '{ omaha, admin }')

const PIECES = {
  chooseSlot: NEXT_BOOT,
  proveBoot: AWAITED,
  lockDaemon: PROGRAM,
  updateEngine: PROGRAM,
  openUpdates: SERVICE,
  answerFleetLock: PROGRAM,
}

const OF_FLEET = {
  openCache: fields({ run: FUNCTION }, '{ snapshot, subscribe, fresh, run }'),
  openSession: fields({ run: FUNCTION }, '{ lease, validUntil, subscribe, run, leave }'),
  engine: PROGRAM,
  agent: PROGRAM,
  answerApi: AWAITED,
}

const REPLY = fields({ status: NUMBER }, '{ status, body }')

/** What the programs end with that answer a request. */
const ANSWERS: Readonly<Record<string, Shape>> = {
  answerFleetLock: REPLY,
  answerApi: REPLY,
  omaha: fields({ apps: is('a list', Array.isArray) }, '{ protocol, server, daystart, apps }'),
  admin: REPLY,
}

/** Of a platform without a fleet, which shows only where a machine runs units. The daemon opens its cache first. */
export const NO_FLEET: Platform['fleet'] = {
  ...reference.fleet,
  openCache: () => {
    const error = new TypeError(
      'the platform has no fleet, expected one where a machine runs units, such as reference.fleet',
    )
    error.stack = `TypeError: ${error.message}` // the lines would be ours
    throw error
  },
}

/** The same platform, whose pieces throw where they return something else. The reference's are left as they are. */
export function checkedPieces(platform: Platform): Platform {
  const fleet = fieldOf(platform, 'fleet') ? checkedAmong(platform.fleet, reference.fleet, OF_FLEET) : NO_FLEET
  const all = checkedAmong(platform, reference, PIECES)
  return fleet === platform.fleet ? all : withPieces(all, reference, [['fleet', fleet]])
}

function checkedAmong<Pieces extends object>(pieces: Pieces, known: Pieces, shapes: Record<string, Shape>): Pieces {
  const own = Object.entries(shapes).flatMap(([name, shape]) => {
    const piece = fieldOf(pieces, name)
    if (typeof piece !== 'function' || piece === fieldOf(known, name)) return []
    const apply = (_: unknown, __: unknown, given: unknown[]): unknown => {
      try {
        const made = resultOf(name, shape, Reflect.apply(piece, pieces, given))
        return shape === SERVICE ? checkedService(made) : made
      } catch (error) {
        if (shape !== SERVICE) throw error
        return crashing(error)
      }
    }
    return [[name, new Proxy(piece, { apply })] as const] // it keeps what is said of it, such as keepsTurns
  })
  return own.length === 0 ? pieces : withPieces(pieces, known, own)
}

/** An instance of a class has some of its pieces from its prototype, which spreading would leave behind. */
function withPieces<Pieces extends object>(
  pieces: Pieces,
  known: Pieces,
  own: readonly (readonly [string, unknown])[],
): Pieces {
  const inherited = [...Object.keys(known), 'programs'].map((name) => [name, fieldOf(pieces, name)] as const)
  return { ...pieces, ...Object.fromEntries([...inherited.filter(([, piece]) => piece !== undefined), ...own]) }
}

function resultOf(name: string, shape: Shape, value: unknown): unknown {
  returned(name, shape, value)
  const answer = ANSWERS[name]
  return answer && isAwaitable(value) ? answering(name, answer, value as Program<unknown>) : value
}

function* answering(name: string, shape: Shape, program: Program<unknown>): Program<unknown> {
  return returned(name, shape, yield* program)
}

function checkedService(service: unknown): object {
  const part =
    (name: string) =>
    (...given: unknown[]): unknown => {
      const own = fieldOf(service, name)
      returned('openUpdates', fields({ [name]: FUNCTION }), service) // one that no operator asks needs no admin
      return resultOf(name, AWAITED, Reflect.apply(own as () => unknown, service, given))
    }
  return { omaha: part('omaha'), admin: part('admin') }
}

/** The update server is opened outside of any program, where nothing can crash: it does when it is asked. */
function crashing(error: unknown): object {
  const crash = (): never => {
    throw error
  }
  return { omaha: crash, admin: crash }
}
