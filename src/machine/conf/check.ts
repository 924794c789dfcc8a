// Files of configuration as the daemons of a real machine read them, and what they do then. Start here; `seatrial check-config` shows
// it.

import { checkFleet } from './check-fleet.ts'
import { checkUpdateConf } from './check-update-conf.ts'
import { checkZincati } from './check-zincati.ts'
import { type Checked, inOrder } from './checked.ts'
import type { ConfKind, GivenFile } from './kind.ts'

export interface KnownFile extends GivenFile {
  readonly kind: ConfKind
}

/**
 * Files that one daemon lays over each other are checked together.
 * @param files the least important first
 * @param zone the time zone of the machine; absent: not known
 */
export function checkConfig(files: readonly KnownFile[], zone?: string): readonly Checked[] {
  const of = (wanted: ConfKind): readonly GivenFile[] => files.filter(({ kind }) => kind === wanted)
  const [confs, units, fleets, zincati] = [of('update.conf'), of('locksmithd.service'), of('fleet.conf'), of('zincati')]
  return [
    ...(confs.length + units.length === 0
      ? []
      : [withRemarksOf([...units, ...confs], checkUpdateConf(confs, units, zone))]),
    ...fleets.map((file) => withRemarksOf([file], checkFleet(file))),
    ...(zincati.length === 0 ? [] : [checkZincati(zincati, zone)]),
  ]
}

function withRemarksOf(files: readonly GivenFile[], checked: Checked): Checked {
  const own = files.flatMap(({ remarks = [] }) => remarks)
  return own.length === 0 ? checked : { ...checked, remarks: inOrder(checked.files, [...own, ...checked.remarks]) }
}
