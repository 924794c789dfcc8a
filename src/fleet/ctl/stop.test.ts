import { describe, expect, test } from '@jest/globals'
import { CtlBench } from './fixture.ts'
import { GLOBAL, HELLO } from './fleet-fixture.ts'

const ON = 'on 85c0c595.../172.17.8.102'

describe('TestUnitRestart', () => {
  test('the unit stops and starts', () => {
    const ctl = new CtlBench()
    ctl.fleet.put('hello.service', HELLO, 'launched')
    expect(ctl.run('restart', ['hello'])).toBe(0)
    expect(ctl.printed).toEqual([`Unit hello.service loaded ${ON}`, `Unit hello.service launched ${ON}`])
  })

  test('so does a global unit, everywhere', () => {
    const ctl = new CtlBench()
    ctl.fleet.put('g.service', GLOBAL, 'launched')
    expect(ctl.run('restart', ['g'])).toBe(0)
    expect(ctl.printed).toEqual(['Stopped global unit g.service', 'Triggered global unit g.service start'])
  })

  test('not where it is inactive', () => {
    const ctl = new CtlBench()
    ctl.fleet.put('hello.service', HELLO)
    expect(ctl.run('restart', ['hello'])).toBe(1)
    expect(ctl.errors).toEqual(['Unable to restart unit hello.service in state inactive'])
  })

  test('a unit that does not stop in time is left to run', () => {
    const ctl = new CtlBench()
    ctl.fleet.put('hello.service', HELLO, 'launched')
    ctl.fleet.lagMs = 1_000_000
    expect(ctl.run('restart', ['hello'], { attempts: 1 })).toBe(1)
    expect(ctl.errors.at(-1)).toBe('timed out waiting for unit hello.service to report state loaded')
    expect(ctl.fleet.units.get('hello.service')?.desiredState).toBe('launched')
  })
})

describe('stop, unload and destroy', () => {
  test('TestUnitStop: success is told on stderr', () => {
    const ctl = new CtlBench()
    ctl.fleet.put('a.service', HELLO, 'launched')
    ctl.fleet.put('b.service', HELLO, 'launched')
    expect(ctl.run('stop', ['a', 'b', 'c'])).toBe(0)
    expect(ctl.printed).toEqual([`Unit a.service loaded ${ON}`, `Unit b.service loaded ${ON}`])
    const success = 'Successfully stopped units [a.service b.service].'
    expect(ctl.errors).toEqual(['Unit c.service not found in registry', success])
    expect([ctl.run('stop', ['a']), ctl.printed, ctl.errors]).toEqual([0, [], []])
    expect([ctl.run('unload', ['a']), ctl.printed]).toEqual([0, ['Unit a.service inactive']])
  })

  test('a unit that is inactive cannot be stopped, and then none is', () => {
    const ctl = new CtlBench()
    ctl.fleet.put('a.service', HELLO, 'launched')
    ctl.fleet.put('b.service', HELLO)
    expect(ctl.run('stop', ['a', 'b'])).toBe(1)
    expect(ctl.errors).toEqual(['Unable to stop unit b.service in state inactive'])
    expect(ctl.fleet.bodies).toEqual([])
  })

  test('a target that cannot be read is mended', () => {
    const ctl = new CtlBench()
    ctl.fleet.put('a.service', '[Service]\nEnvironment=\n', '')
    expect([ctl.run('unload', ['a']), ctl.printed]).toEqual([0, ['Unit a.service inactive']])
    expect(ctl.fleet.units.get('a.service')?.desiredState).toBe('inactive')
  })

  test('a global unit is told', () => {
    const ctl = new CtlBench()
    ctl.fleet.put('g.service', GLOBAL, 'launched')
    expect([ctl.run('stop', ['g']), ctl.printed]).toEqual([0, ['Triggered global unit g.service stop']])
  })

  test.each(['stop', 'unload', 'destroy', 'restart'])('%s of what is not there is no failure', (verb) => {
    const ctl = new CtlBench()
    expect([ctl.run(verb, ['a']), ctl.errors]).toEqual([0, ['Units not found in registry']])
    expect([ctl.run(verb), ctl.errors]).toEqual([0, ['No units given']])
  })

  test.each(['stop', 'unload', 'destroy', 'restart'])('%s at a server that is not fleet’s is one', (verb) => {
    const ctl = new CtlBench()
    ctl.fleet.before = () => ({ status: 404 })
    expect([ctl.run(verb, ['a']), ctl.errors]).toEqual([1, ['Error retrieving machines: the server answered 404']])
  })

  test('destroy waits until the unit has stopped, unless it is not to', () => {
    const ctl = new CtlBench()
    ctl.fleet.lagMs = 3_000
    ctl.fleet.put('a.service', HELLO, 'launched')
    expect([ctl.run('destroy', ['a']), ctl.printed]).toEqual([0, ['Destroyed a.service']])
    expect(ctl.errors).toEqual(['Unit a.service is still on 85c0c595...: active (running)'])
    expect(ctl.nowMs).toBeGreaterThan(3_000)
    ctl.fleet.put('a.service', HELLO, 'launched')
    const before = ctl.nowMs
    expect([ctl.run('destroy', ['a'], { noBlock: true }), ctl.printed]).toEqual([0, ['Destroyed a.service']])
    expect(ctl.nowMs - before).toBeLessThan(250)
  })
})
