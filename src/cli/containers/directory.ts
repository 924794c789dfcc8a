// What a run or a hunt on services of one's own leaves behind: under `reports/runs/<id>` unless told otherwise.

import { renameSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { formatFaultSchedule } from '../../containers/trial/codec.ts'
import { type ContainerResult, formatContainerResult } from '../../containers/trial/result.ts'
import type { FaultSchedule } from '../../containers/trial/schedule.ts'
import { containerPage } from '../../reporting/containers/page.ts'
import { containerSummary } from '../../reporting/containers/summary.ts'
import { claim } from '../claim.ts'
import { beside, reasonOf, replaceFile } from '../replace-file.ts'
import { paint, print, warn } from '../terminal.ts'

const SCHEDULE = 'schedule.json'

const FILES: Readonly<Record<string, (result: ContainerResult) => string>> = {
  [SCHEDULE]: ({ trial }) => formatFaultSchedule(trial.schedule),
  'result.json': formatContainerResult,
  'summary.txt': (result) => containerSummary(result, { colour: false }),
  'report.html': containerPage,
  'services.log': ({ trial: { logs } }) =>
    Object.entries(logs)
      .map(([service, text]) => `==> ${service} <==\n${text.trimEnd()}\n`)
      .join('\n'),
}

export class ContainerDirectory implements Disposable {
  readonly path: string
  readonly #claim: Disposable

  /** @throws UsageError when nothing can be written there, or what is there is not a run's */
  constructor(path: string) {
    this.path = path
    this.#claim = claim(path, Object.keys(FILES))
  }

  /** The schedule that is known so far: a hunt may be killed. Where it cannot be written, `write` tries again, and says so. */
  keep(schedule: FaultSchedule): void {
    const file = join(this.path, SCHEDULE)
    try {
      writeFileSync(beside(file), formatFaultSchedule(schedule))
      renameSync(beside(file), file)
    } catch {
      // the one that was kept before stays
    }
  }

  /** Writes all that can be written, and says where it is. */
  async write(result: ContainerResult, quiet: boolean): Promise<void> {
    for (const [name, textOf] of Object.entries(FILES)) {
      const file = join(this.path, name)
      try {
        await replaceFile(file, textOf(result))
      } catch (error) {
        warn(`${file}: cannot be written (${reasonOf(error)})`)
        if (name === SCHEDULE) warn(`save this as a file, and run that:\n${textOf(result).trimEnd()}`)
      }
    }
    if (quiet) return
    print(`${paint.dim('schedule')} ${relative('.', join(this.path, SCHEDULE))}`)
    print(`${paint.dim('report')}   ${relative('.', join(this.path, 'report.html'))}`)
  }

  [Symbol.dispose](): void {
    this.#claim[Symbol.dispose]()
  }
}
