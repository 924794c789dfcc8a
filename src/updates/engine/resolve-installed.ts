// Finds out what became of the update that an earlier engine installed: the machine runs it, fell back from it, or has not
// booted it yet. Historically nobody recorded that a machine fell back, so it installed the same release for ever (coreos/bugs
// #327; flatcar #130, #1924).

import type { UpdateFact } from '../../history/event.ts'
import { type Program, record } from '../../runtime/operation.ts'
import { nextBoot } from '../boot/slots.ts'
import { ERROR_CODE } from '../omaha/codes.ts'
import type { RequestEvent } from '../omaha/messages.ts'
import { putOnTop, readSlotTable } from './boot-order.ts'
import { readSlot } from './ports.ts'
import { type EnginePrefs, type InstalledUpdate, withFailed, withReports } from './prefs.ts'
import { failedWith, installedEvents, updated, withoutFirst } from './reports.ts'
import type { EngineRun } from './run.ts'

/** Updates the engine's file, and queues the reports for the server. If `installed` is still set, it waits for the reboot. */
export function* resolveInstalled(run: EngineRun): Program<void> {
  const { config, memory } = run
  const { installed, failed, underWay, reports } = memory.prefs
  if (installed === null) return
  const { machine, os } = config
  const { version, slot, payload, from } = installed
  if (slot === os.slot) {
    // Another payload in that slot was put there by a repair, so there is nothing to report.
    const runs = payload === os.payload
    return yield* save(run, runs ? [updated(from, version)] : [], { installed: null })
  }
  // The engine before may just have taken the slot out for that update. A disk keeps the order of its writes, and a read overtakes them.
  if (underWay !== null) yield* memory.change({})
  const table = yield* readSlotTable()
  const { priority, tries, successful } = table[slot]
  if (priority > 0 && tries === 0 && !successful) {
    // It has used up its tries. Its flags stay as they are, since the loader does not start it anyway. If they were reset here
    // and the write of the engine's file then failed, the slot would look as if it had never been tried.
    yield* record<UpdateFact>({ kind: 'update.rolled-back', machine, version })
    // This report is its `introduction` from here on.
    const fields = { installed: null, failed: withFailed(failed, version), reports: withoutFirst(reports) }
    return yield* save(run, [failedWith(ERROR_CODE.rollback, version)], fields)
  }
  const next = nextBoot(table)
  if (next.kind === 'boot' && next.slot === slot) return yield* awaitReboot(run, installed)
  // The engine or the machine stopped after it wrote its file and before it set the flags, or while it replaced this update.
  const content = yield* readSlot(slot)
  if (content?.payload !== payload) return yield* save(run, [], { installed: null })
  // Historically the flags were not set again, and the reboot led nowhere (coreos/bugs #1625).
  const problem = run.rules.resumes ? yield* putOnTop(slot, config.bootTries) : undefined
  if (problem === undefined) return yield* awaitReboot(run, installed)
  const code = ERROR_CODE.postinstall
  yield* record<UpdateFact>({ kind: 'update.failed', machine, version, code, why: problem })
  yield* save(run, [failedWith(code, version)], { installed: null, underWay: null })
}

/**
 * Records and reports the installed update once more, since the engine that installed it may have crashed before it did so. On
 * a later boot the server is not told: it may take the machine for one that fell back. Nor while another update is under way: its
 * answer "update in progress" would be taken to be about that one. It is told when it offers the update again.
 */
function* awaitReboot(run: EngineRun, { slot, version, boot }: InstalledUpdate): Program<void> {
  const { config, memory } = run
  yield* record<UpdateFact>({ kind: 'update.installed', machine: config.machine, slot, version })
  if (boot === config.boot && memory.prefs.underWay === null) yield* save(run, installedEvents(version), {})
}

function* save({ memory }: EngineRun, events: readonly RequestEvent[], fields: Partial<EnginePrefs>): Program<void> {
  yield* memory.change({ ...fields, reports: withReports(fields.reports ?? memory.prefs.reports, events) })
}
