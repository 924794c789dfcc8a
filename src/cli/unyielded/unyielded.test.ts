import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { unyieldedCalls } from './unyielded.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-unyielded-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** The first file is the platform. */
function warningsOf(files: Record<string, string>): readonly string[] {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  const warnings = unyieldedCalls([join(folder, Object.keys(files)[0]!)])
  return warnings.map((warning) => warning.slice(relative('.', folder).length + 1))
}

const mine = (line: string): string => `import { disk, put, sleep as pause, firstOf, keepingTurns } from 'seatrial'
import * as all from 'seatrial'
function* renew(lease?: string): Program<void> {}
const resign = function* () {}
function* daemon(context: Context) {
  ${line}
}`

test.each([
  ['put({ key, value })', 'put'],
  ['if (late) pause(100)', 'pause'],
  ['late && pause(100)', 'pause'],
  ['late ? yield* renew() : resign()', 'resign'],
  ['void renew()', 'renew'],
  ['keys.forEach((key) => { put({ key }) })', 'put'],
  ['async () => { const answer = await put({ key }) }', 'put'],
  ['class Agent { *fence() {} *run() { this.fence() } }', 'this.fence'],
  ['class Agent { *#fence() {} *run() { this.#fence() } }', 'this.#fence'],
  ['disk.writeFile(name, text)', 'disk.writeFile'],
  ['all.omaha.report(config, [])', 'all.omaha.report'],
])('%s is named with its line', (line, name) => {
  expect(warningsOf({ 'mine.ts': mine(line) })).toEqual([`mine.ts:6: ${name}(…) does nothing without yield*`])
})

test.each([
  'yield* put({ key, value })',
  'yield*\npause(100)',
  'yield* firstOf({ one:\nrenew()\n})',
  'const later = pause(100); yield* later',
  'const soon = () => pause(100)',
  'keepingTurns(daemon)',
  'cache.put(key); renew.toString()',
  '// put({ key })',
  'class One { *stop() {} } class Other { stop = log; end() { this.stop() } }',
  'class One { *stop() {} } const other = { stop() {}, end() { this.stop() } }',
  'const { store: [{ put = log }] } = context; put(key)',
  'hooks.forEach((renew) => { renew() })',
  'let step = function* () {}; step = log; step()',
])('%j is in order', (line) => {
  const warnings = warningsOf({ 'mine.ts': mine(`resign(); ${line}`) })
  expect(warnings).toEqual(['mine.ts:6: resign(…) does nothing without yield*'])
})

test('files that it imports are read too, however they were saved, and their generators are known', () => {
  const warnings = warningsOf({
    'main.mjs': `import { lead, log } from './lead.ts'\nimport times from './times.json' with { type: 'json' }\nlog()\nlead()`,
    'lead.ts': `\uFEFFimport './main.mjs'\r\nimport { sleep } from 'seatrial'\r\nexport function* lead(ms: number) {\r\nsleep(ms)\r\n}\r\nexport function log() {}`,
    'times.json': '{ "a": 1, "b": 2 }',
  })
  expect(warnings).toEqual([
    'main.mjs:4: lead(…) does nothing without yield*',
    'lead.ts:4: sleep(…) does nothing without yield*',
  ])
})

test.each(['./part', './part.js'])(
  'an import that only a test runner or a compiler resolves is followed: %s',
  (from) => {
    const files = {
      'whole.ts': `import { tidy } from '${from}'\ntidy()`,
      'part.ts': `${mine('renew()')}\nexport function* tidy() {}`,
    }
    expect(warningsOf(files)).toEqual([
      'whole.ts:2: tidy(…) does nothing without yield*',
      'part.ts:6: renew(…) does nothing without yield*',
    ])
  },
)
