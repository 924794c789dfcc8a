// systemd's words for a unit whose file it has not read. They are all that says which unit a start failed for.

import type { UnitName } from '../../unit.ts'

export const notFound = (name: UnitName): string => `Unit ${name} not found.`

/** The unit for want of which something was refused; undefined: it was refused for another reason. */
export const missingIn = (reason: string): UnitName | undefined => /(\S+) not found\.$/.exec(reason)?.[1]
