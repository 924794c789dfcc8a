// Our messages are held to etcd's own description of them, as a compiler for Protocol Buffers understands it.

import { fileURLToPath } from 'node:url'
import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import protobuf from 'protobufjs'
import { AlarmAction, AlarmType, CompareResult, CompareTarget, EventType } from './messages.ts'
import { definitionOf, METHODS } from './methods.ts'
import { int64, integer, Message, text, uint64 } from './protobuf.ts'

const file = fileURLToPath(import.meta.resolve('etcd3/proto/rpc.proto'))
const loaded = new protobuf.Root().loadSync(file, { keepCase: true })
// Our tables know no `oneof`, which does not show on the wire. With it, theirs would drop all fields of one but the last.
const described = protobuf.Root.fromJSON(
  JSON.parse(JSON.stringify(loaded, (key, value: unknown) => (key === 'oneofs' ? undefined : value))),
)

const SCALARS: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
  bool: fc.boolean(),
  string: fc.string({ unit: 'binary' }),
  bytes: fc.string({ unit: 'binary' }).map((chars) => Buffer.from(chars)),
  int64: fc.maxSafeInteger(),
  uint64: fc.maxSafeNat(),
}

/** Ids alone use all 64 bits. */
const IDS: typeof SCALARS = {
  int64: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map(String),
  uint64: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }).map(String),
}
const isId = (name: string): boolean => /^(lease|leader|.*id)$/i.test(name)

/** With all that etcd may say, so also with what we do not know. */
function anyOf(type: protobuf.Type, depth = 0): fc.Arbitrary<Record<string, unknown>> {
  const fields = type.fieldsArray.flatMap((field): [string, fc.Arbitrary<unknown>][] => {
    const { resolvedType, name, repeated } = field.resolve()
    if (resolvedType instanceof protobuf.Type && depth === 3) return [] // a transaction can hold another
    const one =
      resolvedType instanceof protobuf.Type
        ? anyOf(resolvedType, depth + 1)
        : resolvedType
          ? fc.constantFrom(...Object.values(resolvedType.values))
          : (isId(name) && IDS[field.type]) || SCALARS[field.type]
    if (!one) throw new Error(`${type.name} has a field of type ${field.type}`)
    return [[name, repeated ? fc.array(one, { maxLength: 3 }) : one]]
  })
  return fc.record(Object.fromEntries(fields), { requiredKeys: [] })
}

/** What theirs says of the fields that ours has, as ours says it. */
function asOurs(ours: unknown, theirs: unknown): unknown {
  if (Array.isArray(ours)) return ((theirs ?? []) as unknown[]).map((one, i) => asOurs(ours[i], one))
  if (typeof ours === 'object' && ours !== null) {
    return Object.fromEntries(
      Object.entries(ours).map(([name, value]) => [
        name,
        asOurs(value, (theirs as Record<string, unknown> | null)?.[name]),
      ]),
    )
  }
  if (typeof ours === 'number') return Number(theirs ?? 0)
  if (typeof ours === 'boolean') return theirs ?? false
  return (theirs as string | Buffer | undefined)?.toString() ?? (ours === '0' ? ours : '')
}

const plain = (type: protobuf.Type, bytes: Buffer): unknown =>
  type.toObject(type.decode(bytes), { longs: String, enums: Number, defaults: true })

/** Whether the bytes end where a field does. Theirs reads much that is cut short, but does not write it so again. */
function isWhole(type: protobuf.Type, bytes: Buffer): boolean {
  try {
    return bytes.equals(type.encode(type.decode(bytes)).finish())
  } catch {
    return false
  }
}

function isRefused(read: () => unknown): boolean {
  try {
    read()
    return false
  } catch (error) {
    if (error instanceof RangeError) return true
    throw error
  }
}

describe.each(Object.keys(METHODS) as (keyof typeof METHODS)[])('%s', (name) => {
  const [service = '', methodName = ''] = name.split('/')
  const method = described.lookupService(service).methods[methodName]
  method?.resolve()

  test.each(['request', 'answer'] as const)('its %s is written and read as etcd does', (side) => {
    const type = side === 'request' ? method?.resolvedRequestType : method?.resolvedResponseType
    if (!type) throw new Error('etcd has no such method')
    const ours = METHODS[name][side] as unknown as Message<Record<string, never>>
    fc.assert(
      fc.property(anyOf(type), (value) => {
        const bytes = Buffer.from(type.encode(type.fromObject(value)).finish())
        const read = ours.decode(bytes)
        expect(read).toEqual(asOurs(read, plain(type, bytes)))
        expect(read).toEqual(asOurs(read, plain(type, ours.encode(read))))
      }),
      { numRuns: 30 },
    )
  })

  test('its answer is refused wherever it is cut short within a field', () => {
    const type = method?.resolvedResponseType
    if (!type) throw new Error('etcd has no such method')
    const ours = METHODS[name].answer as unknown as Message<Record<string, never>>
    fc.assert(
      fc.property(anyOf(type), fc.nat(), (value, at) => {
        const whole = Buffer.from(type.encode(type.fromObject(value)).finish())
        const bytes = whole.subarray(0, at % (whole.length + 1))
        expect(isRefused(() => ours.decode(bytes))).toBe(!isWhole(type, bytes))
      }),
      { numRuns: 30 },
    )
  })
})

test.each(Object.entries({ AlarmAction, AlarmType, CompareResult, CompareTarget, EventType }))(
  '%s has the numbers of etcd',
  (name, ours) => expect(described.lookupEnum(name).values).toEqual(ours),
)

test('nothing but the fields that are given is sent, and those also where they say nothing', () => {
  expect(definitionOf('KV/Range').encode({})).toHaveLength(0)
  expect(definitionOf('KV/Range').encode({ revision: 0 })).toEqual(Buffer.from([0x20, 0]))
})

test.each([
  ['ends within a length', [0x0a]],
  ['ends within a text', [0x0a, 2, 0x61]],
  ['has a length below zero', [0x0a, ...Array<number>(9).fill(0xff), 1]],
  ['ends within an integer', [0x10, 0x80]],
  ['has an integer of eleven bytes', [0x10, ...Array<number>(10).fill(0x80), 0]],
  ['has a field of an unknown wire type', [0x1b]],
  ['has a field without a number', [0x02, 0]],
  ['ends within a field that we do not know', [0x19, 0, 0, 0]],
])('a message that %s is refused', (_, bytes) => {
  const message = new Message({ name: text(1), count: integer(2) })
  expect(() => message.decode(Buffer.from(bytes))).toThrow(RangeError)
})

test('fields that we do not know are passed over, whatever their wire type', () => {
  const unknown = [
    ...[0x18, 0xff, 1], // an integer
    ...[0x21, 1, 2, 3, 4, 5, 6, 7, 8], // 64 bits
    ...[0x2a, 2, 0x10, 9], // bytes, which look like a field that we know
    ...[0x35, 1, 2, 3, 4], // 32 bits
    ...[0x82, 0x7d, 0], // the number 2000
  ]
  const message = new Message({ name: text(1), count: integer(2) })
  expect(message.decode(Buffer.from([...unknown, 0x10, 7, ...unknown]))).toEqual({ name: '', count: 7 })
})

describe('big integers', () => {
  const ids = new Message({ signed: int64(1), unsigned: uint64(2) })
  const numbers = new Message({ signed: integer(1), unsigned: integer(2) })

  test.each([
    ['9007199254740993', '9007199254740993'],
    ['9223372036854775807', '18446744073709551615'],
    ['-9223372036854775808', '0'],
  ])('ids stay exact: %s, %s', (signed, unsigned) => {
    expect(ids.decode(ids.encode({ signed, unsigned }))).toEqual({ signed, unsigned })
  })

  test('a number stays exact up to 2^53, and is refused beyond', () => {
    const most = { signed: Number.MIN_SAFE_INTEGER, unsigned: Number.MAX_SAFE_INTEGER }
    expect(numbers.decode(numbers.encode(most))).toEqual(most)
    for (const signed of ['9007199254740992', '-9007199254740992'])
      expect(() => numbers.decode(ids.encode({ signed }))).toThrow(`the integer ${signed} is beyond 2^53`)
  })

  test('what is not exact, or has more than 64 bits, is not sent', () => {
    for (const signed of [2 ** 53, 0.5, NaN]) expect(() => numbers.encode({ signed })).toThrow('is no exact integer')
    expect(() => ids.encode({ signed: '9223372036854775808' })).toThrow('does not fit into 64 bits')
    expect(() => ids.encode({ unsigned: '-1' })).toThrow('does not fit into 64 bits')
  })
})
