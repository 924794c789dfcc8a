// What a person wrote and may not have meant is warned of, and run all the same: fleet takes such a unit, and a find that was made
// small keeps names of what it could do without.

import { doubtsOf } from '../fleet/ctl/check.ts'
import { commandsOf } from '../fleet/manager/read/commands.ts'
import { isOnEveryMachine } from '../fleet/manager/read/machine-units.ts'
import { type MachineOrder, machineOrdersOf } from '../fleet/manager/read/machine-orders.ts'
import { orderCircleOf } from '../fleet/manager/read/order.ts'
import { ordersOf } from '../fleet/manager/read/orders.ts'
import { passedOverBySystemd } from '../fleet/manager/read/passed-over.ts'
import { Settings } from '../fleet/manager/read/settings.ts'
import { specifiersOf } from '../fleet/manager/read/specifiers.ts'
import { tiesOf } from '../fleet/manager/read/ties.ts'
import { isTrigger } from '../fleet/manager/read/trigger.ts'
import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import type { UnitOption } from '../fleet/unit-file/unit-file.ts'
import { type NamedUnit, namesIn, unitsNamed, unusedApps } from '../reporting/unused-apps.ts'
import { closestName } from '../runtime/meant.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { doubtfulChannels } from '../schedule/slips.ts'
import { doubtsOfZincati } from '../schedule/zincati-steps.ts'
import { flagBehindImage } from './flags-behind-image.ts'
import { windowsOfNoLength } from './no-length.ts'

/**
 * A line each, with its place in the file.
 * @param played the same with the files of `--units`, of which all has been said when they were read
 */
export function doubtsAbout(written: Schedule, played: Schedule): readonly string[] {
  const kept = new Set(played.steps)
  const files = written.steps.flatMap((step, index) =>
    'file' in step && kept.has(step) ? { name: `steps[${index}].file`, unit: step.unit, text: step.file } : [],
  )
  return [
    ...passedOverIn(files),
    ...misspeltApps(played.apps, unitsNamed(played)),
    ...doubtfulChannels(written),
    ...doubtsOfZincati(written),
    ...windowsOfNoLength(written.topology.machines),
  ]
}

/** What fleet, systemd or docker pass over in a unit's file. */
export const doubtsOfUnit = (unit: string, options: readonly UnitOption[]): readonly string[] => [
  ...doubtsOf(options).map(({ text }) => text),
  ...passedOverBySystemd(unit, options),
  ...commandsOf({ name: anInstanceOf(unit), options }).flatMap(flagBehindImage),
  ...options.flatMap((option) => startedByMachine(unit, option)),
  ...ofOrders(unit, options),
]

const PLAYED: Readonly<Record<MachineOrder['kind'], string>> = {
  reboot: '',
  'guarded reboot': ': only containers can tell whether it comes to that',
  other: ': no trial plays that',
}

/** Those that the unit gives, and those that it does not take. */
function ofOrders(name: string, options: readonly UnitOption[]): readonly string[] {
  const unit = { name: anInstanceOf(name), options }
  // the simulation has only fleet's units, and reloads none
  const matter = ordersOf(unit).filter(
    ({ verb, units }) =>
      verb.includes('reload') || (verb !== 'start' && units?.some(isOnEveryMachine)) || units === undefined,
  )
  return [
    ...machineOrdersOf(unit).map(
      ({ says, when, kind }) => `${says} takes the machine down without the lock when the unit ${when}${PLAYED[kind]}`,
    ),
    ...(new Settings(options).flag('Unit', 'RefuseManualStop')
      ? ['with RefuseManualStop= fleet cannot stop the unit']
      : []),
    ...matter.map(({ says }) => `${says} may do nothing in the simulation, only in containers`),
  ]
}

const A_MACHINE = { '/etc/hostname': 'host', '/etc/machine-id': 'id' }

/** fleet and the judges read a file once for all machines. Its fence would keep systemd from starting a unit that it does not expect. */
function startedByMachine(unit: string, option: UnitOption): readonly string[] {
  const { name, value } = option
  const there = specifiersOf(unit, A_MACHINE)(value)
  if (there === undefined || there === specifiersOf(unit, {})(value) || option.section !== 'Unit') return []
  if (tiesOf({ name: 'any.service', options: [{ ...option, value: there }] }).starts.length === 0) return []
  return [
    `${name}=${value} names another unit on each machine: here that runs only if it is started itself, and not if it is only loaded`,
  ]
}

type File = NamedUnit & { readonly unit?: string }

/** The same of several, each by its name, and what is wrong with them together. Instances share a text, which is spoken of once. */
export function passedOverIn(files: readonly File[]): readonly string[] {
  const texts = new Map<string, readonly UnitOption[] | undefined>()
  const ofEach: string[] = []
  const read = files.flatMap(({ name, unit = name, text }) => {
    if (text === undefined) return []
    const isNew = !texts.has(text)
    const options = texts.getOrInsertComputed(text, optionsIfValid)
    if (options === undefined) return []
    if (isNew) ofEach.push(...doubtsOfUnit(unit, options).map((doubt) => `${name}: ${doubt}`))
    return { unit, options }
  })
  return [...ofEach, ...doubtsOfOrder(read)]
}

function optionsIfValid(text: string): readonly UnitOption[] | undefined {
  try {
    return parseTypedUnitFile(text)
  } catch (error) {
    if (error instanceof UnitFileInvalid) return undefined // its step fails, and says why
    throw error
  }
}

/** Where `After=` and `Before=` go round in a circle. Of a unit that is replaced the last file counts. */
export function doubtsOfOrder(
  files: readonly { readonly unit: string; readonly options: readonly UnitOption[] }[],
): readonly string[] {
  const circle = orderCircleOf(files.map(({ unit, options }) => ({ name: anInstanceOf(unit), options })))
  return circle ? [circleWords(circle)] : []
}

function circleWords(circle: readonly string[]): string {
  const unsaid = [
    ...(circle.some(isTrigger) ? ['a timer, a path or a socket comes before its service'] : []),
    ...(circle.some((name) => name.endsWith('.target')) ? ['a target comes after what it wants or requires'] : []),
  ]
  const why = unsaid.length === 0 ? '' : ` (${unsaid.join('; ')})`
  return `${[...circle, circle[0]].join(' waits for ')}${why}: where they meet, systemd refuses a start or a stop, or leaves one out`
}

const anInstanceOf = (name: string): string => name.replace('@.', '@1.')

/** Keys that no unit can mean, next to a name that one has and of which nothing is said. */
export function misspeltApps(apps: Schedule['apps'] = {}, units: readonly NamedUnit[]): readonly string[] {
  const others = [...namesIn(units)].filter((name) => !Object.hasOwn(apps, name))
  return unusedApps(apps, units).flatMap((key) => {
    const better = closestName(key, others)
    return better === undefined ? [] : `apps: no unit names "${key}", did you mean "${better}"?`
  })
}
