// What types would tell of a platform's `programs`, where nobody checks them. A field that nobody reads is a mistake too: ours would
// be on trial in place of the server that was meant, or that without what it was to be given.

import { closestName } from '../runtime/meant.ts'
import {
  fieldOf,
  fields,
  is,
  listOf,
  oneOf,
  optional,
  type Shape,
  tagOf,
  TEXT,
  wrong,
  wrongAmong,
} from '../runtime/shapes.ts'
import type { FleetLockProgram, RealPrograms, ServerProgram, UpdatesProgram } from './platform.ts'

/** A shape for each field that the type has. */
type ShapesOf<Type> = Readonly<Record<keyof Type, Shape>>

/** These fields, and no others. */
function only(shapes: Readonly<Record<string, Shape>>, expected: string): Shape {
  const [known, sound] = [Object.keys(shapes), fields(shapes, expected)]
  return (value) => {
    if (typeof value === 'function') return { path: '', why: `is a function, expected ${expected}` }
    const stray = tagOf(value) === 'Object' ? Object.keys(Object(value)).find((key) => !known.includes(key)) : undefined
    if (stray === undefined) return sound(value)
    const meant = closestName(stray, known) ?? `one of ${known.join(', ')}`
    return { path: '', why: `has no field ${stray}, expected ${meant}` }
  }
}

const byName =
  (shape: Shape, expected: string): Shape =>
  (value) =>
    typeof value === 'object' && value !== null && !(Symbol.iterator in value)
      ? wrongAmong(value, shape)
      : wrong(value, expected)

const COUNT = is('a number', (value) => typeof value === 'number')
const PATH = is('a path that begins with /', (value) => typeof value === 'string' && /^(\/|$)/.test(value))
const SETTING = is('a text', (value) => value === null || !['object', 'function'].includes(typeof value))
const CONTENT = is('a text', (value) => typeof value === 'string' || ArrayBuffer.isView(value))

/** Not null: only what is undefined gets its default. */
const orAbsent =
  (shape: Shape): Shape =>
  (value) =>
    value === undefined ? undefined : shape(value)

const SERVER: ShapesOf<ServerProgram> = {
  image: orAbsent(TEXT),
  program: orAbsent(TEXT),
  args: optional(listOf(TEXT)),
  env: orAbsent(byName(SETTING, "{ NAME: 'value' }")),
  files: orAbsent(byName(CONTENT, "{ '/its/path': 'its text' }")),
  port: COUNT,
  ready: orAbsent(PATH),
}

const FLEETLOCK = only(
  { ...SERVER, slots: orAbsent(COUNT), needsStore: optional(oneOf(true, false)) } satisfies ShapesOf<FleetLockProgram>,
  '{ image, program, port }, as from () => ({ … })',
)

const UPDATES = only(
  {
    ...SERVER,
    tell: is('a command as a text', (value) => typeof value === 'string'),
  } satisfies ShapesOf<UpdatesProgram>,
  '{ image, program, port, tell }',
)

const NAMING: Shape = (value) => {
  if (tagOf(value) === 'AsyncFunction') return { path: '', why: 'is async, expected a function without it' }
  return typeof value === 'function' ? undefined : wrong(value, 'a function: () => ({ image, program, port })')
}

const PROGRAMS = only(
  {
    ...{ locksmithd: orAbsent(TEXT), etcd: orAbsent(TEXT) },
    ...{ fleetlock: orAbsent(NAMING), updates: orAbsent(UPDATES) },
  } satisfies ShapesOf<RealPrograms>,
  '{ fleetlock, updates, … }',
)

function mistake(name: string, shape: Shape, value: unknown): string | undefined {
  const found = shape(value)
  return found && `${name}${found.path} ${found.why}`
}

/** Undefined: there is none. What `fleetlock` returns is known only with the cluster. */
export const mistakeInPrograms = (programs: unknown): string | undefined =>
  mistake('programs', optional(PROGRAMS), programs)

/** @param program what `programs.fleetlock` has returned */
export const mistakeInFleetLock = (program: unknown): string | undefined =>
  mistake('programs.fleetlock()', FLEETLOCK, program)

/** A server that stands beside the pieces, where nobody looks for it. */
export function misplacedServer(platform: object): string | undefined {
  const name = ['fleetlock', 'updates'].find((each) => {
    const named = fieldOf(platform, each)
    const isServer = typeof named === 'function' ? each === 'fleetlock' : fieldOf(named, 'port') !== undefined
    return isServer && fieldOf(fieldOf(platform, 'programs'), each) === undefined
  })
  return name && `there is no piece ${name}, expected programs: { ${name} }`
}
