// A machine is given another update.conf: another channel, strategy or reboot window, or a text that is wrong. What the file
// leaves out is as it was delivered.

import fc from 'fast-check'
import { z } from 'zod'
import { BY_SEATRIAL } from '../machine/configuration.ts'
import { askConfigure } from '../machine/control.ts'
import type { Setting } from '../machine/setting.ts'
import {
  type MachineSpec,
  membersOf,
  STRATEGIES,
  type Strategy,
  updatersOf,
  type WindowSpec,
} from '../machine/topology.ts'
import { machineField, namesAFile } from '../steps/fields.ts'
import { noUpdateEngineOn } from '../steps/missing.ts'
import type { Action } from './action.ts'
import { answerOf } from './operator.ts'
import { channelSchema, drawnChannel } from './versions.ts'
import { windowSchema } from './window-schema.ts'

export interface Configure {
  readonly do: 'configure'
  readonly machine: string
  readonly channel?: string | undefined
  readonly strategy?: Strategy | undefined
  readonly window?: WindowSpec | undefined
  /** The whole file, in place of the other fields. */
  readonly text?: string | undefined
}

export const configureAction: Action<Configure> = {
  do: 'configure',
  schema: z
    .strictObject({
      do: z.literal('configure'),
      machine: machineField,
      channel: channelSchema
        .optional()
        .describe('The channel that it follows from then on. Absent: as it was delivered'),
      strategy: z.enum(STRATEGIES).optional().describe('How it reboots from then on. Absent: as it was delivered'),
      window: windowSchema.optional().describe('When it may reboot from then on. Absent: as it was delivered'),
      text: z
        .string()
        .max(100_000)
        .optional()
        .describe(
          'The whole file, which may be TOML of zincati, or `@` and the path of one. Absent: what the other fields say',
        ),
    })
    .describe('Gives a machine another update.conf: from fields, or a whole text')
    .superRefine(({ channel, strategy, window, text }, context) => {
      const some = channel !== undefined || strategy !== undefined || window !== undefined
      if (some === (text === undefined)) return
      context.addIssue({ code: 'custom', message: 'needs some of channel, strategy and window, or else a text' })
    }),
  arbitrary: (setting) => {
    const updaters = new Set(updatersOf(setting.topology))
    const machines = setting.topology.machines.filter(({ id }) => updaters.has(id))
    if (machines.length === 0) return undefined
    return fc.constantFrom(...machines).chain((machine) => configurations(machine, setting))
  },
  words: ({ machine, channel, strategy, window, text }) => {
    const { start, length, zone } = window ?? {}
    const changes = [
      channel !== undefined && `channel ${channel}`,
      strategy !== undefined && `strategy ${strategy}`,
      window !== undefined && `reboot window ${start} for ${length}${zone === undefined ? '' : ` in ${zone}`}`,
      text !== undefined && JSON.stringify(text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text),
    ]
    return `configure ${machine}: ${changes.filter((each) => each !== false).join(', ')}`
  },
  notApplicable: ({ machine }, topology) => noUpdateEngineOn(machine, topology),
  rare: true,
  canMoveTo: () => false, // it was drawn to suit its machine
  simpler: fewerChanges,
  *apply(step, { tuning }) {
    if (namesAFile(step.text)) {
      return { outcome: 'fail', detail: `${step.text} names a file, whose text was not put in its place` }
    }
    return answerOf(yield* askConfigure(step.machine, textOf(step), tuning.callTimeoutMs))
  },
}

function fewerChanges(step: Configure): readonly Configure[] {
  if (step.text !== undefined) return plainerTexts(step, step.text)
  const fields = (['window', 'strategy', 'channel'] as const).filter((field) => step[field] !== undefined)
  if (fields.length <= 1) return []
  return fields.map((dropped) => {
    const { [dropped]: _, ...others } = step
    return others
  })
}

/** A machine that refuses its file does not reboot by itself, and nor does one that is told so. */
function plainerTexts({ text: _, ...others }: Configure, text: string): readonly Configure[] {
  const lines = text.split(/(?<=\n)/)
  const shorter = lines.length > 1 ? lines.map((__, index) => lines.toSpliced(index, 1).join('')) : []
  return [{ ...others, strategy: 'off' }, ...shorter.map((fewer) => ({ ...others, text: fewer }))]
}

const SHOWN_MAX = 60

/** The update.conf that says so. */
function textOf({ channel, strategy, window, text }: Configure): string {
  if (text !== undefined) return text
  const { start, length, zone } = window ?? {}
  const entries = {
    GROUP: channel,
    REBOOT_STRATEGY: strategy,
    REBOOT_WINDOW_START: start,
    REBOOT_WINDOW_LENGTH: length,
    REBOOT_WINDOW_TIMEZONE: zone,
  }
  const lines = Object.entries(entries).flatMap(([key, value]) => (value === undefined ? [] : [`${key}=${value}\n`]))
  return [...lines, BY_SEATRIAL].join('')
}

function configurations(
  { id, group, roles, strategy: own }: MachineSpec,
  { topology }: Setting,
): fc.Arbitrary<Configure> {
  const head = { do: fc.constant('configure' as const), machine: fc.constant(id) }
  // Only strategies that are sound where they are drawn. A worker's best effort breaks promises by itself, and so does leaving a
  // FleetLock server while that stands still: it frees the machine's slot whenever it goes on.
  const strategies: Strategy[] = ['off']
  const asksStore = own !== 'fleetlock' && membersOf(topology).length > 0
  if (asksStore) strategies.push('etcd-lock')
  if (asksStore && roles.includes('etcd')) strategies.push('best-effort')
  if (group !== '' && topology.machines.some(({ strategy }) => strategy === 'fleetlock')) strategies.push('fleetlock')
  const strategy = fc.constantFrom(...strategies)
  const keys = { requiredKeys: ['do', 'machine', 'channel'] as ('do' | 'machine' | 'channel')[] }
  return fc.oneof(
    { weight: 4, arbitrary: fc.record({ ...head, channel: drawnChannel, strategy, window: windows }, keys) },
    { weight: 2, arbitrary: fc.record({ ...head, strategy }) },
    { weight: 1, arbitrary: fc.record({ ...head, text: fc.constantFrom(...WRONG_FILES, ...SWITCHED_OFF) }) },
  )
}

/** Runs begin at midnight UTC, if they do not say otherwise. */
const windows: fc.Arbitrary<WindowSpec> = fc.constantFrom(
  { start: '9:00', length: '1h', zone: 'Asia/Tokyo' },
  { start: '23:30', length: '5h' },
  { start: 'Thu 4:00', length: '30m' },
)

export const NO_SERVER = 'SERVER=disabled\n'

/** How people switch updates off, or reboots. */
export const SWITCHED_OFF = [`GROUP=stable\n${NO_SERVER}`, NO_SERVER, 'REBOOT_STRATEGY=off\n'] as const

/** What people get wrong. */
export const WRONG_FILES = [
  'REBOOT_STRATEGY=etcd_lock\n',
  'GROUP=beta\nREBOOT_STRATEGY\n',
  'REBOOT_WINDOW_START=25:00\nREBOOT_WINDOW_LENGTH=1h\n',
  'REBOOT_WINDOW_START=4:00\n',
  'GROUP=stable\nSERVER=update.example\n',
  '[updates]\nstrategy = "imediate"\n', // zincati's
  '[updates]\nstrategy = "periodic"\n[[updates.periodic.window]]\ndays = ["Someday"]\nstart_time = "22:30"\n',
] as const
