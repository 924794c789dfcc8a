import { describe, expect, test } from '@jest/globals'
import { leaseRevoke } from '../../store/contract.ts'
import { jobKey } from '../registry/keys.ts'
import { TTL_MS } from '../session/session-fixture.ts'
import { engineTrial, ofKind, SUCCESSION_MS } from './engine-fixture.ts'

/** Three machines; the unit is on the first, which has claimed it. */
function placed(claims = ['u.service']) {
  const t = engineTrial(['a', 'b', 'c'])
  t.create('u.service')
  t.pass(1000)
  expect(t.target('u.service')).toBe('a')
  for (const unit of claims) t.store(jobKey(unit, 'job-state'), 'a')
  const claimed = (): number => [...t.stored().keys()].filter((key) => key.endsWith('job-state')).length
  return { ...t, claimed }
}

describe('a machine that is lost', () => {
  test('keeps its units and its claims for as long as it may run them, and then loses both', () => {
    const t = placed()
    t.find('a').crash()
    t.pass(2 * TTL_MS - 2500) // its last keep-alive is a third of a lifetime old at most
    expect(t.stored().has('machines/a/object')).toBe(false)
    expect([t.target('u.service'), t.claimed()]).toEqual(['a', 1])
    t.pass(2500 + SUCCESSION_MS)
    expect([t.target('u.service'), t.claimed()]).toEqual(['b', 0])
    expect(t.stored().has('machines/a/last')).toBe(false)
  })

  test('takes no new units', () => {
    const t = placed()
    t.find('a').crash()
    t.pass(TTL_MS + SUCCESSION_MS)
    for (const unit of ['v.service', 'w.service', 'x.service']) t.create(unit)
    t.pass(1000)
    expect(['v.service', 'w.service', 'x.service'].map(t.target)).toEqual(['b', 'c', 'b'])
  })

  test('and registers again in time keeps them', () => {
    const t = placed()
    const { session } = t.find('a').parts
    const first = session.lease as string
    t.ask(t.operator, leaseRevoke(first))
    t.pass(3 * TTL_MS)
    expect(session.lease).not.toBe(first)
    expect([t.target('u.service'), t.claimed()]).toEqual(['a', 1])
    expect(t.daemons.flatMap(({ host }) => ofKind(host.told, 'unit.displaced'))).toEqual([])
  })

  test('again and again, is given its time from the last time on', () => {
    const t = placed()
    const { session } = t.find('a').parts
    for (let i = 0; i < 5; i++) {
      t.ask(t.operator, leaseRevoke(session.lease as string))
      t.pass(TTL_MS - 500)
    }
    expect([t.target('u.service'), t.claimed()]).toEqual(['a', 1])
  })

  test('and signs off later, is given its time from then on, and not once more when the first time is over', () => {
    const t = placed()
    const gone = t.find('a')
    gone.crash()
    while (t.stored().has('machines/a/object')) t.pass(100)
    t.pass(TTL_MS / 5)
    t.run(gone.host, gone.parts.session.leave())
    t.pass(TTL_MS - 100)
    expect([t.stored().has('machines/a/last'), t.claimed()]).toEqual([false, 1])
    t.pass(200)
    expect(t.claimed()).toBe(0)
  })

  test('loses more claims than one transaction frees', () => {
    const t = placed(Array.from({ length: 300 }, (_, i) => `old${i}.service`))
    t.find('a').crash()
    t.pass(2 * TTL_MS + SUCCESSION_MS)
    expect(t.claimed()).toBe(0)
    expect(t.stored().has('machines/a/last')).toBe(false)
  })

  test('and of which nothing is left but a claim, loses that too', () => {
    const t = placed([])
    t.store(jobKey('u.service', 'job-state'), 'nobody')
    t.find('b').crash() // whoever leads looks when a machine comes or goes
    t.pass(3 * TTL_MS)
    expect(t.claimed()).toBe(0)
  })
})
