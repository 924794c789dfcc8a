// The update engine of a machine. Start here: its life on one boot. `check.ts` asks, `pipeline.ts` installs,
// `resolve-installed.ts` finds out what became of the last update. It starts once the boot was marked good.

import { type Program, random, receive } from '../../runtime/operation.ts'
import { check } from './check.ts'
import { delayMs, firstCheck, nextCheck, quickCheck } from './check-schedule.ts'
import { ENGINE_RULES, type EngineConfig } from './config.ts'
import type { EngineHandle } from './handle.ts'
import { EngineMemory } from './memory.ts'
import { installUpdate } from './pipeline.ts'
import { withReports } from './prefs.ts'
import { Reporter } from './reporter.ts'
import { checkMessage, DEFERRED, FIRST_REPORT, introduction, isIntroduction, withoutFirst } from './reports.ts'
import type { EngineRun } from './run.ts'
import { resolveInstalled } from './resolve-installed.ts'
import { StatusBoard } from './status-board.ts'

export { ENGINE_RULES, type EngineConfig, type EngineRules } from './config.ts'

/**
 * Runs for as long as the boot lasts. It may be dropped at any step and started again, on the same boot or on a later one.
 * @throws SlotTableCorrupt
 */
export function* updateEngine(config: EngineConfig, handle: EngineHandle, rules = ENGINE_RULES): Program<void> {
  const memory = yield* EngineMemory.open()
  const status = new StatusBoard(config.machine, handle, memory)
  const run: EngineRun = { config, rules, handle, memory, status, reporter: new Reporter(config, memory) }
  yield* resolveInstalled(run)
  yield* follow(run)
  yield* status.start()
  yield* run.reporter.deliver()
  // It goes with the first check: machines start together, and their checks are spread.
  if (memory.isNew) yield* memory.change({ reports: [FIRST_REPORT], ...onTrack(config) })
  if (memory.prefs.installed !== null) yield* handle.needReboot()
  // With SERVER=disabled there is no server, so a request for a check is ignored.
  if (config.channel === null) for (;;) yield* receive(handle.checks)
  yield* checkForEver(run, config.channel)
}

const onTrack = ({ channel }: EngineConfig) => (channel === null ? {} : { track: channel })

/**
 * Each track of the server knows the machine as it was when it left: at an update, perhaps, that has been broken off, overwritten
 * or lost with a disk since. So a machine that comes to a track says that it is at none, and begins with what it is offered there.
 * To one that has not heard of this disk it introduces itself first: what is known there is about the machine before it.
 */
function* follow({ config, memory }: EngineRun): Program<void> {
  const { channel } = config
  const { track, reports, failed, knownTo = [] } = memory.prefs
  if (memory.isNew || channel === null || channel === track) return
  if (track === undefined) {
    yield* memory.change({ track: channel })
    return
  }
  const others = withoutFirst(reports)
  const hasHeard = !reports.some(isIntroduction)
  yield* memory.change({
    track: channel,
    knownTo: hasHeard ? [...new Set([...knownTo, track])] : knownTo,
    underWay: null,
    reports: withReports(knownTo.includes(channel) ? others : withReports([introduction(failed)], others), [DEFERRED]),
  })
}

function* checkForEver(run: EngineRun, track: string): Program<never> {
  const { config, handle } = run
  const [scheduled, forced] = [false, true].map((asked) => checkMessage(config, track, asked))
  for (let interval = firstCheck(config); ;) {
    const woken = yield* receive(handle.checks, delayMs(interval, yield* random(interval.fuzzMs + 1)))
    yield* run.memory.catchUp()
    const isForced = woken.kind === 'message'
    const checked = yield* check(run, track, (isForced ? forced : scheduled)!)
    if (checked.chosen !== undefined) yield* installUpdate(run, checked.chosen)
    // Requests that came while the engine was busy are ignored, as update_engine does.
    while (handle.checks.messages.length > 0) yield* receive(handle.checks)
    interval = nextCheck(config, (isForced ? quickCheck(config) : interval).intervalMs, checked.answer)
  }
}
