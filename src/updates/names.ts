// Ids of groups and applications, as people write them: with and without braces, in any letter case.

import { remembered } from '../runtime/remembered.ts'

const UUID = /^\s*\{?\s*([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})\s*\}?\s*$/i

/** The UUID that the text is, in the one way to write it; undefined where it is a name. */
export const uuidIn = (text: string): string | undefined => UUID.exec(text)?.[1]?.toLowerCase()

/** An application has an id, or a name such as `com.example.app`. */
export const isSameApplication = (a: string, b: string): boolean => plain(a) === plain(b)

const plain = remembered((application) => uuidIn(application) ?? application.trim().toLowerCase())

/** The groups that CoreOS was delivered with, and Flatcar after it, by their ids: one of each for amd64 and for arm64. */
export const DELIVERED_GROUPS: ReadonlyMap<string, string> = new Map([
  ['5b810680-e36a-4879-b98a-4f989e80b899', 'alpha'],
  ['3fe10490-dd73-4b49-b72a-28ac19acfcdc', 'beta'],
  ['9a2deb70-37be-4026-853f-bfdd6b347bbe', 'stable'],
  ['72834a2b-ad86-4d6d-b498-e08a19ebe54e', 'edge'],
  ['e641708d-fb48-4260-8bdf-ba2074a1147a', 'alpha'],
  ['d112ec01-ba34-4a9e-9d4b-9814a685f266', 'beta'],
  ['11a585f6-9418-4df0-8863-78b2fd3240f8', 'stable'],
  ['b4b2fa22-c1ea-498c-a8ac-c1dc0b1d7c17', 'edge'],
])
