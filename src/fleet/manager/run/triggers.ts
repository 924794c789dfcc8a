// When a timer and a path unit start their units.
//
// Source: systemd.timer(5); src/core/timer.c, timer_enter_waiting.

import { nextTime } from '../read/calendar.ts'
import type { Definition } from '../read/definition.ts'
import { isFound } from '../machine-files.ts'
import type { MachineFiles } from '../manager.ts'
import type { TimerBase } from '../read/timer.ts'
import type { Times, Trigger } from './trigger-unit.ts'

export type TimerDefinition = Extract<Definition, { readonly kind: 'timer' }>
export type PathDefinition = Extract<Definition, { readonly kind: 'path' }>

const BASES: { readonly [Base in TimerBase]: (times: Times) => number | undefined } = {
  active: ({ started, triggered }) => once(started, triggered),
  boot: ({ booted, triggered }) => once(booted, triggered),
  'unit-active': ({ unitActive, triggered }) => later(unitActive, triggered),
  'unit-inactive': ({ unitInactive, triggered }) => later(unitInactive, triggered),
}

/** A start that fails for a dependency changes nothing of the unit: by its times alone the timer would be due at once, for ever. */
const later = (ofUnit: number | undefined, triggered: number | undefined): number | undefined =>
  ofUnit === undefined ? triggered : Math.max(ofUnit, triggered ?? ofUnit)

/** It comes once after each start of the timer. */
const once = (base: number, triggered: number | undefined): number | undefined =>
  triggered === undefined ? base : undefined

export function timerTrigger({ timer }: TimerDefinition): Trigger {
  return {
    unit: timer.unit,
    next(times) {
      const spans = timer.after.map(({ base, ms }) => (BASES[base](times) ?? Infinity) + ms)
      const ago = times.now - (times.triggered ?? times.started)
      const dates = timer.calendar.map((event) => times.now + nextTime(event, times.calendar - ago) - times.calendar)
      return Math.min(...spans, ...dates)
    },
    over: 'elapsed',
    randomDelayMs: timer.randomDelayMs,
  }
}

export const pathTrigger =
  (files: MachineFiles) =>
  ({ path }: PathDefinition): Trigger => ({
    unit: path.unit,
    next: ({ now }) => (path.whereThere.some((each) => isFound(each, files)) ? now : Infinity),
    over: 'waiting',
    limit: path.limit,
  })
