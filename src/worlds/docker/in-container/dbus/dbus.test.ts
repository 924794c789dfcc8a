import { Duplex, PassThrough } from 'node:stream'
import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { DbusConnection } from './connection.ts'
import { decodeMessage, encodeCall, lengthOf } from './message.ts'
import { DbusInvalid, Reader, typesOf, type Value, Writer } from './values.ts'

const CALL = { path: '/a/b', interface: 'c.D', member: 'E' }
const OK = 'OK 0123\r\n'

/** A signal as systemd sends one: the bytes of `PropertiesChanged`, made with the specification at hand. */
function signal(state: string): Buffer {
  const body = new Writer().write(['s', 'x.Unit'])
  const entry = new Writer().write(['s', 'Active']).write(['g', 's']).write(['s', state]).bytes()
  body.write(['u', entry.length]).align(8).add(entry)
  return message(
    4,
    [
      [1, 'o', '/u'],
      [3, 's', 'Changed'],
      [8, 'g', 'sa{sv}'],
    ],
    body.bytes(),
  )
}

function message(
  kind: number,
  all: readonly (readonly [number, 's' | 'o' | 'g', string] | readonly [number, 'u', number])[],
  body: Buffer,
): Buffer {
  const fields = new Writer()
  for (const [number, type, value] of all) {
    fields.align(8).write(['y', number]).write(['g', type])
    fields.write(typeof value === 'number' ? ['u', value] : [type as 's', value])
  }
  const head = new Writer()
    .add(Buffer.from(['l'.charCodeAt(0), kind, 0, 1]))
    .write(['u', body.length])
    .write(['u', 1])
  return head.write(['u', fields.length]).add(fields.bytes()).align(8).add(body).bytes()
}

/** The other end of a connection: what it is sent, and a way to say something. */
function bench() {
  const [sent, says] = [new PassThrough(), new PassThrough()]
  const heard: string[] = []
  const lost: string[] = []
  const connection = new DbusConnection(
    // @ts-expect-error Node takes a pair of its own streams, its types only one of web streams
    Duplex.from({ readable: says, writable: sent }),
    ({ member, body }) => void heard.push(`${member} ${JSON.stringify(body[1])}`),
    (why) => void lost.push(why),
  )
  return { connection, sent, says, heard, lost }
}

const turn = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 5))

describe('values of D-Bus', () => {
  test('a signature is taken apart into its complete types', () => {
    expect(typesOf('sa{sv}(ia(ss))aau')).toEqual(['s', 'a{sv}', '(ia(ss))', 'aau'])
    expect(() => typesOf('(s')).toThrow(DbusInvalid)
  })

  test('text and numbers are read as they were written, wherever they begin', () => {
    const argument = fc.oneof(
      fc.string().map((text) => ['s', text.replaceAll('\0', '')] as const),
      fc.integer().map((number) => ['i', number] as const),
      fc.nat({ max: 0xffff_ffff }).map((number) => ['u', number] as const),
      fc.nat({ max: 255 }).map((number) => ['y', number] as const),
    )
    fc.assert(
      fc.property(fc.array(argument), (all) => {
        const writer = new Writer()
        for (const each of all) writer.write(each)
        const reader = new Reader(writer.bytes())
        expect(all.map(([type]) => reader.read(type))).toEqual(all.map(([, value]) => value))
      }),
      { seed: 1 },
    )
  })

  test.each<readonly [string, readonly number[], Value]>([
    ['b', [1, 0, 0, 0], true],
    ['n', [0xfe, 0xff], -2],
    ['q', [0xfe, 0xff], 0xfffe],
    ['x', [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff], -1],
    ['t', [0, 0, 0, 0, 1, 0, 0, 0], 2 ** 32],
    ['d', [0, 0, 0, 0, 0, 0, 0xf0, 0x3f], 1],
    ['v', [1, 0x75, 0, 0, 7, 0, 0, 0], 7],
    ['ay', [2, 0, 0, 0, 8, 9], [8, 9]],
    [
      'a(yy)',
      [9, 0, 0, 0, 0, 0, 0, 0, 1, 2, 0, 0, 0, 0, 0, 0, 3, 4],
      [
        [1, 2],
        [3, 4],
      ],
    ],
    ['a{yy}', [2, 0, 0, 0, 0, 0, 0, 0, 1, 2], { 1: 2 }],
  ])('%s is read', (type, bytes, value) => {
    expect(new Reader(Buffer.from(bytes)).read(type)).toEqual(value)
  })
})

describe('a connection by D-Bus', () => {
  test('a call waits for the greeting, and gets its own answer', async () => {
    const { connection, sent, says } = bench()
    const [first, second] = [connection.call({ ...CALL, body: [['s', 'x']] }), connection.call({ ...CALL, body: [] })]
    await turn()
    expect(String(sent.read())).toBe('\0AUTH EXTERNAL 30\r\n')
    says.write(OK)
    await turn()
    const bytes = sent.read(sent.readableLength) as Buffer
    expect(bytes.subarray(0, 7).toString()).toBe('BEGIN\r\n')
    expect(bytes.subarray(7)).toEqual(
      Buffer.concat([encodeCall({ ...CALL, body: [['s', 'x']] }, 1), encodeCall({ ...CALL, body: [] }, 2)]),
    )
    says.write(
      message(
        3,
        [
          [4, 's', 'x.NoSuchUnit'],
          [5, 'u', 1],
          [8, 'g', 's'],
        ],
        new Writer().write(['s', 'no']).bytes(),
      ),
    )
    says.write(
      message(
        2,
        [
          [5, 'u', 2],
          [8, 'g', 'u'],
        ],
        new Writer().write(['u', 5]).bytes(),
      ),
    )
    await expect(first).rejects.toMatchObject({ code: 'x.NoSuchUnit', message: 'no' })
    await expect(second).resolves.toEqual([5])
  })

  test('an answer is heard before the signals that came after it', async () => {
    const { connection, says, heard } = bench()
    says.write(OK)
    await turn()
    const asked = connection.call({ ...CALL, body: [] }, () => void heard.push('answer'))
    await turn()
    says.write(Buffer.concat([signal('a'), message(2, [[5, 'u', 1]], Buffer.alloc(0)), signal('b')]))
    await asked
    expect(heard).toEqual(['Changed {"Active":"a"}', 'answer', 'Changed {"Active":"b"}'])
  })

  test('signals are heard in order, however they are torn', async () => {
    const { says, heard } = bench()
    const bytes = Buffer.concat([Buffer.from(OK), signal('active'), signal('failed')])
    for (let at = 0; at < bytes.length; at += 7) says.write(bytes.subarray(at, at + 7))
    await turn()
    expect(heard).toEqual(['Changed {"Active":"active"}', 'Changed {"Active":"failed"}'])
  })

  test('who is refused, or loses the connection, hears of it', async () => {
    const refused = bench()
    const asked = refused.connection.call({ ...CALL, body: [] })
    refused.says.write('REJECTED EXTERNAL\r\n')
    await expect(asked).rejects.toThrow('has ended')
    expect(refused.lost).toHaveLength(1)
    const torn = bench()
    torn.says.write(OK)
    await turn()
    const waiting = torn.connection.call({ ...CALL, body: [] })
    torn.says.destroy()
    await expect(waiting).rejects.toThrow('has ended')
  })

  test('a message is not read before it is whole', () => {
    const bytes = signal('active')
    expect([lengthOf(bytes.subarray(0, 15)), lengthOf(bytes)]).toEqual([undefined, bytes.length])
    expect(() => lengthOf(Buffer.alloc(16, 'B'))).toThrow(DbusInvalid)
    expect(decodeMessage(bytes)).toMatchObject({ kind: 'signal', path: '/u', member: 'Changed' })
    expect(decodeMessage(encodeCall({ ...CALL, body: [] }, 1))).toEqual({ kind: 'other' })
  })
})
