import { expect, test } from '@jest/globals'
import { BuildLog } from './build-log.ts'

const field = (number: number, ...parts: readonly (string | Buffer)[]): Buffer => {
  const bytes = Buffer.concat(parts.map((part) => Buffer.from(part)))
  return Buffer.concat([Buffer.from([(number << 3) | 2, bytes.length]), bytes])
}
const prints = (step: string, text: string) => field(3, field(1, step), field(4, text))
const fails = (step: string, why: string) => field(1, field(1, step), field(3, 'RUN make'), field(7, why))

function failedOf(...told: readonly Buffer[]): string {
  const log = new BuildLog()
  log.add({ id: 'moby.image.id', aux: { ID: 'i' } })
  for (const bytes of told) log.add({ id: 'moby.buildkit.trace', aux: bytes.toString('base64') })
  return log.ofFailedStep
}

test('of a build only what the failed step has printed is shown', () => {
  const told = [prints('a', 'done before\n'), prints('b', 'no lib'), prints('c', 'beside\n'), prints('b', 'foo\nbye\n')]
  expect(failedOf(...told)).toBe('')
  expect(failedOf(...told, fails('c', 'context canceled'), fails('b', 'exit code: 7'))).toBe('no libfoo\nbye')
})

test('and of that the last lines, whatever else cannot be read', () => {
  const lines = Array.from({ length: 50 }, (_, at) => `line ${at}`)
  const told = [...lines.map((line) => prints('b', `${line}\r\n`)), Buffer.from([0]), fails('b', 'exit code: 1')]
  expect(failedOf(...told)).toBe(lines.slice(-20).join('\n'))
})
