// The variables that a service gets are those that `docker compose` gives it, or it is said that they are not.

import { expect, test } from '@jest/globals'
import { read, service } from './compose-fixture.ts'

const withValue = (written: string) => {
  const { services, notes } = read({
    '/shop/compose.yaml': `services: { web: { image: i, environment: { A: ${written} } } }`,
  })
  return [services[0]?.environment['A'], notes]
}

test.each([
  ['1234e567', '1234e567'],
  ['12e3', '12000'],
  ['1.10', '1.1'],
  ['0x1F', '31'],
  ['-12', '-12'],
  ['!override 1', '1'],
  ['True', 'true'],
  ['12:30', '12:30'],
  ['"007"', '007'],
  ['!!str 2001-01-02', '2001-01-02'],
  ['!!binary aGk=', 'hi'],
  ['12345678901234567890', '12345678901234567890'],
])('the value %s is %s', (written, value) => {
  expect(withValue(written)).toEqual([value, []])
})

test.each(
  '007 +1 0o17 0b11 1_000 12e34 0.00001 1000000.0 .inf .nan 0xFFFFFFFFFFFFFFFF 123456789012345678901234 2001-01-02'.split(
    ' ',
  ),
)('%s stays as it is written, which is said', (written) => {
  expect(withValue(written)).toEqual([
    written,
    [expect.stringContaining('services.web.environment.A is taken as it is written')],
  ])
})

test('where a number is expected it may be written in any way', () => {
  expect(service('mem_limit: 1e9')).toMatchObject({ memoryBytes: 1e9 })
})

const fromFile = (text: string, lines = 'env_file: a.env') =>
  service(lines, { '/shop/a.env': text, '/shop/b.env': 'A' }, { HOME: '/home' })?.environment

test.each([
  ['B="b" C=\'c\nc\' D=d e # f\nE="e"#f', { B: 'b', C: 'c\nc', D: 'd e', E: 'e' }],
  ['A=1\nA\nHOME', { A: '1', HOME: '/home' }],
  ['A=a\t#b\nB="\\0101"', { A: 'a\t#b', B: 'A' }],
])('the file of variables %j', (text, values) => {
  expect(fromFile(text)).toEqual(values)
})

test.each([
  ['JSON="{"a":1}"', 1],
  ['A=1\nB="b\nb" and more', 3],
])('what goes on after its quotes is refused: %j', (text, line) => {
  expect(() => fromFile(text)).toThrow(`/shop/a.env, line ${line}: the value goes on after the " that ends it`)
})

test('a variable without a value takes away that of a file', () => {
  expect(fromFile('A=1\nZ=2\nHOME=3', 'env_file: [a.env, b.env]\nenvironment: { Z: , HOME: }')).toEqual({
    A: '1',
    HOME: '/home',
  })
})

test('a raw file has its values as they are written', () => {
  const raw = 'env_file: [{ path: a.env, format: raw }]'
  expect(fromFile('\uFEFFA="1" \r\n  B=$x\nHOME\nNONE\n  # c=1', raw)).toEqual({ A: '"1" ', B: '$x', HOME: '/home' })
  expect(() => fromFile('export A=1', raw)).toThrow('/shop/a.env, line 1: expected NAME=value')
  expect(() => fromFile('', raw.replace('raw', 'rwa'))).toThrow('format is "rwa", expected raw')
})

test('other files than .env may be named, or none', () => {
  const files = {
    '/shop/compose.yaml': 'services: { web: { image: "i:${V:-none}" } }',
    '/shop/.env': 'V=1',
    '/a.env': 'V=2',
    '/b.env': 'V=${V}3',
  }
  const imageWith = (variables: Record<string, string>) => read(files, variables).services[0]?.image
  expect(imageWith({ COMPOSE_ENV_FILES: '/a.env,/b.env' })).toBe('i:23')
  expect(imageWith({ COMPOSE_DISABLE_ENV_FILE: 'true' })).toBe('i:none')
  expect(imageWith({ COMPOSE_DISABLE_ENV_FILE: '0' })).toBe('i:1')
  expect(() => imageWith({ COMPOSE_ENV_FILES: '/c.env' })).toThrow('/c.env: there is no such file')
})

test('a variable is not set though every object has its name', () => {
  expect(service('environment: [constructor, "A=${toString:-a}$valueOf"]')?.environment).toEqual({ A: 'a' })
})

test.each([
  ['${IMAGE}', /web.image is "", expected the name of an image.*variable IMAGE is not set/],
  ['app:${TAG}', /web.image is "app:", expected the name of an image.*variable TAG is not set/],
  ['${REGISTRY}/app', /web.image is "\/app", .*variable REGISTRY is not set/],
  [
    'app\n    user: ${OTHER}\n    scale: ${N}',
    /web.scale is "", expected a whole number \(the variable N is not set[^(]*$/,
  ],
])('a value that is refused names the variable that it lacks: %j', (image, why) => {
  expect(() => read({ '/shop/compose.yaml': `services:\n  web:\n    image: ${image}` })).toThrow(why)
})
