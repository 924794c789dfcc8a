// Units that systemd starts with others: each machine has claims to get for all of them first.

import { describe, expect, jest, test } from '@jest/globals'
import { destroyUnit, setTargetState } from '../registry/units.ts'
import { agentTrial, fileOf } from './agent-fixture.ts'

const APP = 'app.service'
const SIDEKICK = 'a-sidekick.service'
const BOUND = '[Unit]\nBindsTo=app.service\n[Service]\nExecStart=/bin/sidekick\n'

function trial(appTarget: 'launched' | 'loaded') {
  const t = agentTrial()
  t.m0.daemon()
  t.pass(1000)
  t.m0.manager.orders.length = 0
  t.create(SIDEKICK, 'launched', BOUND)
  t.create(APP, appTarget)
  t.schedule(SIDEKICK, 'm0')
  t.pass(1000)
  return t
}

const starts = (orders: readonly string[]): readonly string[] => orders.filter((order) => order.startsWith('start'))

test('a sidekick waits until its app, which is to run here, has its claim', () => {
  const t = trial('launched')
  t.schedule(APP, 'm0')
  t.pass(1000)
  expect(t.claimant(APP)).toBe('m0')
  expect([...starts(t.m0.manager.orders)].sort()).toEqual([`start ${SIDEKICK}`, `start ${APP}`])
})

test.each([
  ['another', fileOf('b')],
  ['the same', undefined],
])('a sidekick waits for %s file of an app whose old copy has yet to stop', (_, file) => {
  const t = trial('launched')
  t.schedule(APP, 'm0')
  t.pass(1000)
  const { manager } = t.m0
  manager.slow.add(APP)
  for (const unit of [SIDEKICK, APP]) t.does(destroyUnit(unit))
  manager.orders.length = 0
  t.create(APP, 'launched', file)
  t.create(SIDEKICK, 'launched', BOUND)
  for (const unit of [APP, SIDEKICK]) t.schedule(unit, 'm0')
  t.pass(1000)
  expect(starts(manager.orders)).toEqual([])
  t.m0.does(manager.show(APP, { load: 'loaded', active: 'inactive', sub: 'dead' }))
  t.pass(1000)
  expect([...starts(manager.orders)].sort()).toEqual([`start ${SIDEKICK}`, `start ${APP}`])
})

test('it does not wait for one that is not to run here', () => {
  const t = trial('loaded')
  expect(starts(t.m0.manager.orders)).toEqual([`start ${SIDEKICK}`])
})

describe('an app that is only to be loaded, and that its sidekick requires', () => {
  /** Both are on the machine, and systemd has started the app with its sidekick. */
  function started() {
    const t = trial('loaded')
    t.does(destroyUnit(SIDEKICK))
    t.schedule(APP, 'm0')
    t.pass(1000)
    t.create(SIDEKICK, 'launched', BOUND)
    t.schedule(SIDEKICK, 'm0')
    t.pass(1000)
    expect([APP, SIDEKICK].map(t.claimant)).toEqual(['m0', 'm0'])
    t.m0.does(t.m0.manager.show(APP, { load: 'loaded', active: 'active', sub: 'running' }, true))
    t.pass(1000)
    return t
  }
  const stops = (orders: readonly string[]): readonly string[] => orders.filter((order) => order === `stop ${APP}`)

  test('is neither started nor stopped, and has its claim', () => {
    const { m0, claimant } = started()
    expect(m0.manager.orders).not.toContain(`start ${APP}`)
    expect(stops(m0.manager.orders)).toEqual([])
    expect(claimant(APP)).toBe('m0')
  })

  test('is stopped when nothing requires it any more', () => {
    const t = started()
    t.does(destroyUnit(SIDEKICK), 1000)
    expect(stops(t.m0.manager.orders)).toHaveLength(1)
    expect(t.claimant(APP)).toBeUndefined()
  })

  test('is stopped when that is asked for, if fleet had started it', () => {
    const t = trial('launched')
    t.schedule(APP, 'm0')
    t.pass(1000)
    t.does(setTargetState(APP, 'loaded'), 1000)
    expect(stops(t.m0.manager.orders)).toHaveLength(1)
    expect(t.m0.manager.unit(APP)?.alive).toBe(false)
  })
})

test('a new agent does not close the fence for a unit on call while it gets its claim again', () => {
  const t = agentTrial()
  const first = t.m0.daemon()
  t.pass(1000)
  t.create(SIDEKICK, 'launched', BOUND)
  t.create(APP, 'loaded')
  for (const unit of [APP, SIDEKICK]) t.schedule(unit, 'm0')
  t.pass(1000)
  first.crash()
  const allow = jest.spyOn(t.m0.manager, 'allow')
  t.m0.daemon()
  t.pass(1000)
  const deadlines = allow.mock.calls.filter(([units]) => units.has(APP)).map(([, until]) => until())
  expect(deadlines.length).toBeGreaterThan(0)
  expect(deadlines).not.toContain(-Infinity)
})
