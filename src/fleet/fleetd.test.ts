import { expect, test } from '@jest/globals'
import { WIRE_PORT } from '../runtime/wire.ts'
import { agentTrial } from './agent/agent-fixture.ts'
import { FLEET, FleetHandle } from './fleetd.ts'
import { configOf } from './session/session-fixture.ts'

const UNIT = 'a.service'
const WITHIN_MS = 5000

const ACTIVATING = { load: 'loaded', active: 'activating', sub: 'start' } as const
const RUNNING = { load: 'loaded', active: 'active', sub: 'running' } as const

/** A machine whose daemon runs one unit. */
function running() {
  const { m0, pass, create } = agentTrial()
  const handle = new FleetHandle(configOf('m0'), FLEET, () => m0.manager)
  const isReady = (): boolean => {
    const said: boolean[] = []
    m0.does(
      (function* () {
        said.push(yield* handle.isReady(WITHIN_MS))
      })(),
    )
    pass(100)
    return said[0]!
  }
  Object.assign(m0.computer.ports, { [WIRE_PORT]: () => undefined }) // nobody asks its API
  m0.computer.start(handle.daemon())
  pass(1000)
  create(UNIT, 'launched')
  pass(1000)
  return { m0, pass, handle, isReady }
}

test('an app that does not answer is waited for anew once it has been away', () => {
  const { m0, pass, isReady } = running()
  m0.does(m0.manager.answer(UNIT, false))
  pass(100)
  expect(isReady()).toBe(false)
  pass(WITHIN_MS - 1000)
  m0.does(m0.manager.show(UNIT, ACTIVATING, true))
  expect(isReady()).toBe(false)
  m0.does(m0.manager.show(UNIT, RUNNING, true))
  pass(1000)
  expect(isReady()).toBe(false)
  pass(WITHIN_MS)
  expect(isReady()).toBe(true)
})

test('a machine that is going down is not ready, though its units have had their turn', () => {
  const { m0, handle, isReady } = running()
  expect(isReady()).toBe(true)
  m0.manager.slow.add(UNIT)
  m0.does(handle.shutDown())
  m0.does(m0.manager.show(UNIT, { load: 'loaded', active: 'inactive', sub: 'dead' }, true))
  expect(isReady()).toBe(false)
})
