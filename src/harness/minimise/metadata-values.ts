// What minimising calls the values of metadata: a, b, … in the order in which the steps name them, then the machines.

import type { MachineSpec } from '../../machine/topology.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { letterAt } from './unit-names.ts'

/** The west of `MachineMetadata=zone=west`. */
const VALUE = /(?<=^\S*MachineMetadata=.*[\w-]=)[\w.-]+/gm

const valuesIn = (step: Step): readonly string[] =>
  step.do === 'set-metadata' ? [step.value ?? []].flat() : ('file' in step && step.file?.match(VALUE)) || []

/** The schedule with such values, in files, steps and machines alike. */
export function withPlainValues(schedule: Schedule): Schedule {
  const { steps, topology } = schedule
  const had = topology.machines.flatMap(({ fleet }) => Object.values(fleet?.metadata ?? {}))
  const values = [...new Set([...steps.flatMap(valuesIn), ...had])]
  const called = (value: string): string => letterAt(values.indexOf(value))
  return {
    ...schedule,
    steps: steps.map((step) => {
      if (step.do === 'set-metadata') return { ...step, value: step.value && called(step.value) }
      return 'file' in step && step.file !== undefined ? { ...step, file: step.file.replaceAll(VALUE, called) } : step
    }),
    topology: { machines: topology.machines.map((machine) => withValues(machine, called)) },
  }
}

function withValues(machine: MachineSpec, called: (value: string) => string): MachineSpec {
  const { fleet } = machine
  if (fleet === undefined) return machine
  const metadata = Object.fromEntries(Object.entries(fleet.metadata).map(([key, value]) => [key, called(value)]))
  return { ...machine, fleet: { ...fleet, metadata } }
}
