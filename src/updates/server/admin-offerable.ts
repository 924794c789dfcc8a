// What operators write ends up in Omaha answers, which are XML and have at most a megabyte. What would not go into one is refused
// here, and not by `packageProblem`: that also reads stored catalogues, which may hold it.

import { isCharacterData, MOST_REMARK_CHARACTERS } from '../omaha/bounds.ts'
import type { Package } from '../rollout/package.ts'
import { BodyInvalid } from './body.ts'

const MOST_URLS = 50
const MOST_SIGNATURE_CHARACTERS = 100_000

/** Its other fields are bounded, and free of such characters, in any package. @throws BodyInvalid */
export function checkRelease({ urls = [], signature = '' }: Package): void {
  if (urls.length > MOST_URLS) throw new BodyInvalid(`The field 'urls' may have at most ${MOST_URLS} URLs.`)
  checkLength('signature', signature, MOST_SIGNATURE_CHARACTERS)
}

/** @throws BodyInvalid */
export function checkReason(reason: string): void {
  checkLength('reason', reason, MOST_REMARK_CHARACTERS)
  for (const char of reason) {
    if (isCharacterData(char)) continue
    const code = char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')
    throw new BodyInvalid(`The field 'reason' has the character U+${code}, which XML cannot carry to machines.`)
  }
}

function checkLength(field: string, text: string, most: number): void {
  if (text.length > most) throw new BodyInvalid(`The field '${field}' may have at most ${most} characters.`)
}
