// Mistakes that somebody has written down: those that take thought, such as two writes in different functions swapped. Best by
// somebody who has not read the promises.

import { resolve } from 'node:path'
import { z } from 'zod'
import type { Mutant } from './mutate.ts'

const WRITTEN = z.array(z.looseObject({ name: z.string(), file: z.string(), old: z.string().min(1), new: z.string() }))

/**
 * @param root what the files are named from
 * @throws Error that names the mistake which does not fit the code
 */
export function mutantsByHand(json: string, root: string, read: (file: string) => string): readonly Mutant[] {
  const parsed = WRITTEN.safeParse(JSON.parse(json))
  if (!parsed.success) throw new Error(z.prettifyError(parsed.error))
  return parsed.data.map((written) => {
    const file = resolve(root, written.file)
    const [before = '', ...rest] = read(file).split(written.old)
    if (rest.length !== 1) {
      throw new Error(`${written.name}: its "old" stands ${rest.length} times in ${written.file}, expected once`)
    }
    const [line, start] = [before.split('\n').length, before.length]
    return { file, line, mistake: written.name, start, end: start + written.old.length, text: written.new }
  })
}
