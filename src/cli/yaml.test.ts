import { expect, test } from '@jest/globals'
import { holdsYaml, jsonOf } from './yaml.ts'

const tenOf = (name: string): string => `[${Array.from({ length: 10 }, () => `*${name}`).join(', ')}]`

test('an anchor may be used for each of a thousand machines', () => {
  expect(JSON.parse(jsonOf(`- &a {zone: b}\n${'- *a\n'.repeat(1_000)}`))).toHaveLength(1_001)
})

test.each([
  ['/dev/stdin', 'seatrial: schedule\n', true],
  ['/dev/fd/63', '\n# a cluster\n"seatrial": cluster\n', true],
  ['/dev/stdin', '---\n', true],
  ['/dev/stdin', ' {"seatrial": "schedule",}', false],
  ['/dev/stdin', '"seatrial": "schedule"}', false],
  ['/dev/stdin', '', false],
  ['a.json', 'seatrial: schedule\n', false],
  ['a.yml', '{}', true],
])('%s with %j is YAML: %s', (file, text, is) => expect(holdsYaml(file, text)).toBe(is))

test.each([
  ['a: &worker 1\nb: *workers\n', 'line 2: *workers: there is no &workers before it'],
  ['a: &a\n  - *a\n', 'line 2: *a: stands in what it repeats'],
  ['a: 1\n---\nb: 2\n', 'line 2: a second document begins, expected one'],
  [
    `- &0 x\n${[1, 2, 3, 4, 5, 6].map((n) => `- &${n} ${tenOf(String(n - 1))}\n`).join('')}`,
    'its aliases repeat one value more than 10,000 times',
  ],
])('%j is refused in a line', (text, says) => {
  expect(() => jsonOf(text)).toThrow(expect.objectContaining({ code: 'USAGE', message: says }))
})
