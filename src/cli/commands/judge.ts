// `seatrial judge HISTORY`: judges a stored history again, with this version's judge, without running anything.

import { setFlagsFromString } from 'node:v8'
import type { ExitCode } from '../exit.ts'

/** @param path a history, or a run's directory */
export async function judgeCommand(path: string, options: { readonly json?: boolean }): Promise<ExitCode> {
  // Nearly all that is read is kept, so a large young generation is of no use, nor is room for as much garbage again: that
  // would take more memory than a long history does.
  setFlagsFromString('--semi-space-growth-factor=1')
  setFlagsFromString('--heap-growing-percent=6')
  // the last compiler keeps some 15 MB for itself, and saves a tenth of the time
  setFlagsFromString('--no-turbofan')
  // only now, since room that loading has taken is not given back
  return (await import('../judge-again.ts')).judgeAgain(path, options)
}
