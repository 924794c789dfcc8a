import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { Command } from 'commander'
import { formats } from '../../reporting/formats/index.ts'
import { reportCommand, reportOptions } from './report.ts'

test('the help lists every format, with what it is for', () => {
  let help = ''
  const command = reportOptions(new Command('report')).configureOutput({ writeOut: (text) => (help += text) })
  command.outputHelp()
  const listed = help.split('\n').map((line) => line.trim().split(/ {2,}/))
  for (const { id, about } of formats) expect(listed).toContainEqual([id, about])
})

test('of a hunt that has left nothing it is said that it began', async () => {
  const run = mkdtempSync(join(tmpdir(), 'seatrial-report-'))
  writeFileSync(join(run, '.seatrial'), '')
  const shown = reportCommand(run, { format: 'markdown' })
  await expect(shown.finally(() => rmSync(run, { recursive: true }))).rejects.toThrow('it goes on, or it was killed')
})

test('a report is not written over what a run has recorded', async () => {
  const run = mkdtempSync(join(tmpdir(), 'seatrial-report-'))
  writeFileSync(join(run, 'history.jsonl'), '{"seatrial":"history"')
  const written = reportCommand(run, { format: 'markdown', out: join(run, 'result.json') })
  await expect(written.finally(() => rmSync(run, { recursive: true }))).rejects.toThrow('is what a run has recorded')
})
