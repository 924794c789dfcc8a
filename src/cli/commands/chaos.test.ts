// `chaos` and `sweep` after a `chaos` that was killed, on an engine that is a double.

import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, test } from '@jest/globals'
import { fakeEngine } from '../../worlds/docker/engine/engine-fixture.ts'

const MAIN = fileURLToPath(new URL('../main.ts', import.meta.url))

/** All have the label `app`. The run that was killed has stopped `a` and paused `b`; `d` has ended long ago. */
async function afterAKill(typed: string, { isPortTaken = false } = {}) {
  const states: Record<string, string> = { a: 'exited', b: 'paused', c: 'running', d: 'exited' }
  const notes = new Set(['a', 'b'])
  const listed = (filters: string): readonly object[] =>
    filters.includes('seatrial.')
      ? [...notes].map((id) => ({ Id: `note-${id}`, Created: 0, Labels: { 'seatrial.run': 'r', 'seatrial.owed': id } }))
      : Object.entries(states)
          .filter(([, state]) => state === 'running' || !filters.includes('running'))
          .map(([Id, State]) => ({ Id, State, Names: [`/${Id}`], Labels: {} }))
  await using fake = await fakeEngine({
    answer: ({ method, url = '' }, response) => {
      const send = (body: unknown, status = 200): void => void response.writeHead(status).end(JSON.stringify(body))
      const [, kind, id = '', verb] = /^\/(\w+)\/?([\w-]*)\/?(\w*)/.exec(url) ?? []
      if (kind !== 'containers') return send(kind === 'networks' ? [] : { Volumes: null })
      if (id === 'json') return send(listed(url))
      if (method === 'DELETE') return send(notes.delete(id.replace('note-', '')))
      if (!(id in states)) return send({ message: 'no such container' }, 404)
      if (verb === 'start' && isPortTaken) return send({ message: 'port is already allocated' }, 500)
      if (method === 'POST') states[id] = 'running'
      const State = { Running: states[id] !== 'exited', Paused: states[id] === 'paused', StartedAt: 'once' }
      send({ Id: id, Name: `/${id}`, State })
    },
  })
  const env = { ...process.env, DOCKER_HOST: `tcp://${fake.at}`, DOCKER_TLS_VERIFY: '' }
  const ended = await new Promise<{ readonly code: unknown; readonly said: string }>((resolve) => {
    execFile(process.execPath, [MAIN, ...typed.split(' ')], { env }, (error, out, err) =>
      resolve({ code: error?.code ?? 0, said: out + err }),
    )
  })
  return { ...ended, states, changes: fake.asked.filter((request) => !request.startsWith('GET')) }
}

test('a dry run names what is not mended, plans for it, and changes nothing', async () => {
  const { code, said, changes } = await afterAKill('chaos --label app --dry-run')
  expect(said).toContain('to mend     a, b: left stopped or paused by a run that was killed\ncontainers  a, b, c\n')
  expect(said).toContain('left out    d (exited)\n')
  expect([code, changes]).toEqual([0, []])
})

test('chaos mends first, and does not begin where one of its containers cannot be mended', async () => {
  const { code, said, states } = await afterAKill('chaos --label app', { isPortTaken: true })
  expect(said).toContain('mended      b: left')
  expect(said).toMatch(/container a does not run again: .*port is already allocated/)
  expect([code, states]).toEqual([3, { a: 'exited', b: 'running', c: 'running', d: 'exited' }])
})

test.each([
  [0, false],
  [3, true],
])('sweep ends with %d where a port is taken: %s', async (code, isPortTaken) => {
  expect(await afterAKill('sweep', { isPortTaken })).toMatchObject({ code })
})
