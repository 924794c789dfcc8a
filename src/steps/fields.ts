// Fields that many kinds of step have. What `describe` says of a field, here and in each kind, is what editors show and what is in
// docs/FIELDS.md; of a field that may be left out it ends in "Absent: " and what holds then.

import { z } from 'zod'

export const machineField = z.string().describe('The machine that it is about')

export const forMsField = z.int().positive().describe('How long it lasts before it is repaired')

/** `@web.service` in place of a text: the commands put that file there, and nobody else does. */
export const namesAFile = (text: unknown): boolean =>
  typeof text === 'string' && text.startsWith('@') && !text.includes('\n')
