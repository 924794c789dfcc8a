// What types would tell of a value from somebody's module, which Node runs without checking them. Only what the package hands
// out is checked so: the reference's own calls have their types, and are the simulation's hot path.

/** @property path from the value that was looked at to the part that is wrong, such as `.then[0]` */
export interface Wrong {
  readonly path: string
  readonly why: string
}

/** Undefined: the value will do. */
export type Shape = (value: unknown) => Wrong | undefined

type Shapes = Readonly<Record<string, Shape>>
type Callable = (...given: never[]) => unknown

export const tagOf = (value: unknown): string => Object.prototype.toString.call(value).slice('[object '.length, -1)
export const fieldOf = (value: unknown, name: PropertyKey): unknown => Reflect.get(Object(value), name)

/** An async generator has a `next` too, but answers with promises. */
export const isProgram = (value: unknown): boolean =>
  typeof fieldOf(value, 'next') === 'function' && tagOf(value) !== 'AsyncGenerator'

export const isOperation = (value: unknown): boolean =>
  typeof fieldOf(value, 'kind') === 'string' && typeof fieldOf(value, Symbol.iterator) === 'function'

/** What `yield*` takes: a program or an operation. */
export const isAwaitable = (value: unknown): boolean =>
  typeof value === 'object' && fieldOf(value, Symbol.iterator) !== undefined

const LONGEST = 60

/** In a few words, whatever it holds. */
function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > LONGEST ? `${value.slice(0, LONGEST)}…` : value)
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value === 'function') return 'a function that was not called'
  if (typeof value !== 'object' || value === null) return String(value)
  if (Array.isArray(value)) return 'a list'
  if (isProgram(value)) return 'a program'
  if (isOperation(value)) return 'an operation'
  const tag = tagOf(value)
  if (tag === 'Object') return `{ ${Object.keys(value).slice(0, 6).join(', ')} }`
  return `${/^[AEIO]/.test(tag) ? 'an' : 'a'} ${tag}`
}

export const wrong = (value: unknown, expected: string): Wrong => ({
  path: '',
  why: `is ${shown(value)}, expected ${expected}`,
})

export const is =
  (expected: string, fits: (value: unknown) => boolean): Shape =>
  (value) =>
    fits(value) ? undefined : wrong(value, expected)

export const TEXT = is('a text', (value) => typeof value === 'string')
/** As a text too, which is how a setting comes from the environment. */
export const NUMBER = is(
  'a number',
  (value) => ['number', 'string'].includes(typeof value) && !Number.isNaN(Number(value)),
)
export const FUNCTION = is('a function', (value) => typeof value === 'function')
export const MAILBOX = is('a Mailbox', (value) => Array.isArray(fieldOf(value, 'messages')))

export const oneOf = (...allowed: readonly unknown[]): Shape =>
  is(`one of ${allowed.map(shown).join(', ')}`, (value) => allowed.includes(value))

export const optional =
  (shape: Shape): Shape =>
  (value) =>
    value === undefined || value === null ? undefined : shape(value)

/** The first of the parts of an object or a list that is wrong. */
export function wrongAmong(whole: object, shape: Shape): Wrong | undefined {
  for (const [name, part] of Object.entries(whole)) {
    const found = shape(part)
    if (found) return { ...found, path: `${Array.isArray(whole) ? `[${name}]` : `.${name}`}${found.path}` }
  }
  return undefined
}

export const listOf =
  (shape: Shape): Shape =>
  (value) =>
    Array.isArray(value) ? wrongAmong(value, shape) : wrong(value, 'a list')

/** Other fields may be there. @param expected absent: the names of those that must be there */
export function fields(shapes: Shapes, expected?: string): Shape {
  const all = Object.entries(shapes)
  const needed = all.filter(([, shape]) => shape(undefined)).map(([name]) => name)
  return (value) => {
    if (typeof value !== 'object' || value === null || Symbol.iterator in value || tagOf(value) === 'Promise')
      return wrong(value, expected ?? `{ ${needed.join(', ') || '…'} }`)
    for (const [name, shape] of all) {
      const found = shape(fieldOf(value, name))
      if (found) return { ...found, path: `.${name}${found.path}` }
    }
    return undefined
  }
}

/** @param caller left out of the stack, which so begins with the line that called it */
export function refuse(name: string, found: Wrong | undefined, caller: Callable): void {
  if (found === undefined) return
  const error = new TypeError(`${name}${found.path} ${found.why}`)
  Error.captureStackTrace(error, caller)
  throw error
}

/** Of what a function has returned, which no stack shows any more. */
export const returnedWrong = (what: string, { path, why }: Wrong): string =>
  `${path === '' ? what : `its ${path.replace(/^\./, '')}`} ${why}`

/** The same function, which throws at a wrong argument while the stack still has the caller's line. */
export function checked<Call extends Callable>(call: Call, parameters: Shapes): Call {
  const all = Object.entries(parameters).map(([name, shape]) => [`${call.name}: ${name}`, shape] as const)
  function checking(...given: never[]): unknown {
    all.forEach(([name, shape], index) => refuse(name, shape(given[index]), checking))
    return call(...given)
  }
  return Object.defineProperty(checking, 'name', { value: call.name }) as Call
}
