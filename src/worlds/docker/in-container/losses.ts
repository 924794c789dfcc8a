// What is being lost of a machine's calls, as the harness has written it on the machine's disk.

import { randomInt, randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { MachineFact } from '../../../history/event.ts'
import type { Losses, LostAnswers } from '../../../machine/lost-answers.ts'
import { textOf } from './disk-files.ts'

/** The file that the harness writes; empty or not there: nothing is lost. */
export const LOSSES_FILE = 'losses'

/** How many calls a fault has taken. A file of its own: only the machine writes it. */
const COUNT_FILE = 'losses-counted'

interface Written {
  /** Of this fault. */
  readonly id: string
  readonly how: LostAnswers
}

/** The text of the file for a new fault. */
export const lossesText = (how: LostAnswers | undefined): string =>
  how === undefined ? '' : JSON.stringify({ id: randomUUID(), how } satisfies Written)

export function lossesOn(disk: string, record: (fact: MachineFact) => void): Losses {
  const written = (): Written | undefined => {
    const text = textOf(join(disk, LOSSES_FILE)) ?? ''
    return text === '' ? undefined : (JSON.parse(text) as Written) // only the harness writes it
  }
  const lost = (id: string): number => {
    const [of, count] = (textOf(join(disk, COUNT_FILE)) ?? '').split(' ')
    return of === id ? Number(count) : 0
  }
  return {
    inForce() {
      const now = written()
      return now && { how: now.how, lost: lost(now.id) }
    },
    count() {
      const now = written()
      if (now) writeFileSync(join(disk, COUNT_FILE), `${now.id} ${lost(now.id) + 1}`)
    },
    random: randomInt,
    record,
    later: (ms, then) => void setTimeout(then, ms),
  }
}
