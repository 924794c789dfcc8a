// Files of other units than locksmithd.service. A variable reaches only the daemon of the unit that sets it.

import { resolve } from 'node:path'
import { isRecognised } from '../../fleet/unit-file/names.ts'
import { dropIn } from '../../machine/conf/drop-in.ts'
import type { GivenFile } from '../../machine/conf/kind.ts'
import { plain } from '../../machine/conf/misread.ts'
import { isForLocksmithd, isForUpdateEngine } from '../../machine/conf/update-conf-remarks.ts'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import { fleetConfOfUnit } from './fleet.ts'

const [ENGINE, FLEET] = ['update-engine.service', 'fleet.service']

/** Those whose drop-ins are looked at where a config has them. What any other is told is its own business. */
export const isNeighbour = (unit: string | undefined): boolean => unit === ENGINE || unit === FLEET

/** The unit that the file is, or is a drop-in of. Undefined: its path names none, or that of locksmithd. */
export function otherUnitOf(path: string): string | undefined {
  const [file = '', folder = ''] = resolve(path).split(/[\\/]/).toReversed()
  const unit = [file, /^(.+)\.d$/.exec(folder)?.[1] ?? ''].find(isRecognised)
  return unit?.toLowerCase().endsWith('locksmithd.service') ? undefined : unit
}

/** The file as it counts for the daemons that are checked. None: it has nothing to do with them. */
export function ofOtherUnit(file: ConfFile, unit: string): readonly GivenFile[] {
  const { lines } = dropIn(file)
  // GROUP and SERVER are words that anybody's program may have
  const astray = lines.filter(({ key }) => isForLocksmithd(key) || (unit === ENGINE && isForUpdateEngine(key)))
  const remarks = astray.map(({ line, key, meant }) => ({
    ...{ file: file.name, line },
    says: `sets ${key} for ${unit}, where ${isForLocksmithd(key) ? 'locksmithd' : 'update_engine'} does not look`,
    remedy: `write ${key}=${plain(meant)} in /etc/flatcar/update.conf`,
  }))
  return [
    ...(remarks.length === 0 ? [] : [{ name: file.name, kind: 'locksmithd.service', text: '', remarks } as const]),
    ...(unit === FLEET ? fleetConfOfUnit(file) : []),
  ]
}
