import { expect, test } from '@jest/globals'
import { CtlBench } from './fixture.ts'
import { HELLO } from './fleet-fixture.ts'
import { baseName, beside, unitNameOf } from './names.ts'

function verify(path: string, text: string) {
  const ctl = new CtlBench()
  ctl.files.set(path, text)
  return { exit: ctl.run('verify-unit', [path]), said: ctl.errors, printed: ctl.printed, asked: ctl.fleet.requests }
}

test('a file that is right', () => {
  const printed = ['d/a.service: a valid unit file']
  expect(verify('d/a.service', HELLO)).toEqual({ exit: 0, said: [], printed, asked: [] })
})

test.each([
  ['a.service', '[Service\n', 'unable to find end of section: line 1'],
  ['a b.service', HELLO, "invalid character ' ' in unit name"],
  ['a.service', '', 'has no option in any section'],
  ['a', HELLO, 'unit name must contain "."'],
  ['a.service', '[X-Fleet]\nGlobal=true\nMachineOf=b.service\n', 'Global cannot be used with Peers'],
])('%s: %j is wrong', (path, text, problem) => {
  expect(verify(path, text)).toMatchObject({ exit: 2, said: [`${path}: ${problem}`], printed: [] })
})

test('a warning names its line and is no failure', () => {
  const text = '[Service]\nExecStart=a\n\n[X-Fleet]\nX-Global = true\nMachineMetadata=region\n'
  const { exit, said } = verify('a@.service', `${text}MachineMetadata=host=%i\n`)
  expect([exit, said]).toEqual([
    0,
    [
      'a@.service:5: warning: unrecognized requirement in [X-Fleet] section: "X-Global"',
      'a@.service:6: warning: MachineMetadata=region requires nothing: expected key=value',
    ],
  ])
})

test('what fleet takes and systemd refuses is wrong, and a misspelt section is told', () => {
  const refused = [expect.stringMatching(/^a@\.service: systemd refuses it: .*ExecStart/)]
  expect(verify('a@.service', '[Service]\nExecStrat=/usr/bin/app\n')).toMatchObject({ exit: 2, said: refused })
  expect(verify('a.service', '[Service]\nExecStart=/usr/bin/app\n[X-fleet]\nGlobal=true\n')).toMatchObject({
    exit: 0,
    said: ['a.service:4: warning: [X-fleet] is passed over, expected [X-Fleet]'],
  })
})

test('a line that is not continued is told, and so is a file that is no text', () => {
  const text = '[Service]\nExecStart=/usr/bin/app \\ \nUser=me\n'
  const says = /^a\.service:2: warning: a space after the backslash: /
  expect(verify('a.service', text)).toMatchObject({
    exit: 2,
    said: [/not be read back/, says].map((each) => expect.stringMatching(each)),
  })
  expect(verify('a.service', 'garbled')).toMatchObject({ exit: 2, said: ['a.service: not UTF-8: line 2'] })
})

test('every file is looked at, and one that is not there is a failure', () => {
  const ctl = new CtlBench()
  ctl.files.set('a.service', '[').set('b.service', HELLO)
  expect(ctl.run('verify-unit', ['a.service', 'b.service'])).toBe(2)
  expect(ctl.printed).toEqual(['b.service: a valid unit file'])
  expect([ctl.run('verify-unit', ['c']), ctl.errors]).toEqual([1, ['c: there is no such file']])
})

test.each([
  ['hello', 'hello.service'],
  ['/a/b/hello.socket', 'hello.socket'],
  ['hello@1', 'hello@1.service'],
  ['foo.target', 'foo.target.service'],
  ['foo.1', 'foo.1.service'],
])('%s means %s', (argument, name) => expect(unitNameOf(argument)).toBe(name))

test('paths', () => {
  expect([baseName('a/b/'), baseName('/'), beside('a/b', 'c'), beside('/b', 'c'), beside('b', 'c')]).toEqual([
    ...['b', '', 'a/c', '/c', 'c'],
  ])
})
