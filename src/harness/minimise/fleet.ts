// What minimising does about units: no fleet at all where none is needed, machines that are all alike, and no stranger unit
// files than it takes.

import { hasFleet, type MachineSpec } from '../../machine/topology.ts'
import { notApplicable, simplerSteps } from '../../schedule/kinds.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { unitsNamedIn } from '../../schedule/with-units.ts'
import { FEW_MACHINES, onPlainClusters } from './cluster.ts'
import {
  CHANGED_FILE,
  ODD_FILES,
  PLAIN_FILE,
  plainerFiles,
  saying,
  tidied,
  tiesTo,
  withHabits,
  withoutGlobs,
} from './files.ts'
import { withPlainValues } from './metadata-values.ts'
import type { Search } from './search.ts'
import { eachStep } from './steps.ts'
import { withPlainNames } from './unit-names.ts'

/** No machine runs units, or else all that do say the same of themselves. */
export function plainFleet(search: Search): void {
  const { best } = search
  const { topology } = best
  if (!hasFleet(topology)) return
  const without = { machines: topology.machines.map(({ fleet: _, ...machine }): MachineSpec => machine) }
  const { fleet: _, ...tuning } = best.tuning
  const steps = best.steps.filter((step) => notApplicable(step, without) === undefined)
  if (search.try({ ...best, topology: without, tuning, steps })) return
  if (topology.machines.every(({ fleet }) => fleet === undefined || isPlain(fleet))) return
  const alike = topology.machines.map((machine) =>
    machine.fleet === undefined ? machine : { ...machine, fleet: { metadata: {} } },
  )
  if (search.try({ ...best, topology: { machines: alike } })) return
  if (topology.machines.some(({ fleet }) => fleet?.engine === false)) {
    search.try({ ...best, topology: { machines: topology.machines.map(withItsEngine) } })
  }
}

function withItsEngine(machine: MachineSpec): MachineSpec {
  if (machine.fleet === undefined) return machine
  const { engine: _, ...fleet } = machine.fleet
  return { ...machine, fleet }
}

/**
 * No unit asks for metadata or a machine, on a plain cluster: that was often only a way to have few machines to choose from. Steps that
 * set metadata may go with it, even if it takes another machine to move a unit then.
 */
export function runningAnywhere(search: Search): void {
  const { best } = search
  const steps = best.steps.map((step) =>
    'file' in step && step.file !== undefined
      ? { ...step, file: step.file.replaceAll(/^Machine(?:Metadata|ID)=.*\n?/gm, '') }
      : step,
  )
  if (JSON.stringify(steps) === JSON.stringify(best.steps)) return
  const unset = { ...best, steps: steps.filter((step) => step.do !== 'set-metadata') }
  const mostMachines = Math.max(FEW_MACHINES, best.topology.machines.length)
  const others = [...onPlainClusters(unset, mostMachines), ...onPlainClusters({ ...best, steps })]
  others.some((candidate) => search.try(candidate))
}

export const bringsUnit = (step: Step): step is Step & { readonly unit: string; readonly file: string } =>
  'file' in step && step.file !== undefined

/**
 * Units are brought at once, and all else happens together when they run. Steps that were only there to pass the time can go then, which
 * no change of one instant shows.
 */
export function unitsFirst(search: Search): void {
  const { steps } = search.best
  if (!steps.some(bringsUnit)) return
  ;[1_000, 2_000, 5_000].some((at) =>
    search.trySteps(steps.map((step) => ({ ...step, when: { at: bringsUnit(step) ? 0 : at } }))),
  )
}

/** Units and metadata have plain names, and their files say no more than they must. */
export function plainUnits(search: Search): void {
  if (search.best.apps !== undefined) return
  withPlainNames(search.best).some((candidate) => search.try(candidate))
  search.try(withPlainValues(search.best))
  eachStep(search, (step) => {
    if (!bringsUnit(step)) return []
    const files = [PLAIN_FILE, ...plainerFiles(step.file, step.unit), ...withoutGlobs(step.file, unitsIn(search.best))]
    return files.map((file) => ({ ...step, file }))
  })
  plainSharedFiles(search)
}

/** Units that have the same file, as instances of a template do, may have to keep it in common: it changes for all at once. */
function plainSharedFiles(search: Search): void {
  const { best } = search
  const shared = [...Map.groupBy(best.steps.filter(bringsUnit), ({ file }) => file).values()]
  const others = shared.flatMap(([first, ...more]) => {
    if (first === undefined || more.length === 0) return []
    const shorter = simplerSteps(first).flatMap((step) => (bringsUnit(step) ? step.file : []))
    return [...plainerFiles(first.file, first.unit), ...shorter].map((file) =>
      best.steps.map((step) => (bringsUnit(step) && step.file === first.file ? { ...step, file } : step)),
    )
  })
  others.some((steps) => search.try({ ...best, steps }))
}

/** A file that says one thing does what another did: of two programs that are slow to stop either will do. */
export function otherFiles(search: Search): void {
  eachStep(search, (step) => withOtherFiles(step, search.best))
}

/** The step with each of the files that say one thing, and with its own file for another program. */
export function withOtherFiles(step: Step, schedule: Schedule): readonly Step[] {
  if (!bringsUnit(step)) return []
  const others = [...new Set([...unitsIn(schedule), 'b.service'])].filter((unit) => unit !== step.unit)
  return [CHANGED_FILE, ...ODD_FILES, ...others.flatMap(tiesTo), ...withHabits(step.file)].map((file) => ({
    ...step,
    file,
  }))
}

/** Of two units that conflict the other one says so, or two are brought at once, the other one first. */
export function otherWayRound(search: Search): void {
  const { best } = search
  const { steps } = best
  const others = steps.flatMap((one, index) =>
    steps.flatMap((other, at): readonly (readonly Step[])[] => {
      if (!bringsUnit(one) || !bringsUnit(other) || one.unit === other.unit) return []
      const swapped = steps.with(index, { ...other, when: one.when }).with(at, one)
      const line = `Conflicts=${other.unit}\n`
      if (!one.file.includes(line)) return [swapped]
      const silent = { ...one, file: tidied(one.file.replace(line, '')) }
      const objecting = { ...other, file: saying(other.file, `Conflicts=${one.unit}`) }
      return [swapped, steps.with(index, silent).with(at, objecting)]
    }),
  )
  others.some((each) => withPlainNames({ ...best, steps: each }).some((candidate) => search.try(candidate)))
}

const unitsIn = (schedule: Schedule): readonly string[] => [...unitsNamedIn(schedule)].toSorted()

/** Gives a schedule that is made from this one what it expects. Where none of its units has to run, none that takes their place has. */
export function expectingAs(first: Schedule): (schedule: Schedule) => Schedule {
  const { expect } = first
  const excused = expect?.notRunning ?? []
  if (expect === undefined || excused.length === 0 || unitsIn(first).some((unit) => !excused.includes(unit))) {
    return expectedOfSteps
  }
  return (schedule) => expectedOfSteps({ ...schedule, expect: { ...expect, notRunning: unitsIn(schedule) } })
}

/** The schedule, which expects nothing of units that none of its steps names any more. */
function expectedOfSteps(schedule: Schedule): Schedule {
  const { expect } = schedule
  if (expect?.notRunning === undefined) return schedule
  const { notRunning, ...others } = expect
  const left = unitsIn(schedule).filter((unit) => notRunning.includes(unit))
  if (left.length > 0) return { ...schedule, expect: { ...others, notRunning: left } }
  const { expect: _, ...bare } = schedule
  return others.violated.length === 0 ? bare : { ...bare, expect: others }
}

const isPlain = (fleet: NonNullable<MachineSpec['fleet']>): boolean =>
  Object.keys(fleet.metadata).length === 0 && fleet.engine === undefined && fleet.id === undefined
