import { expect, test } from '@jest/globals'
import { addressesOf } from './addresses.ts'
import { ofOneTemplate, readTemplate } from './template.ts'

test('a folder without anything to run is told why, with the name that was meant', () => {
  expect(readTemplate(['helper_a', 'serial_driver_b', 'first_c']).serial).toEqual(['serial_driver_b'])
  expect(() => readTemplate(['main/anytime_a', 'main/Eventually-b'])).toThrow('never runs: call it eventually_b')
  expect(() => readTemplate(['anytime_a', 'eventualy_b'])).toThrow('never runs: call it eventually_b')
  expect(() => readTemplate(['anytime_a', 'paralel_driver_b'])).toThrow('never runs: call it parallel_driver_b')
  expect(readTemplate(['anytime_a', 'serial_port', 'list_all', 'parallel', 'firstborn']).anytime).toHaveLength(1)
  expect(() => readTemplate([])).toThrow('it has no executables')
  expect(() => readTemplate(['first_a'])).toThrow('it has only first_a')
  expect(() => readTemplate(['Parallel-Driver-a.sh'])).toThrow(
    'Parallel-Driver-a.sh never runs: call it parallel_driver_a.sh',
  )
})

test.each([
  ['eventually', 'eventually_…'],
  ['main/Finally', 'finally_…'],
  ['first', 'first_…'],
  ['paralel-driver', 'parallel_driver_…'],
  ['eventually2', 'eventually_2'],
  ['finallyCount', 'finally_Count'],
])('%s, which lacks the _ after its kind, is refused', (name, meant) =>
  expect(() => readTemplate(['anytime_a', name])).toThrow(`${name} never runs: call it ${meant},`),
)

test('of several templates in one place the seed chooses one', () => {
  const names = ['main/first_a', 'main/anytime_b', 'helper_lib/first_c', 'basic/anytime_d', 'docs/notes', 'tool']
  const chosen = Array.from({ length: 20 }, (_, seed) => ofOneTemplate(names, seed).join())
  expect(new Set(chosen)).toEqual(new Set(['main/first_a,main/anytime_b', 'basic/anytime_d']))
  expect(readTemplate(ofOneTemplate(names, 1)).anytime).toHaveLength(1)
  expect(ofOneTemplate(['anytime_a', 'tool'], 1)).toEqual(['anytime_a', 'tool'])
})

test('commands on this host find each port of a service by its name', () => {
  const at = { service: 'web-1', port: 53, host: '127.0.0.1' }
  const ports = [
    { ...at, hostPort: 1, protocol: 'tcp' },
    { ...at, hostPort: 2, protocol: 'udp' },
  ]
  expect(addressesOf([...ports, { ...at, port: 80, host: '::1', hostPort: 3 }])).toEqual({
    SEATRIAL_WEB_1_53: '127.0.0.1:1',
    SEATRIAL_WEB_1_80: '[::1]:3',
  })
})

test('services whose names give the same variable have one each, whichever of them run', () => {
  const all = ['a-b', 'a_b', 'A.b'].map((service, hostPort) => ({ service, port: 80, host: 'h', hostPort }))
  expect(addressesOf(all)).toEqual({ SEATRIAL_A_B_80: 'h:0', SEATRIAL_A_B_80__2: 'h:1', SEATRIAL_A_B_80__3: 'h:2' })
  expect(addressesOf(all.slice(2), all)).toEqual({ SEATRIAL_A_B_80__3: 'h:2' })
})
