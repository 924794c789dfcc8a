import { describe, expect, test } from '@jest/globals'
import { parseScript } from './syntax.ts'
import { expanded } from './words.ts'

const command = (...words: readonly string[]) => ({ kind: 'command', words })

describe('a script as a tree', () => {
  test('words keep their quotes, redirections are left out', () => {
    const script = `docker run -e "A=$(cat /etc/a | tr ' ' _)" 'b c' x\\ y >/dev/null 2>&1 </dev/null # why`
    expect(parseScript(script)).toEqual(
      command('docker', 'run', '-e', `"A=$(cat /etc/a | tr ' ' _)"`, `'b c'`, 'x\\ y'),
    )
  })

  test('a document is no part of the script', () => {
    expect(parseScript("cat <<-'EOF' >/etc/a\n\tif (\n\tEOF\nb <<<c")).toEqual(parseScript('cat; b'))
  })

  test('commands follow one another as their operators say', () => {
    expect(parseScript('a && b || c; d &\ne | f')).toEqual({
      kind: 'list',
      first: {
        kind: 'list',
        first: command('a'),
        rest: [
          { operator: '&&', node: command('b') },
          { operator: '||', node: command('c') },
        ],
      },
      rest: [
        { operator: ';', node: { kind: 'background', node: command('d') } },
        { operator: ';', node: { kind: 'pipe', nodes: [command('e'), command('f')] } },
      ],
    })
  })

  test('what is between `do` and `done` is one body, however it is laid out', () => {
    const loop = {
      kind: 'loop',
      until: false,
      condition: command('true'),
      body: expect.objectContaining({ kind: 'list' }),
    }
    for (const script of [
      'while true; do a; b; done',
      'while true; do\n  a\n\n  b\ndone',
      'while true\ndo a ; b ; done;',
    ]) {
      expect(parseScript(script)).toEqual(loop)
    }
  })

  test.each([
    'if a; then b; elif c; then d; else e; fi',
    'for i in 1 2 3; do (a; b) || { c; }; done',
    '! a && until [ -n "$X" ]; do sleep 1; done',
    'a=`b "c"`; $a --flag=${x:-1}',
    'case $1 in\n  (a|b) c; d;;\n  e) ;;\n  *) f\nesac',
    'f() { a; }; function g { b; }; function h()\n(c)',
  ])('%s is understood', (script) => {
    expect(parseScript(script)).toBeDefined()
  })

  test.each([
    'a "b',
    'while true; do a',
    'case $1 in a) b;;',
    'a; )',
    'a;; b',
    '[[ a',
    '',
    'if a; fi',
    'for ((i = 0; i < 3; i++)); do a; done',
  ])('%j is not', (script) => {
    expect(parseScript(script)).toBe(undefined)
  })
})

describe('the words of a script', () => {
  const known = new Map([
    ['A', 'one two'],
    ['NONE', ''],
    ['IMAGE', '$(etcdctl get /registry):5000/shop'],
  ])

  test.each<readonly [string, readonly string[]]>([
    ['$A', ['one', 'two']],
    ['"$A"', ['one two']],
    ["'$A'", ['$A']],
    ['x${A}y', ['xone', 'twoy']],
    ['$NONE', []],
    ['"$NONE"', ['']],
    ['$IMAGE', ['$(etcdctl get /registry):5000/shop']],
    ['$NOBODY', []],
    ['${NOBODY:-b}', ['b']],
    ['$(ls a b)', ['$(ls a b)']],
    ['"a $(ls) \\"b\\""', ['a $(ls) "b"']],
    ['a\\ b', ['a b']],
  ])('%s', (word, fields) => {
    expect(expanded(word, { known, others: false, outputOf: () => undefined })).toEqual(fields)
  })

  test('a variable that may come from elsewhere stands for itself', () => {
    expect(expanded('$NOBODY', { known, others: true, outputOf: () => undefined })).toEqual(['$NOBODY'])
    expect(expanded('"a $HOME"', { known, others: false, outputOf: () => undefined })).toEqual(['a $HOME'])
  })
})
