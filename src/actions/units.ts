// What people do with units, through the API of any machine. One action a verb of fleetctl; each makes one change, so that
// what was acknowledged is known.

import fc from 'fast-check'
import { z } from 'zod'
import type { ApiReply } from '../fleet/api/message.ts'
import { FLEET_SERVICE } from '../fleet/fleetd.ts'
import type { TargetState } from '../fleet/unit.ts'
import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import { fleetOf } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import type { Outcome, Program } from '../runtime/operation.ts'
import { fieldOf } from '../runtime/shapes.ts'
import { type Json, request } from '../runtime/wire.ts'
import { namesAFile } from '../steps/fields.ts'
import { noFleetOn } from '../steps/missing.ts'
import type { Action, Answered } from './action.ts'
import { shorterFiles } from './shorter-files.ts'
import { SAMPLE_UNITS, templateOf, type UnitPool } from './unit-pool.ts'

interface UnitStep<V extends string> {
  readonly do: V
  /** The machine whose API is asked. */
  readonly machine: string
  readonly unit: string
}

export interface FileStep<V extends string> extends UnitStep<V> {
  /** The unit file's text; absent: the unit is there already. */
  readonly file?: string | undefined
}

export type SubmitUnit = FileStep<'submit-unit'> & { readonly file: string }
export type LoadUnit = FileStep<'load-unit'>
export type StartUnit = FileStep<'start-unit'>
export type StopUnit = UnitStep<'stop-unit'>
export type UnloadUnit = UnitStep<'unload-unit'>
export type DestroyUnit = UnitStep<'destroy-unit'>

/** What a step says beside its verb and its machine, and how that is drawn. */
interface Says {
  readonly fields: z.ZodRawShape
  readonly drawn: (units: UnitPool) => fc.Arbitrary<object>
}

const unit = z.string().min(1).max(256).describe('The name of the unit')
const file = z
  .string()
  .max(1_000_000)
  .describe('The text of its file, or `@` and the path of the file or of its folder')

const withFile = (units: UnitPool) => units.unit.map(({ name, text }) => ({ unit: name, file: text }))

const BRINGS_FILE: Says = { fields: { unit, file }, drawn: withFile }
const MAY_BRING_FILE: Says = {
  fields: { unit, file: file.optional().describe(`${file.description}. Absent: the unit is there already`) },
  drawn: withFile,
}
const NAMES_UNIT: Says = {
  fields: { unit },
  drawn: (units) => units.unit.map(({ name }) => ({ unit: name })),
}

export const submitUnitAction = unitAction<SubmitUnit>('submit-unit', BRINGS_FILE, put('inactive'))
export const loadUnitAction = unitAction<LoadUnit>('load-unit', MAY_BRING_FILE, create('loaded'))
export const startUnitAction = unitAction<StartUnit>('start-unit', MAY_BRING_FILE, create('launched'))
export const stopUnitAction = unitAction<StopUnit>('stop-unit', NAMES_UNIT, put('loaded'))
export const unloadUnitAction = unitAction<UnloadUnit>('unload-unit', NAMES_UNIT, put('inactive'))
export const destroyUnitAction = unitAction<DestroyUnit>('destroy-unit', NAMES_UNIT, ({ machine, unit }, tuning) =>
  ask(machine, 'DELETE', unitPath(unit), undefined, tuning),
)

function unitAction<Step extends UnitStep<string>>(
  verb: Step['do'],
  { fields, drawn }: Says,
  request: (step: Step, tuning: Tuning) => Program<Answered>,
): Action<Step> {
  const word = verb.replace('-unit', '')
  return {
    do: verb,
    // that the fields are those of the step is beyond zod's types, where the step is a type parameter
    schema: z
      .strictObject({ do: z.literal(verb), machine: z.string().describe('The machine whose API is asked'), ...fields })
      .describe(`Does what \`fleetctl ${word}\` does`) as unknown as z.ZodType<Step>,
    arbitrary({ topology }, units = SAMPLE_UNITS.in(topology)) {
      const machines = fleetOf(topology)
      if (machines.length === 0) return undefined
      return fc
        .constantFrom(...machines)
        .chain((machine) => drawn(units).map((says) => ({ do: verb, machine, ...says }) as Step))
    },
    words: (step) => `${word} ${step.unit} through ${step.machine}`,
    notApplicable: ({ machine }, topology) => noFleetOn(machine, topology),
    simpler: shorterFiles,
    apply: (step, { tuning }) => request(step, tuning),
  }
}

export const unitPath = (unit: string): string => `/fleet/v1/units/${encodeURIComponent(unit)}`

/** Asks for a target state of the unit, which is made first where a file is brought and there is none. */
function put(desired: TargetState) {
  return function* ({ machine, unit, file }: FileStep<string>, tuning: Tuning): Program<Answered> {
    let options: Json | undefined
    if (namesAFile(file)) {
      return { outcome: 'fail', detail: `${file} names a file, whose text was not put in its place` }
    }
    if (file !== undefined) {
      try {
        options = parseTypedUnitFile(file).map((option) => ({ ...option }))
      } catch (error) {
        if (!(error instanceof UnitFileInvalid)) throw error
        return { outcome: 'fail', detail: error.message } // as fleetctl does, which sends what it has read
      }
    }
    const body = { name: unit, desiredState: desired, ...(options !== undefined && { options }) }
    return yield* ask(machine, 'PUT', unitPath(unit), body, tuning)
  }
}

/** The same, but an instance that is not there and brings no file is made of the template that the registry has. */
function create(desired: TargetState) {
  const asked = put(desired)
  return function* (step: FileStep<string>, tuning: Tuning): Program<Answered> {
    const { machine, unit, file } = step
    const answered = yield* asked(step, tuning)
    const template = templateOf(unit)
    const isAbsent = file === undefined && answered.detail.startsWith('409')
    if (!isAbsent || template === undefined || template === unit) return answered
    const stored = yield* send(machine, 'GET', unitPath(template), undefined, tuning)
    const options = stored.kind === 'ok' ? (fieldOf(stored.value.body, 'options') as Json | undefined) : undefined
    if (options === undefined) return answered
    return yield* ask(machine, 'PUT', unitPath(unit), { name: unit, desiredState: desired, options }, tuning)
  }
}

/** The API takes a write to the store and a read; each may take as long as a call to the store. */
const patience = (tuning: Tuning): number => 3 * tuning.callTimeoutMs

/**
 * One request to a machine's API.
 * @param kept what of the answer goes into the history, as `JSON.stringify` takes it; absent: all
 */
export function* ask(
  machine: string,
  method: string,
  target: string,
  body: Json | undefined,
  tuning: Tuning,
  kept?: (key: string, value: unknown) => unknown,
): Program<Answered> {
  const outcome = yield* send(machine, method, target, body, tuning)
  if (outcome.kind !== 'ok') return { outcome: outcome.kind, detail: outcome.reason }
  const { status, body: says } = outcome.value
  return answeredBy(status, says === undefined ? '' : JSON.stringify(says, kept))
}

function* send(
  machine: string,
  method: string,
  target: string,
  body: Json | undefined,
  tuning: Tuning,
): Program<Outcome<ApiReply>> {
  const contentTypes = body === undefined ? [] : ['application/json']
  const sent = { method, target, contentTypes, body: body === undefined ? '' : JSON.stringify(body) }
  const outcome: Outcome<unknown> = yield* request(machine, FLEET_SERVICE, sent, patience(tuning))
  return outcome as Outcome<ApiReply> // the only server is fleet's
}

/** What an answer of fleet's API means. 503 leaves it open whether a change was made. */
export function answeredBy(status: number, body: string): Answered {
  const detail = body === '' ? String(status) : `${status}: ${body}`
  return { outcome: status === 503 ? 'unknown' : status >= 400 ? 'fail' : 'ok', detail }
}
