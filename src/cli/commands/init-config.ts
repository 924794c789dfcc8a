// What the files of a real machine say of it, for `seatrial init`. They are laid over each other as its daemons do.

import { scannedStart } from '../../locksmith/window.ts'
import { checkConfig, type KnownFile } from '../../machine/conf/check.ts'
import { isFault } from '../../machine/conf/checked.ts'
import { dropIn } from '../../machine/conf/drop-in.ts'
import { confKind } from '../../machine/conf/kind.ts'
import type { Remark } from '../../machine/conf/remark.ts'
import { readUpdateConf } from '../../machine/conf/update-conf.ts'
import { readZincati, zincatiOrder } from '../../machine/conf/zincati.ts'
import { fixedId, ONE_SLOT } from '../../machine/conf/zincati-doubts.ts'
import { configuredByZincati } from '../../machine/conf/zincati-machine.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import { timesText } from '../../machine/window-times.ts'
import { printableLine } from '../../reporting/printable.ts'
import type { ClusterText } from '../../schedule/cluster-text.ts'
import { isServer } from '../../updates/engine/update-conf.ts'
import { UsageError } from '../exit.ts'
import { notice } from '../notice.ts'
import { readWithBytes } from '../read-text.ts'
import { type Provisioned, provisionedBy, together } from '../provisioning/embedded.ts'

const NO_ZONE =
  "the window goes by the machine's own time zone, and no link at /etc/localtime names it: UTC is taken, unless you write timeZone"

const MARKED =
  'begins with a byte-order mark, which a machine may misread: it is taken as it was meant, and seatrial check-config says more'

const OF_FLEETD = 'a group runs fleet where you write units: { role: web }, with its metadata'

/**
 * @param paths the least important first
 * @param hasWindow one was typed, which replaces theirs
 * @throws UsageError where the machine would not go by them: its cluster would look sound, and is not
 */
export function configuredBy(paths: readonly string[], hasWindow: boolean): Partial<ClusterText> {
  const { files, zone: timeZone, isMember } = together(paths.map(read))
  const remarks = checkConfig(files).flatMap((checked) => checked.remarks.filter(isFault))
  refuse(remarks.filter(({ nature, says }) => nature === 'refused' && !(hasWindow && says.includes('REBOOT_WINDOW_'))))
  for (const remark of remarks) if (!remark.nature || remark.nature === 'foreign') notice('mind', wordsOf(remark))
  const { 'update.conf': confs, 'locksmithd.service': units, zincati } = Object.groupBy(files, ({ kind }) => kind)
  const cluster = {
    ...(timeZone !== undefined && !zincati && { timeZone }),
    ...((confs ?? units) && byUpdateConf(confs, units)),
    ...(zincati && byZincati(zincati, timeZone)),
  }
  if (cluster.window !== undefined && cluster.timeZone === undefined && !hasWindow) {
    notice('mind', NO_ZONE)
  }
  return { ...cluster, ...(isMember && { membersAlike: true }) }
}

function read(path: string): Provisioned<KnownFile> {
  const { text, bytes } = readWithBytes(path)
  const { files, ...machine } = provisionedBy({ name: path, text })
  const known = files.flatMap((file) => {
    const kind = confKind(file)
    return kind === undefined || kind === 'fleet.conf' ? [] : [{ ...file, kind }]
  })
  const isMarked = /^(?:efbbbf|fffe|feff)/.test(bytes.toString('hex', 0, 3))
  // of the files that hold others only a cloud-config and Ignition's JSON reach the machine with their mark
  if (isMarked && (/^(?:#cloud-config|\s*\{)/.test(text) || known.some((file) => file.text === text)))
    notice('mind', `${path}: ${MARKED}`)
  if (known.length === 0) {
    throw new UsageError(`${path}: expected an update.conf or a TOML file of zincati, or a file that holds one`)
  }
  for (const { name } of files.filter((file) => confKind(file) === 'fleet.conf')) {
    notice('left out', `${name}: ${OF_FLEETD}`)
  }
  return { ...machine, files: known }
}

function byUpdateConf(files: readonly KnownFile[] = [], dropIns: readonly KnownFile[] = []): Partial<ClusterText> {
  const inherited = dropIns.flatMap((file) => dropIn(file).lines)
  const { conf, problems, lines } = readUpdateConf(files.toReversed(), inherited)
  refuse(problems)
  const { group, server, strategy, windowStart, windowLength, windowTimeZone, lockGroup } = conf
  const named = lines.findLast(({ updateEngine }) => updateEngine?.key === 'GROUP')
  const channel = isServer(server) && (named?.meant ?? group)
  if (named && channel && channel !== group) {
    const says = `is taken as it was meant: the cluster follows ${channel}`
    notice('mind', wordsOf({ ...named, says }))
  }
  if (lockGroup !== '' && lockGroup !== 'app') {
    const name = printableLine(JSON.stringify(lockGroup))
    notice('left out', `the reboot group ${name}: its machines are the group app, which you may rename`)
  }
  return {
    channel,
    strategy,
    ...(windowStart && windowLength && { window: `${scannedStart(windowStart)} ${windowLength}` }),
    ...(windowTimeZone && { timeZone: windowTimeZone }),
  }
}

/** @param ownZone that of the machine, which counts only where the files ask for localtime */
function byZincati(files: readonly KnownFile[], ownZone: string | undefined): Partial<ClusterText> {
  const machine: MachineSpec = { id: 'm0', roles: ['worker'], group: 'app', strategy: 'reboot', channel: 'stable' }
  const { strategy, window, channel } = configuredByZincati(machine, files).spec
  const id = fixedId(readZincati(zincatiOrder(files).read))
  if (id) {
    const says = `sets identity.node_uuid, and in the cluster each machine has an id of its own: real ${ONE_SLOT}`
    notice('left out', wordsOf({ ...id, says }))
  }
  const timeZone = window && (window.zone ?? ownZone)
  return {
    strategy,
    ...(channel === undefined && { channel: false }),
    ...(window && { window: timesText(window) }),
    ...(timeZone !== undefined && { timeZone }),
  }
}

type Said = Pick<Remark, 'file' | 'line' | 'says'>

const wordsOf = ({ file, line, says }: Said): string => `${file}: ${line === 0 ? '' : `line ${line} `}${says}`

function refuse([first]: readonly Said[]): void {
  if (first) throw new UsageError(`${wordsOf(first)}; seatrial check-config says more`)
}
