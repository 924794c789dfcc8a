// The configuration of a machine: what its topology says, and over that what stands in its own update.conf. A value that
// cannot be used is told with its line, and until it is mended the machine does not reboot by itself. The file is as it is on
// a machine of production, so it may name servers that are not here: the trial's own stand for them.

import type { UpdateFact } from '../history/event.ts'
import { scannedStart } from '../locksmith/window.ts'
import { type Program, record } from '../runtime/operation.ts'
import { readFile } from '../updates/engine/ports.ts'
import { isServer } from '../updates/engine/update-conf.ts'
import { isOfZincati } from './conf/kind.ts'
import { variable, WINDOW_KEYS } from './conf/locksmithd.ts'
import { type ConfProblem, problemAt, readUpdateConf } from './conf/update-conf.ts'
import { configuredByZincati, ZINCATI_PATH } from './conf/zincati-machine.ts'
import { remarksOn } from './configuration-remarks.ts'
import type { MachineSpec } from './topology.ts'
import { windowProblem } from './window.ts'

/** The name under which a configuration's problems are told. */
const CONF_PATH = '/etc/flatcar/update.conf'

/** Ends an update.conf that no person wrote: what only seatrial knows stands there on purpose. */
export const BY_SEATRIAL = '# from the fields of a step\n'

export interface Configured {
  readonly spec: MachineSpec
  /** The update server that the file names, for which the trial's own stands. */
  readonly server?: string
  readonly problems: readonly ConfProblem[]
  /** What whoever wrote the file may not expect of it. Absent: nothing. */
  readonly remarks?: readonly string[]
}

/** What a machine with this file goes by; null: it has none. */
export function configured(spec: MachineSpec, text: string | null): Configured {
  if (text === null) return { spec, problems: [] }
  if (isOfZincati(text)) return configuredByZincati(spec, [{ name: ZINCATI_PATH, text }])
  const read = readUpdateConf([{ name: CONF_PATH, text }])
  const { conf, environment, lines } = read
  const found = [...read.problems]
  const [first, last] = [variable(environment, WINDOW_KEYS.start), variable(environment, WINDOW_KEYS.length)]
  const [start, length] = [conf.windowStart, conf.windowLength]
  const half = (start === undefined) !== (length === undefined)
  const zone = conf.windowTimeZone
  const window = start !== undefined && length !== undefined ? { start: scannedStart(start), length, zone } : undefined
  const why = half ? 'REBOOT_WINDOW_START and REBOOT_WINDOW_LENGTH must both be set.' : window && windowProblem(window)
  const line = first ?? last
  if (why !== undefined && line) found.push(problemAt(line, line.value, why))
  const has = (key: string): boolean => lines.some(({ updateEngine }) => updateEngine?.key === key)
  const strategy = found.length > 0 ? 'off' : environment.has('REBOOT_STRATEGY') ? conf.strategy : spec.strategy
  const remarks = remarksOn(read, text.endsWith(BY_SEATRIAL))
  return {
    ...(has('SERVER') && { server: conf.server }),
    ...(remarks.length > 0 && { remarks }),
    problems: found,
    spec: {
      ...spec,
      strategy,
      ...(window !== undefined && why === undefined && { window }),
      // locksmithd's own: a client of FleetLock is told its group elsewhere
      ...(environment.has('LOCKSMITHD_GROUP') && strategy !== 'fleetlock' && { group: conf.lockGroup }),
      ...(!isServer(conf.server) ? { channel: undefined } : has('GROUP') ? { channel: conf.group } : {}),
    },
  }
}

/** Reads the machine's file, and says what it goes by from here on. */
export function* configure(spec: MachineSpec): Program<Configured> {
  const read = configured(spec, yield* readFile('update.conf'))
  const { id: machine, strategy, group, channel = null, window = null } = read.spec
  for (const { file, line, value, says } of read.problems) {
    yield* record<UpdateFact>({ kind: 'config.refused', machine, file, line, value, why: says })
  }
  yield* record<UpdateFact>({
    kind: 'machine.configured',
    ...{ machine, channel, strategy, window },
    ...(group !== spec.group && { group }),
    ...(read.remarks && { remarks: read.remarks }),
  })
  return read
}

/** How an operator is answered who gave a machine this file. */
export function answerTo({ problems, remarks = [] }: Configured): string | { readonly error: string } {
  const [first, ...more] = problems
  if (first === undefined) return ['configured', ...remarks].join('; ')
  const where = first.line === 0 ? first.file : `${first.file}, line ${first.line} (${first.value})`
  const others = more.length === 0 ? '' : ` And ${more.length} more.`
  return { error: `${where}: ${first.says}${others} The machine does not reboot by itself until that is mended.` }
}
