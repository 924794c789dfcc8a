import { expect, test } from '@jest/globals'
import { reference } from '../../machine/reference.ts'
import { mistakeIn } from './platform.ts'

const server = { image: 'x', port: 8080 }

test.each([
  [{ programs: { fleetLock: () => server } }, 'programs has no field fleetLock, expected fleetlock'],
  [{ fleetlock: () => server }, 'there is no piece fleetlock, expected programs: { fleetlock }'],
  [{ updates: { ...server, tell: 'true' } }, 'there is no piece updates, expected programs: { updates }'],
  [{ updates: 3, programs: { fleetlock: () => server } }, undefined],
])('a server that would never run is a mistake: %p', (own, says) => {
  expect(mistakeIn({ ...reference, ...(own as object) })).toBe(says)
})
