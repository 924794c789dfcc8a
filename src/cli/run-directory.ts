// A run's directory: everything that a run leaves behind, under `reports/runs/<id>` unless told otherwise. It belongs to
// one run, from before that begins to its end: nobody else writes there, and nothing of an earlier run is left but an
// edit of its schedule.

import { appendFileSync, closeSync, existsSync, openSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { formatLine, type HistoryHeader, historyLines } from '../history/codec.ts'
import type { Event } from '../history/event.ts'
import { formats } from '../reporting/formats/index.ts'
import type { RunResult } from '../reporting/result.ts'
import { formatSchedule } from '../schedule/codec.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { claim, writing } from './claim.ts'
import { editIn, KeptEdit, SCHEDULE } from './edited-schedule.ts'
import { notice } from './notice.ts'
import { reasonOf, replaceFile } from './replace-file.ts'
import { runId } from './results.ts'
import { UNDECIDED } from './run-files.ts'

const HISTORY = 'history.jsonl'

/** What a run leaves: how to find it again first, since a disk may be full before the end. Undefined: this run has no such file. */
const FILES: readonly (readonly [string, (result: RunResult) => string | Iterable<string> | undefined])[] = [
  [SCHEDULE, ({ schedule }) => formatSchedule(schedule)],
  ['drawn.json', ({ origin }) => origin?.drawn && formatSchedule(origin.drawn)],
  // not beside a find, where a hunt around the directory would take it for part of that
  [
    UNDECIDED,
    ({ origin, hunt }) =>
      origin ? undefined : hunt?.shortestUndecided && formatSchedule(hunt.shortestUndecided.schedule),
  ],
  [HISTORY, ({ events, ...about }) => historyLines({ header: headerOf(about), events })],
  ...formats
    .toSorted((one, other) => Number(other.id === 'json') - Number(one.id === 'json'))
    .map(({ fileName, render }) => [fileName, (result: RunResult) => render(result, { colour: false })] as const),
]

type Header = HistoryHeader & { readonly schedule: Schedule }

type HeaderParts = Omit<Header, 'seatrial' | 'version' | 'platformPath'> & {
  readonly platformPath?: string | undefined
}

export const headerOf = ({ world, platform, platformPath, schedule }: HeaderParts): Header => ({
  seatrial: 'history',
  version: 1,
  world,
  platform,
  ...(platformPath === undefined ? {} : { platformPath }),
  schedule,
})

/** Where the files are that people open, as paths relative to the working directory. */
export interface Written {
  readonly schedule: string
  readonly report: string
  /** The files that could not be written, with the reason. */
  readonly lost: ReadonlyMap<string, string>
  /** The other finds of a hunt whose schedules are among them, by their folders. */
  readonly unsaved?: ReadonlyMap<string, Schedule>
}

/**
 * The directory of a run that is about to begin.
 * @param out where it is to be; absent: in a place of its own, called as the run is
 * @throws UsageError when nothing can be written there, or what is there is not a run's
 */
export const openDirectory = (out: string | undefined, ...run: Parameters<typeof runId>): RunDirectory =>
  new RunDirectory(out ?? join('reports', 'runs', runId(...run)))

class RunDirectory implements Disposable {
  readonly path: string
  readonly #claim: Disposable
  #history: number | undefined
  #edit: KeptEdit | undefined

  constructor(path: string) {
    this.path = path
    // before the claim, which clears the directory
    this.#edit = writing(path, () => {
      const edit = editIn(path)
      return edit && new KeptEdit(path, edit)
    })
    try {
      this.#claim = claim(
        path,
        FILES.map(([name]) => name),
      )
    } catch (error) {
      if (existsSync(join(path, SCHEDULE))) this.#edit?.drop()
      else this.#tellOfEdit()
      throw error
    }
  }

  /** From here on the directory has the schedule, and the history as far as it has come. */
  begin(header: Header): void {
    writing(this.path, () => {
      this.#history = openSync(join(this.path, HISTORY), 'w')
      appendFileSync(this.#history, formatLine(header))
      writeFileSync(join(this.path, SCHEDULE), formatSchedule(header.schedule))
      if (this.#edit?.dropIf(header.schedule)) this.#edit = undefined
    })
  }

  /** A run goes on where its history cannot be kept: `write` tries again, and says so. */
  add(event: Event): void {
    if (this.#history === undefined) return
    try {
      appendFileSync(this.#history, formatLine(event))
    } catch {
      this.#close()
    }
  }

  /** Writes all that can be written. */
  async write(result: RunResult): Promise<Written> {
    this.#close()
    const lost = new Map<string, string>()
    for (const [name, textOf] of FILES) {
      try {
        const text = textOf(result)
        if (text !== undefined) await replaceFile(join(this.path, name), text)
      } catch (error) {
        lost.set(name, reasonOf(error))
      }
    }
    const at = (name: string) => relative('.', join(this.path, name))
    return { schedule: at(SCHEDULE), report: at('report.html'), lost }
  }

  [Symbol.dispose](): void {
    this.#close()
    this.#claim[Symbol.dispose]()
    this.#tellOfEdit()
  }

  #tellOfEdit(): void {
    if (this.#edit === undefined) return
    const says = `${join(this.path, SCHEDULE)}: was edited, and not played; it is kept as ${this.#edit.path}`
    notice('mind', says)
    this.#edit = undefined
  }

  #close(): void {
    if (this.#history !== undefined) closeSync(this.#history)
    this.#history = undefined
  }
}
