// `seatrial report RUN`: shows a stored run again, in any format; of one that was killed, what it had.

import { basename, dirname, isAbsolute, relative, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Command } from 'commander'
import type { History } from '../../history/codec.ts'
import { formats } from '../../reporting/formats/index.ts'
import { inOrderOfTime } from '../../worlds/docker/observer/write-times.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { readKilled, writeText } from '../files.ts'
import { replayIn } from '../results.ts'
import { filesOfRunIn, inRun, RECORD, runAt, startsAs } from '../run-files.ts'
import { render } from '../show.ts'
import { judged } from '../judge-again.ts'
import { ownPromises } from '../own-promises.ts'
import { print } from '../terminal.ts'
import { readWholeResult } from '../whole-result.ts'

export interface ReportOptions {
  readonly format: string
  readonly out?: string
}

const widest = Math.max(...formats.map(({ id }) => id.length))

export const reportOptions = (command: Command): Command =>
  command
    .argument('<run>', "the run's directory, or its result.json")
    .option('--format <format>', 'how to show it: see below', 'terminal')
    .option('--out <file>', 'write it there')
    .addHelpText(
      'after',
      `\nFormats:\n${formats.map(({ id, about }) => `  ${id.padEnd(widest)}  ${about}`).join('\n')}`,
    )

/** A run in containers writes events as they arrive, and puts them in order at its end. */
const inOrder = ({ header, events }: History): History['events'] =>
  header.world === 'docker' ? inOrderOfTime(events) : events

/** @param run a run's directory, or its `result.json` */
export async function reportCommand(run: string, { format, out }: ReportOptions): Promise<ExitCode> {
  const ids = formats.map(({ id }) => id)
  if (!ids.includes(format)) throw new UsageError(`there is no format "${format}", expected one of ${ids.join(', ')}`)
  if (out !== undefined && RECORD.has(basename(out)) && filesOfRunIn(dirname(out)).length > 0) {
    throw new UsageError(`--out ${out}: is what a run has recorded, expected another file`)
  }
  const stored = inRun(run, 'result.json')
  const text = startsAs(stored, 'container-result')
    ? await (await import('../containers/report.ts')).containerReport(stored, format)
    : await clusterReport(run, format, wayBetween(dirname(out ?? '.'), dirname(stored)))
  if (out === undefined) print(text.trimEnd())
  else await writeText(out, text)
  return EXIT.holds
}

/** From one folder to another, as the beginning of a link. No relative way leads to another drive. */
function wayBetween(from: string, to: string): string {
  const way = relative(from, to)
  if (isAbsolute(way)) return `${pathToFileURL(way).href}/`
  return way === '' ? '' : `${way.split(sep).map(encodeURIComponent).join('/')}/`
}

async function clusterReport(run: string, format: string, wayToRun: string): Promise<string> {
  const killed = await readKilled(run)
  const result = killed
    ? judged(run, { ...killed, events: inOrder(killed) }, await ownPromises())
    : await readWholeResult(run)
  // it may have been moved, or downloaded; the JSON is what was stored
  const shown = format === 'json' ? result : { ...result, replay: replayIn(runAt(run), result) }
  return render(shown, format, wayToRun)
}
