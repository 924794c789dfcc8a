import { describe, expect, test } from '@jest/globals'
import { CtlBench } from './fixture.ts'
import { HELLO } from './fleet-fixture.ts'

const OTHER = '[Service]\nExecStart=/bin/sleep 200\n'

function bench(files: Readonly<Record<string, string>> = { 'units/hello.service': HELLO }): CtlBench {
  const made = new CtlBench()
  for (const [path, text] of Object.entries(files)) made.files.set(path, text)
  return made
}

describe('lazy creation', () => {
  test('a unit that is in the registry is not written, and a file that differs is told', () => {
    const ctl = bench()
    ctl.fleet.put('hello.service', OTHER)
    expect(ctl.run('submit', ['units/hello.service'])).toBe(0)
    const where = 'in registry differs from local unit file units/hello.service. Add --replace to override.'
    expect(ctl.errors).toEqual([`WARNING: Unit hello.service ${where}`])
    expect(ctl.fleet.bodies).toEqual([])
  })

  test('a path that leads to no file is told, and nothing can be replaced with it', () => {
    const ctl = bench()
    ctl.fleet.put('hello.service', OTHER)
    expect([ctl.run('submit', ['hello']), ctl.errors]).toEqual([0, []])
    expect([ctl.run('submit', ['v2/hello']), ctl.errors]).toEqual([0, [expect.stringContaining('no file v2/hello')]])
    expect(ctl.run('start', ['v2/hello'], { replace: true })).toBe(1)
    expect(ctl.errors).toEqual(['v2/hello: there is no such file to replace Unit(hello.service) with'])
    expect(ctl.fleet.bodies).toEqual([])
  })

  test('a template that differs is told too', () => {
    const ctl = bench({ 'a/hello@.service': HELLO })
    ctl.fleet.put('hello@1.service', OTHER)
    expect(ctl.run('submit', ['a/hello@1.service'])).toBe(0)
    const where = 'in registry differs from local template unit file a/hello@.service. Add --replace to override.'
    expect(ctl.errors).toEqual([`WARNING: Unit hello@1.service ${where}`])
  })

  test('a file comes before the template of the registry, and that before the template beside the file', () => {
    const ctl = bench({ 'hello@1.service': '[A]\na=1\n', 'hello@.service': '[A]\na=3\n' })
    ctl.fleet.put('hello@.service', '[A]\na=2\n')
    expect(ctl.run('submit', ['hello@1.service', 'hello@2.service'])).toBe(0)
    ctl.fleet.units.delete('hello@.service')
    expect(ctl.run('submit', ['hello@3'])).toBe(0)
    const values = [1, 2, 3].map((i) => ctl.fleet.units.get(`hello@${i}.service`)?.options[0]?.value)
    expect(values).toEqual(['1', '2', '3'])
  })

  test('that a new instance is not made of the template beside it is told, and --replace makes it of that', () => {
    const ctl = bench({ 'hello@.service': '[A]\na=new\n' })
    ctl.fleet.put('hello@.service', '[A]\na=old\n')
    expect(ctl.run('submit', ['hello@1'])).toBe(0)
    expect(ctl.errors).toEqual([expect.stringMatching(/^WARNING: Unit hello@.service in registry differs from local/)])
    expect(ctl.run('submit', ['hello@2'], { replace: true })).toBe(0)
    expect([1, 2].map((i) => ctl.fleet.units.get(`hello@${i}.service`)?.options[0]?.value)).toEqual(['old', 'new'])
  })

  test('the first argument that names nothing ends it', () => {
    const ctl = bench()
    expect(ctl.run('start', ['units/hello', 'nothing', 'units/hello@1'])).toBe(1)
    expect(ctl.errors).toEqual(['unable to find Unit(nothing.service) in Registry or on filesystem'])
    expect(ctl.fleet.units.get('hello.service')?.desiredState).toBe('inactive')
  })

  test('a file that cannot be read, or is none, is named', () => {
    const ctl = bench({ 'a.service': 'unreadable', 'b.service': '[Service\n' })
    expect([ctl.run('start', ['a.service']), ctl.errors]).toEqual([1, ['a.service: may not be read']])
    expect(ctl.run('start', ['b.service'])).toBe(1)
    expect(ctl.errors[0]).toMatch(/^b\.service: unable to find end of section/)
  })

  test('keys that do nothing are told, and so is what the server refuses', () => {
    const ctl = bench({ 'a.service': `${HELLO}[X-Fleet]\nmachineof=b\nMachineMetadata=a=b c=d\n` })
    expect(ctl.run('submit', ['a.service'])).toBe(0)
    expect(ctl.errors).toEqual([
      'WARNING: unrecognized requirement in [X-Fleet] section: "machineof"',
      'WARNING: MachineMetadata=a=b c=d requires nothing: expected key=value',
    ])
    ctl.fleet.before = ({ method }) =>
      method === 'PUT' ? { status: 400, body: { error: { code: 400, message: 'no' } } } : undefined
    expect(ctl.run('start', ['a.service'])).toBe(1)
    expect(ctl.errors).toEqual(['Error setting target state for Unit a.service: the server answered 400, no'])
  })

  test('a replaced unit is waited for until its new content is there', () => {
    const ctl = bench()
    ctl.fleet.put('hello.service', OTHER)
    const options = [{ section: 'Service', name: 'ExecStart', value: '/bin/sleep 200' }]
    const old = { name: 'hello.service', options, desiredState: 'inactive', currentState: 'inactive' }
    ctl.fleet.before = ({ method }) => (method === 'GET' && ctl.nowMs < 3_000 ? { status: 200, body: old } : undefined)
    expect(ctl.run('submit', ['units/hello.service'], { replace: true })).toBe(0)
    expect(ctl.errors).toEqual(['Unit hello.service has its old content yet'])
    expect(ctl.nowMs).toBeGreaterThan(3_000)
  })
})
