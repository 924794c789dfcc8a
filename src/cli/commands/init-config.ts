// What the files of a real machine say of it, for `seatrial init`. They are laid over each other as its daemons do.

import { scannedStart } from '../../locksmith/window.ts'
import { checkConfig, type KnownFile } from '../../machine/conf/check.ts'
import { isFault } from '../../machine/conf/checked.ts'
import { dropIn } from '../../machine/conf/drop-in.ts'
import { confKind } from '../../machine/conf/kind.ts'
import type { Remark } from '../../machine/conf/remark.ts'
import { readUpdateConf } from '../../machine/conf/update-conf.ts'
import { configuredByZincati } from '../../machine/conf/zincati-machine.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import { timesText } from '../../machine/window-times.ts'
import { printableLine } from '../../reporting/printable.ts'
import type { ClusterText } from '../../schedule/cluster-text.ts'
import { isServer } from '../../updates/engine/update-conf.ts'
import { UsageError } from '../exit.ts'
import { readText } from '../read-text.ts'
import { paint, warn } from '../terminal.ts'
import { type Provisioned, provisionedBy, together } from '../provisioning/embedded.ts'

/**
 * @param paths the least important first
 * @param hasWindow one was typed, which replaces theirs
 * @throws UsageError where the machine would not go by them: its cluster would look sound, and is not
 */
export function configuredBy(paths: readonly string[], hasWindow: boolean): Partial<ClusterText> {
  const { files, zone: timeZone } = together(paths.map(read))
  const remarks = checkConfig(files).flatMap((checked) => checked.remarks.filter(isFault))
  refuse(remarks.filter(({ nature, says }) => nature === 'refused' && !(hasWindow && says.includes('REBOOT_WINDOW_'))))
  for (const remark of remarks) if (!remark.nature) warn(`${paint.yellow('mind')} ${printableLine(wordsOf(remark))}`)
  const { 'update.conf': confs, 'locksmithd.service': units, zincati } = Object.groupBy(files, ({ kind }) => kind)
  return {
    ...(timeZone !== undefined && !zincati && { timeZone }),
    ...((confs ?? units) && byUpdateConf(confs, units)),
    ...(zincati && byZincati(zincati)),
  }
}

function read(path: string): Provisioned<KnownFile> {
  const { files, zone } = provisionedBy({ name: path, text: readText(path) })
  const known = files.flatMap((file) => {
    const kind = confKind(file)
    return kind === undefined || kind === 'fleet.conf' ? [] : [{ ...file, kind }]
  })
  if (known.length > 0) return { files: known, zone }
  throw new UsageError(`${path}: expected an update.conf or a TOML file of zincati, or a file that holds one`)
}

function byUpdateConf(files: readonly KnownFile[] = [], dropIns: readonly KnownFile[] = []): Partial<ClusterText> {
  const inherited = dropIns.flatMap((file) => dropIn(file).lines)
  const { conf, problems } = readUpdateConf(files.toReversed(), inherited)
  refuse(problems)
  const { group, server, strategy, windowStart, windowLength, windowTimeZone } = conf
  return {
    channel: isServer(server) && group.trim(),
    strategy,
    ...(windowStart && windowLength && { window: `${scannedStart(windowStart)} ${windowLength}` }),
    ...(windowTimeZone && { timeZone: windowTimeZone }),
  }
}

function byZincati(files: readonly KnownFile[]): Partial<ClusterText> {
  const machine: MachineSpec = { id: 'm0', roles: ['worker'], group: 'app', strategy: 'reboot', channel: 'stable' }
  const { strategy, window, channel } = configuredByZincati(machine, files).spec
  return {
    strategy,
    ...(channel === undefined && { channel: false }),
    ...(window && { window: timesText(window) }),
    ...(window?.zone !== undefined && { timeZone: window.zone }),
  }
}

type Said = Pick<Remark, 'file' | 'line' | 'says'>

const wordsOf = ({ file, line, says }: Said): string => `${file}: ${line === 0 ? '' : `line ${line} `}${says}`

function refuse([first]: readonly Said[]): void {
  if (first) throw new UsageError(`${wordsOf(first)}; seatrial check-config says more`)
}
