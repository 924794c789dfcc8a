import { expect, test } from '@jest/globals'
import { HealthProbe } from './health-probe.ts'

/** The engine refuses to start a program that is not there, and gives it a code all the same. */
async function probed(code: number) {
  const exec = {
    start: () => (code === 126 ? Promise.reject(new Error('executable file not found')) : Promise.resolve()),
    inspect: async () => ({ Running: false, ExitCode: code }),
  }
  const probe = HealthProbe.of(
    { exec: async () => exec } as never,
    { Healthcheck: { Test: ['CMD', 'curl', '-f'] } } as never,
  )
  return [await probe?.isWell({ Running: true } as never), probe?.missing]
}

test.each([
  [0, true, undefined],
  [1, false, undefined],
  [126, false, 'curl -f'],
  [127, false, 'curl -f'],
])('a check that ends with %i: well %s, not there: %s', async (code, ...seen) => {
  expect(await probed(code)).toEqual(seen)
})
