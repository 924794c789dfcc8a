// What an event says, in short words, for a table's last column or a line of a summary.

import type { Event, LockOperation } from '../history/event.ts'
import { groupOfKey } from '../locksmith/semaphore.ts'
import { CATALOGUE_KEY } from '../updates/server/keys.ts'
import { fleetRecordGone, fleetRecordWords } from './fleet-documents.ts'
import { fleetWords } from './fleet-words.ts'
import { printableLine, shortened } from './printable.ts'
import { semaphoreWords, semaphoreAt } from './semaphores.ts'
import { NO_TRIGGER } from './storm-end.ts'
import { documentWords } from './update-documents.ts'

const LONGEST = 300

const OFF = {
  reboot: 'reboot',
  'power-cut': 'power cut',
  reset: 'reset',
  lost: 'nothing to boot',
  shutdown: 'shut down',
} as const

/** A few words for one event on one line, without its time and source. However much an event says, they stay few. */
export const describeEvent = (event: Event): string =>
  shortened(printableLine('own' in event ? ownWords(event) : wordsFor(event)), LONGEST)

/** Of a kind that the platform has made up nothing is known: it is shown as it was recorded. */
function ownWords(event: Event & { readonly own: unknown }): string {
  const { id: _id, at: _at, source: _source, seq: _seq, own: _own, kind, ...fields } = event
  return Object.keys(fields).length === 0 ? kind : `${kind} ${JSON.stringify(fields)}`
}

function wordsFor(event: Event): string {
  switch (event.kind) {
    case 'lock.attempt':
      return `attempt ${event.attempt}: ${event.by} would ${operationWords(event)}${inGroup(event.group)}, if still at revision ${event.base}`
    case 'lock.attempt-ended':
      return `attempt ${event.attempt}: ${event.outcome}${event.revision === undefined ? '' : `, revision ${event.revision}`}${because(event.reason)}`
    case 'lock.busy':
      return `${event.by} finds no free slot${inGroup(event.group)}: held by ${list(event.holders)}`
    case 'lock.unread':
      return `${event.by} could not read the semaphore${inGroup(event.group)}${because(event.reason)}`
    case 'lock.granted':
      return `${event.holder} holds the lock${inGroup(event.group)}, as of revision ${event.revision}`
    case 'lock.released':
      return `${event.holder} has given the lock back${inGroup(event.group)}, as of revision ${event.revision}`
    case 'lock.window-closed':
      return `${event.machine}'s reboot window has closed ${event.held ? 'before the lock came: it gives it back' : 'while it waited for the lock'}`
    case 'fleetlock.on-trial':
      return `the FleetLock server is ${event.program}`
    case 'fleetlock.answered':
      return `the FleetLock server ${event.status === null ? 'does not answer' : `answers ${event.status} to`} ${event.by}'s ${event.operation}${inGroup(event.group)}${event.operation === 'pre-reboot' && event.status === 200 ? ': it grants a slot' : ''}`
    case 'boot.started':
      return `${event.machine} begins boot ${event.boot}`
    case 'boot.good':
      return `${event.machine}: boot ${event.boot} is good`
    case 'reboot.asked':
      return `${event.machine} is asked to reboot`
    case 'answer.lost':
      if (event.heldMs !== undefined)
        return `${event.machine} has to wait ${event.heldMs} ms until this ${event.applied ? 'is answered' : 'arrives'}: ${event.call}`
      if (event.lateMs !== undefined)
        return `${event.machine} is not told whether this was done (it is, ${event.lateMs} ms later): ${event.call}`
      if (event.refused) return `${event.machine} is turned away with this: ${event.call}`
      return `${event.machine} is not told ${event.applied ? 'that' : 'whether'} this was done${event.applied ? '' : ' (it was not)'}: ${event.call}`
    case 'call.repeated':
      return `${event.machine} has made the same call ${event.times} times within ${event.withinMs} ms: ${event.call}`
    case 'reboot.started':
      if (event.strategy === 'unit')
        return `${event.machine} begins to reboot (ordered by ${event.orderedBy ?? 'a unit'}, without a lock)`
      // a FleetLock server names no revision, so the event does not tell whether the machine has a slot
      if (event.strategy === 'fleetlock' && event.revision === null)
        return `${event.machine} begins to reboot (fleetlock)`
      return `${event.machine} begins to reboot (${event.strategy}${event.revision === null ? ', without a lock' : `, lock seen at revision ${event.revision}`})`
    case 'boot.slot':
      return `${event.machine} boots slot ${event.slot}: ${event.version}`
    case 'boot.lost':
      return `${event.machine} has nothing to boot: ${event.why}`
    case 'boot.unhealthy':
      return `${event.machine}: boot ${event.boot} did not become healthy, the watchdog resets it`
    case 'machine.configured':
      return `${event.machine} goes by channel ${event.channel ?? '(none)'}, strategy ${event.strategy}${event.window === null ? '' : `, window ${[event.window, ...(event.window.also ?? [])].map(({ start, length }) => `${start} for ${length}`).join(', ')}`}${event.group === undefined ? '' : `, reboot group ${event.group}`}${(event.remarks ?? []).map((remark) => `; ${remark}`).join('')}`
    case 'config.refused':
      return `${event.machine} refuses ${event.file}, line ${event.line} (${event.value}): ${event.why}`
    case 'update.status':
      return `${event.machine}'s update engine: ${event.status}${event.version === null ? '' : ` (${event.version})`}`
    case 'update.checked':
      return `${event.machine} asked for updates of ${event.track}: ${event.result}${event.version === undefined ? '' : ` ${event.version}`}${because(event.why)}`
    case 'update.refused':
      return `${event.machine} refuses the payload of ${event.version}, code ${event.code}: ${event.why}`
    case 'update.failed':
      return `${event.machine} fails to update to ${event.version}, code ${event.code}: ${event.why}`
    case 'slot.writing':
      return `${event.machine} begins to write ${event.version} into slot ${event.slot}`
    case 'slot.written':
      return `${event.machine} has written ${event.version} into slot ${event.slot}`
    case 'update.installed':
      return `${event.machine} will boot slot ${event.slot} next: ${event.version}`
    case 'update.rolled-back':
      return `${event.machine} fell back from ${event.version}`
    case 'rollout.granted':
      return `${event.machine} is granted ${event.version} (${event.track}), as of revision ${event.revision}`
    case 'rollout.finished':
      return `every machine of ${event.track} runs ${event.version}`
    case 'rollout.stopped':
      return `updates of ${event.track} are stopped: ${event.why}`
    case 'updates.on-trial':
      return `the update server is ${event.program}`
    case 'updates.told':
      return `the update server was told what to offer: ${documentWords(CATALOGUE_KEY, event.catalogue)}`
    case 'program.crashed':
      return `${event.program} crashed: ${event.stack.split('\n', 1)[0]}`
    case 'store.put':
      return `revision ${event.revision}: ${putWords(event.key, event.value)}`
    case 'store.deleted':
      return `revision ${event.revision}: ${fleetRecordGone(event.key) ?? `${event.key} is deleted`}`
    case 'store.leader':
      return event.leader === null ? `no leader (term ${event.term})` : `${event.leader} leads, term ${event.term}`
    case 'store.member':
      return `etcd on ${event.machine} is ${event.health}${event.alone ? ', and hears no leader' : ''}`
    case 'store.quorum':
      return event.has ? 'the store has a majority' : 'the store has lost its majority'
    case 'machine.on':
      return `${event.machine} is switched on${event.disk === 'new' ? ': a new machine of that name' : ''}`
    case 'machine.off':
      return `${event.machine} goes off (${OFF[event.why]})`
    case 'machine.frozen':
      return `${event.machine} stands still`
    case 'machine.thawed':
      return `${event.machine} goes on`
    case 'machine.starved':
      return `the host left ${event.machine} waiting for a processor for ${event.waitedMs} of ${event.ofMs} ms`
    case 'machine.clock':
      return `${event.machine}'s clock is ${event.skewMs === 0 ? 'right' : `${Math.abs(event.skewMs)} ms ${event.skewMs > 0 ? 'ahead' : 'behind'}`}`
    case 'fleet.started':
    case 'fleet.joined':
    case 'fleet.fenced':
    case 'fleet.left':
    case 'fleet.duplicate':
    case 'engine.leads':
    case 'engine.yields':
    case 'unit.placed':
    case 'unit.displaced':
    case 'unit.unplaceable':
    case 'unit.claimed':
    case 'unit.unclaimed':
    case 'unit.state':
    case 'unit.asked':
    case 'unit.acknowledged':
    case 'unit.denied':
    case 'unit.task-failed':
    case 'unit.up':
    case 'unit.down':
    case 'unit.answers':
    case 'unit.silent':
    case 'unit.failed':
    case 'unit.detached':
    case 'unit.container-up':
    case 'unit.container-down':
    case 'unit.detached-ended':
    case 'unit.assumed':
      return fleetWords(event)
    case 'phase':
      return `phase ${event.phase} begins`
    case 'step.applied':
      return `step ${event.step} (${event.does}) is applied`
    case 'step.skipped':
      // the event alone does not tell whether the trigger came too late, or never
      return `step ${event.step} (${event.does}) is skipped: ${event.why}${event.why === NO_TRIGGER ? ' in time' : ''}`
    case 'step.mended':
      return `step ${event.step} (${event.does}) is mended`
    case 'step.witnessed':
      return `step ${event.step} (${event.does}), its ${event.what} is ${event.verdict}: ${event.evidence}`
    case 'operator.answered':
      return `step ${event.step} (${event.does}) is answered ${event.outcome}: ${event.detail}`
    case 'quiet':
      return 'all that was asked for is done'
    case 'harness.fault':
      return event.slow ? `${event.what}: ${event.evidence}` : `the harness failed: ${event.what} (${event.evidence})`
  }
}

function operationWords(asked: LockOperation): string {
  switch (asked.operation) {
    case 'acquire':
      return `take a slot for ${asked.holder}`
    case 'release':
      return `give back the slot of ${asked.holder}`
    case 'unlock':
      return `free the slot of ${asked.holder}`
    case 'set-max':
      return `set max to ${asked.max}`
    case 'create':
      return 'create the semaphore'
  }
}

function putWords(key: string, value: string): string {
  const semaphore = semaphoreAt(key, value)
  if (semaphore === undefined) return documentWords(key, value) ?? fleetRecordWords(key, value) ?? `${key} = ${value}`
  const group = groupOfKey(key) ?? ''
  return semaphore === 'corrupt'
    ? `lock${inGroup(group)} is unreadable: ${value}`
    : `lock${inGroup(group)}: ${semaphoreWords(semaphore)}`
}

const inGroup = (group: string): string => (group === '' ? '' : ` of group ${group}`)
const because = (reason: string | undefined): string => (reason === undefined ? '' : ` (${reason})`)
const list = (names: readonly string[]): string => (names.length === 0 ? 'nobody' : names.join(', '))
