import { describe, expect, test } from '@jest/globals'
import { checkedScript } from './syntax-errors.ts'

const syntaxErrorIn = (script: string) => checkedScript(script).mistake

describe('a syntax error', () => {
  test.each([
    ['while true; do announce; sleep 45 done', 'the script ends where "done" is expected (is a ; missing?)'],
    ['while true do a; done', '"done" stands where "do" is expected (is a ; missing?)'],
    ['if [ -f /a ] then a; fi', '"fi" stands where "then" is expected (is a ; missing?)'],
    ['a || { b; exit 1 }', 'the script ends where "}" is expected (is a ; missing?)'],
    ['a; done', '"done" ends nothing'],
    ['a &&', 'the script ends where a command is expected'],
    ['if a; then fi', '"fi" stands where a command is expected'],
    ['while a; do; b; done', 'there is a ; after "do"'],
    ['for i in 1 2; a; done', '"a" stands where "do" is expected'],
    ['echo "a; b', 'a " is not closed'],
    ['echo "a\'" it\'s', "a ' is not closed"],
    ['a &; b', 'there is a ; after "&"'],
  ])('is named in %j', (script, says) => expect(syntaxErrorIn(script)).toBe(says))

  test.each([
    ...['', '# a', 'echo do; echo done', 'a & b', '>a; b', 'a; >b', 'while a; do >b; done', 'a && >b'],
    ...['for ((i = 0; i < 3; i++)); do a; done', 'time while a; do b; done', 'if a; then b=(); fi', 'a <(b; c)'],
    ...['for i in 1; { a; }', 'a; ! # b', "a <(b) # it's", 'a <(b \\")'],
    ...['select a in b; do c; done', "if a; then b $'\\''; fi # '", 'exec a\nfi'],
  ])('is none in %j, or none that keeps all of it from running', (script) =>
    expect(syntaxErrorIn(script)).toBeUndefined(),
  )
})
