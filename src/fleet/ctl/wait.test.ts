import { describe, expect, test } from '@jest/globals'
import { unknown } from '../../runtime/operation.ts'
import { CtlBench } from './fixture.ts'
import { GLOBAL, HELLO, M1, M2 } from './fleet-fixture.ts'

const ON = 'on 85c0c595.../172.17.8.102'

function bench(): CtlBench {
  const made = new CtlBench()
  made.fleet.put('hello.service', HELLO)
  return made
}

describe('waiting', () => {
  test('--no-block triggers once, and waits for nothing', () => {
    const ctl = bench()
    ctl.fleet.why = { [M1]: 'no' }
    expect(ctl.run('start', ['hello'], { noBlock: true })).toBe(0)
    expect([ctl.printed, ctl.errors]).toEqual([['Triggered unit hello.service start'], []])
    expect(ctl.nowMs).toBeLessThan(100)
    expect([ctl.run('start', ['hello'], { noBlock: true }), ctl.printed]).toEqual([0, []])
  })

  test('a global unit is triggered and not waited for (coreos/fleet #1331)', () => {
    const ctl = bench()
    ctl.fleet.put('g.service', GLOBAL)
    expect(ctl.run('start', ['g', 'hello'])).toBe(0)
    expect(ctl.printed).toEqual(['Triggered global unit g.service start', `Unit hello.service launched ${ON}`])
  })

  test('a unit that can be placed nowhere does not wait in silence (coreos/fleet #1348)', () => {
    const ctl = bench()
    ctl.fleet.why = { [M2]: 'lacks metadata', [M1]: 'conflicts with b.service' }
    const line = 'Unit hello.service is not scheduled to a machine: '
    const why = `${line}85c0c595...: conflicts with b.service; 9d3f1b22...: lacks metadata`
    expect(ctl.run('start', ['hello'], { attempts: 2 })).toBe(1)
    const timedOut = 'timed out waiting for unit hello.service to report state launched'
    expect(ctl.errors).toEqual([why, why, timedOut])
    expect(Math.round(ctl.nowMs / 500)).toBe(8)
  })

  test('for ever, when no attempts are counted', () => {
    const ctl = bench()
    ctl.fleet.why = {}
    expect(ctl.run('start', ['hello'])).toBeUndefined()
    expect(ctl.errors.length).toBeGreaterThan(25)
    expect(ctl.errors[0]).toBe(
      'Unit hello.service is not scheduled to a machine yet: there is none that could refuse it',
    )
  })

  test('a server that does not explain will do', () => {
    const ctl = bench()
    ctl.fleet.why = { [M1]: 'no' }
    ctl.fleet.explains = false
    expect(ctl.run('load', ['hello'], { attempts: 1 })).toBe(1)
    expect(ctl.errors[0]).toBe('Unit hello.service is not scheduled to a machine yet')
  })

  test('a slow start is no failed one', () => {
    const ctl = bench()
    ctl.fleet.systemd = () => ['loaded', 'activating', 'start-pre']
    ctl.fleet.later(9_000, () => {
      ctl.fleet.systemd = () => ['loaded', 'active', 'running']
      ctl.fleet.settle('hello.service')
    })
    expect([ctl.run('start', ['hello']), ctl.printed]).toEqual([0, [`Unit hello.service launched ${ON}`]])
    const why = 'Unit hello.service is scheduled to 85c0c595... and still launched, systemd reports it'
    expect(new Set(ctl.errors)).toEqual(new Set([`${why} activating (start-pre)`]))
  })

  test.each([
    ['failed', 'exit-code'],
    ['inactive', 'dead'],
  ])('a start that systemd has %s for too long is', (active, sub) => {
    const ctl = bench()
    ctl.fleet.systemd = () => ['loaded', active, sub]
    expect(ctl.run('start', ['hello'])).toBe(1)
    const why = `but systemd reports it ${active} (${sub})`
    expect(ctl.errors.at(-1)).toBe(`Unit hello.service was launched on 85c0c595..., ${why}`)
  })

  test('a file that systemd refuses is named as the reason', () => {
    const ctl = bench()
    ctl.fleet.systemd = () => ['bad-setting', 'inactive', 'dead']
    expect([ctl.run('start', ['hello']), ctl.errors.at(-1)]).toEqual([1, expect.stringContaining('a bad setting')])
  })

  test.each([
    ['failed', 'exit-code', 1_500],
    ['inactive', 'dead', 6_000],
  ])('what systemd said before is not taken for what became of it: %s', (active, sub, forMs) => {
    const ctl = bench()
    ctl.fleet.systemd = () => ['loaded', active, sub]
    ctl.fleet.later(forMs, () => {
      ctl.fleet.systemd = () => ['loaded', 'active', 'running']
      ctl.fleet.settle('hello.service')
    })
    expect(ctl.run('start', ['hello'])).toBe(0)
  })

  test('a unit that is destroyed meanwhile is not waited for', () => {
    const ctl = bench()
    ctl.fleet.why = {}
    ctl.fleet.later(1_000, () => ctl.fleet.units.delete('hello.service'))
    expect(ctl.run('load', ['hello'])).toBe(1)
    expect(ctl.errors).toEqual(['Unit hello.service does not exist any more'])
  })

  test('a request that is lost is made again, and that is told', () => {
    const ctl = bench()
    let asked = 0
    ctl.lost = ({ method }) => (method === 'GET' && ++asked > 2 && asked < 20 ? unknown('no answer') : undefined)
    expect(ctl.run('start', ['hello'])).toBe(0)
    expect(ctl.errors[0]).toBe('Unit hello.service is not known to be there: no answer')
    ctl.lost = ({ method }) => (method === 'PUT' ? unknown('no answer') : undefined)
    expect([ctl.run('stop', ['hello']), ctl.errors]).toEqual([1, ['no answer (it may have happened)']])
  })
})
