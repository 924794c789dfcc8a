import { expect, test } from '@jest/globals'
import { mistakeInFleetLock, mistakeInPrograms } from './programs.ts'

const server = { image: 'python:3-slim', program: './server.py', port: 8080 }
const updates = { ...server, tell: 'true' }

test.each([
  [{ fleetLock: () => server }, 'programs has no field fleetLock, expected fleetlock'],
  [{ nebraska: updates }, 'programs has no field nebraska, expected one of locksmithd, etcd, fleetlock, updates'],
  [() => ({}), 'programs is a function, expected { fleetlock, updates, … }'],
  [{ fleetlock: server }, 'programs.fleetlock is { image, program, port }, expected a function: () => ({ image, '],
  [{ fleetlock: async () => server }, 'programs.fleetlock is async, expected a function without it'],
  [{ updates: () => updates }, 'programs.updates is a function, expected { image, program, port, tell }'],
  [{ updates: server }, 'programs.updates.tell is undefined, expected a command as a text'],
  [{ updates: { ...server, tel: 'true' } }, 'programs.updates has no field tel, expected one of '],
  [{ updates: { ...updates, slots: 2 } }, 'programs.updates has no field slots'],
  [{ etcd: 3.5 }, 'programs.etcd is 3.5, expected a text'],
])('of programs, mistake %#: %p', (programs, says) => {
  expect(mistakeInPrograms(programs)).toContain(says)
})

test.each([
  [undefined, 'programs.fleetlock() is undefined, expected { image, program, port }, as from () => ({ … })'],
  [Promise.resolve(server), 'programs.fleetlock() is a Promise'],
  [{ ...server, slot: 2 }, 'programs.fleetlock() has no field slot, expected slots'],
  [{ ...server, enviroment: {} }, 'has no field enviroment, expected one of image, program, args, env, '],
  [{ ...server, ready: 'healthz' }, '.ready is "healthz", expected a path that begins with /'],
  [{ ...server, args: '--port 8080' }, '.args is "--port 8080", expected a list'],
  [{ ...server, args: ['--port', 8080] }, '.args[1] is 8080, expected a text'],
  [{ ...server, port: '8080' }, '.port is "8080", expected a number'],
  [{ ...server, env: ['A=1'] }, ".env is a list, expected { NAME: 'value' }"],
  [{ ...server, files: { '/etc/a': {} } }, '.files./etc/a is {  }, expected a text'],
  [{ ...server, needsStore: 'yes' }, '.needsStore is "yes", expected one of true, false'],
])('of a FleetLock server, mistake %#: %p', (program, says) => {
  expect(mistakeInFleetLock(program)).toContain(says)
})

test('what can be started is no mistake, though types would not have it', () => {
  const loose = { env: { PORT: 8080, DEBUG: true }, files: { '/a': new Uint8Array(1) }, ready: undefined }
  expect(mistakeInFleetLock({ ...server, ...loose })).toBeUndefined()
  expect(mistakeInPrograms({ etcd: undefined, fleetlock: () => server, updates })).toBeUndefined()
  expect(mistakeInPrograms(undefined)).toBeUndefined()
})
