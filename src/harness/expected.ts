// What judges have to know of a schedule: what its steps ask for, which the history tells only in words or not at all.

import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { serialiseUnitFile } from '../fleet/unit-file/serialise.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import type { AskedOfLock, BroughtFile, Expected, TakenOut, WantedState } from '../invariants/history/expected.ts'
import { readByJudge } from '../invariants/rules/requirements.ts'
import { FLEETLOCK_HOST, machineOf, registeredAs, type Topology, UPDATES_HOST } from '../machine/topology.ts'
import { remembered } from '../runtime/remembered.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { type Behaviour, ILL, SOUND, UNTRUSTED } from '../worlds/world.ts'
import { askedOfReleases } from './asked-of-releases.ts'
import { givenConfs } from './given-confs.ts'
import { listedIn } from './listed.ts'

export function expectedOf({ topology, steps, expect }: Schedule): Expected {
  return {
    starts: byNumber(steps, (step) => (step.do === 'start-unit' ? step.unit : undefined)),
    notRunning: new Set(expect?.notRunning),
    sound: publishedAsOneOf(SOUND, steps),
    untrusted: publishedOnly(UNTRUSTED, steps),
    healthy: publishedOnly(['boots'], steps),
    ill: publishedOnly(ILL, steps),
    asked: byNumber(steps, (step) =>
      step.do === 'list' || ('unit' in step && 'machine' in step) ? step.machine : undefined,
    ),
    states: byNumber(steps, wantedState),
    files: byNumber(steps, (step) =>
      'unit' in step && 'file' in step && step.file !== undefined ? broughtFile(step.unit, step.file) : undefined,
    ),
    metadata: byNumber(steps, (step) => (step.do === 'set-metadata' ? step : undefined)),
    lists: byNumber(steps, (step) =>
      step.do === 'list' ? (detail: string) => listedIn(step.what, detail) : undefined,
    ),
    releases: byNumber(steps, (step) => askedOfReleases(step, steps)),
    locks: byNumber(steps, (step) => askedOfLock(step, topology)),
    hungServers: byNumber(steps, hungServer),
    crashedEngines: byNumber(steps, (step) =>
      step.do === 'crash-daemon' && step.daemon === 'update engine' ? step.machine : undefined,
    ),
    outages: byNumber(steps, takenOut),
    slowWatches: byNumber(steps, (step) => (step.do === 'slow-watches' ? step.machine : undefined)),
    delaysMs: byNumber(steps, delayMs),
    lingersMs: byNumber(steps, (step) => (step.do === 'lose-answer' ? (step.lateMs ?? step.heldMs) : undefined)),
    revokes: byNumber(steps, (step) =>
      step.do === 'revoke-leases' ? registeredAs(topology, step.machine) : undefined,
    ),
    reboots: byNumber(steps, (step) => (step.do === 'ask-reboot' ? step.machine : undefined)),
    rebootsByHand: byNumber(steps, (step) => (step.do === 'operator-reboot' ? step.machine : undefined)),
    checks: byNumber(steps, (step) => (step.do === 'check-for-update' ? step.machine : undefined)),
    removes: byNumber(steps, (step) => (step.do === 'remove-machine' ? step.machine : undefined)),
    configures: givenConfs(steps),
  }
}

/** What is said of each step of which something is, by its number from 1. */
function byNumber<T>(steps: readonly Step[], of: (step: Step) => T | undefined): ReadonlyMap<number, T> {
  const said = new Map<number, T>()
  for (const [index, step] of steps.entries()) {
    const value = of(step)
    if (value !== undefined) said.set(index + 1, value)
  }
  return said
}

function askedOfLock(step: Step, topology: Topology): AskedOfLock | undefined {
  if (step.do === 'set-max') return { group: step.group, isDone: ({ max }) => max === step.max }
  if (step.do !== 'unlock') return undefined
  return {
    group: machineOf(topology, step.machine)?.group ?? '',
    machine: step.machine,
    isDone: ({ holders }) => !holders.includes(step.machine),
  }
}

function hungServer(step: Step): string | undefined {
  if (!('how' in step) || step.how !== 'hung') return undefined
  return step.do === 'impair-fleetlock' ? FLEETLOCK_HOST : UPDATES_HOST
}

function delayMs(step: Step): number | undefined {
  if (step.do === 'slow-link') return 2 * (step.delayMs + (step.jitterMs ?? 0))
  return step.do === 'slow-watches' ? step.delayMs : undefined
}

function takenOut(step: Step): TakenOut | undefined {
  if (step.do === 'hang' || step.do === 'power-cut') return { machine: step.machine, what: 'machine' }
  if (
    step.do === 'kill-member' ||
    step.do === 'stall-fsync' ||
    (step.do === 'isolate-member' && step.peer === undefined)
  ) {
    return { machine: step.machine, what: 'member' }
  }
  if ((step.do === 'cut' && step.member === undefined) || (step.do === 'crash-daemon' && step.daemon === 'fleet')) {
    return { machine: step.machine, what: 'fleet' }
  }
  return undefined
}

function wantedState(step: Step): WantedState | undefined {
  const state = WANTED[step.do]
  return state && 'unit' in step ? { unit: step.unit, state } : undefined
}

/** What fleetctl's verbs mean. */
const WANTED: Partial<Record<Step['do'], WantedState['state']>> = {
  'submit-unit': 'inactive',
  'load-unit': 'loaded',
  'start-unit': 'launched',
  'stop-unit': 'loaded',
  'unload-unit': 'inactive',
  'destroy-unit': 'destroyed',
}

/** @throws UnitFileInvalid */
const asStored = remembered((file) => serialiseUnitFile(parseTypedUnitFile(file)))

export const broughtFile = (unit: string, file: string): BroughtFile => ({
  unit,
  file,
  read() {
    try {
      return readByJudge(unit, asStored(file))
    } catch (error) {
      if (error instanceof UnitFileInvalid) return undefined
      throw error
    }
  },
})

/** The releases that were always published as the same one of these. Another build replaces the file, and not what was declared. */
const publishedAsOneOf = (as: readonly Behaviour[], steps: Schedule['steps']): ReadonlySet<string> =>
  new Set(as.flatMap((behaviour) => [...publishedOnly([behaviour], steps)]))

/** The releases that were only ever published as one of these. */
export function publishedOnly(as: readonly Behaviour[], steps: Schedule['steps']): ReadonlySet<string> {
  const only = new Map<string, boolean>()
  for (const step of steps) {
    if (step.do !== 'publish') continue
    const { version, behaviour = 'boots' } = step
    only.set(version, as.includes(behaviour) && only.get(version) !== false)
  }
  return new Set([...only].flatMap(([version, isSo]) => (isSo ? [version] : [])))
}
