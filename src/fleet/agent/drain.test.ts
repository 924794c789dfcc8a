import { describe, expect, test } from '@jest/globals'
import { leaseRevoke } from '../../store/contract.ts'
import { agentTrial, fileOf } from './agent-fixture.ts'
import { drain } from './drain.ts'

const UNIT = 'a.service'

function running() {
  const t = agentTrial()
  const daemon = t.m0.daemon()
  t.pass(1000)
  t.create(UNIT, 'launched')
  t.schedule(UNIT, 'm0')
  t.create('g.service', 'launched', fileOf('g', 'Global=true\n'))
  t.pass(300)
  const leave = (): void => {
    daemon.endAgent()
    t.m0.does(drain(daemon.parts))
  }
  return { ...t, manager: t.m0.manager, session: daemon.parts.session, leave }
}

describe('a machine that leaves', () => {
  test('stops everything, gives back its claims, and ends its session', () => {
    const t = running()
    expect(t.manager.units().map(({ alive }) => alive)).toEqual([true, true])
    t.leave()
    t.pass(500)
    expect(t.manager.units().map(({ alive }) => alive)).toEqual([false, false])
    expect([...t.stored().keys()].filter((key) => /job-state|machines|states/.test(key))).toEqual([])
    expect(t.m0.told.map(({ kind }) => kind).filter((kind) => /unclaimed|left|fenced/.test(kind))).toEqual([
      'unit.unclaimed',
      'fleet.left',
    ])
  })

  test.each([
    ['does not know it yet', true],
    ['has no new one yet', false],
  ])('gives back its claims when its lease has ended and it %s', (_, believesInIt) => {
    const t = running()
    t.ask(t.operator, leaseRevoke(t.session.lease as string))
    t.pass(50)
    if (!believesInIt) for (let ms = 0; ms < 3000 && t.session.lease !== undefined; ms++) t.pass(1)
    expect([t.session.lease !== undefined, t.claimant(UNIT)]).toEqual([believesInIt, 'm0'])
    t.leave()
    t.pass(500)
    expect(t.claimant(UNIT)).toBeUndefined()
  })

  test('keeps the claim of what has not stopped, and kills it in the end', () => {
    const t = running()
    t.manager.slow.add(UNIT)
    t.leave()
    t.pass(900)
    expect(t.claimant(UNIT)).toBe('m0')
    expect(t.manager.unit(UNIT)?.alive).toBe(true)
    t.pass(500)
    expect(t.manager.unit(UNIT)?.alive).toBe(false)
    expect(t.claimant(UNIT)).toBeUndefined()
  })

  test('gives back the claim of a unit that stops while another one is being given back', () => {
    const t = running()
    const late = 'b.service'
    t.create(late, 'launched')
    t.schedule(late, 'm0')
    t.pass(300)
    t.manager.slow.add(late)
    t.leave()
    t.pass(20) // the first claim is being given back, and the store has not answered
    expect(t.m0.told.filter(({ kind }) => kind === 'unit.unclaimed')).toEqual([])
    t.m0.does(t.manager.show(late, { load: 'loaded', active: 'inactive', sub: 'dead' }))
    t.pass(500)
    expect([UNIT, late].map(t.claimant)).toEqual([undefined, undefined])
  })
})
