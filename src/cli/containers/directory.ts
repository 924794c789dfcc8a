// What a run or a hunt on services of one's own leaves behind: under `reports/runs/<id>` unless told otherwise.

import { existsSync, renameSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { ServiceFailed } from '../../containers/service-failed.ts'
import { formatFaultSchedule } from '../../containers/trial/codec.ts'
import { type ContainerResult, formatContainerResult } from '../../containers/trial/result.ts'
import type { FaultSchedule } from '../../containers/trial/schedule.ts'
import { containerPage } from '../../reporting/containers/page.ts'
import { containerSummary } from '../../reporting/containers/summary.ts'
import { printable } from '../../reporting/printable.ts'
import { claim, writing } from '../claim.ts'
import { KeptEdit, SCHEDULE } from '../edited-schedule.ts'
import { notice } from '../notice.ts'
import { beside, reasonOf, replaceFile } from '../replace-file.ts'
import { paint, print, warn } from '../terminal.ts'
import { editIn, says } from './edited.ts'

const LOG = 'services.log'

const FILES: Readonly<Record<string, (result: ContainerResult) => string>> = {
  [SCHEDULE]: ({ trial }) => formatFaultSchedule(trial.schedule),
  'result.json': formatContainerResult,
  'summary.txt': (result) => containerSummary(result, { colour: false }),
  'report.html': containerPage,
  [LOG]: ({ trial: { logs } }) =>
    Object.entries(logs)
      .map(([service, text]) => `==> ${service} <==\n${text.trimEnd()}\n`)
      .join('\n'),
}

export class ContainerDirectory implements Disposable {
  readonly path: string
  readonly #claim: Disposable

  /**
   * @param played the schedule, where it is known before
   * @throws UsageError when nothing can be written there, or what is there is not a run's
   */
  constructor(path: string, played?: FaultSchedule) {
    this.path = path
    // before the claim, which clears the directory
    const edit = editIn(path)
    const kept = edit && !(played && says(edit, played)) ? writing(path, () => new KeptEdit(path, edit)) : undefined
    try {
      this.#claim = claim(path, Object.keys(FILES))
    } finally {
      const file = join(path, SCHEDULE)
      if (existsSync(file)) kept?.drop()
      else if (kept) notice('mind', `${file}: was edited, and not played; it is kept as ${kept.path}`)
    }
  }

  /** Says why the services did not come up, and where all is that they printed. */
  tellOf({ message, logs = {} }: ServiceFailed): void {
    const hasPrinted = Object.values(logs).some((text) => text !== '')
    const where = hasPrinted ? `\nwhat each service printed is in ${relative('.', join(this.path, LOG))}` : ''
    warn(printable(`seatrial: ${message}${where}`))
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
