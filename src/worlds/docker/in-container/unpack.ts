// Unpacks a release into a slot: a gzipped tar archive, with a release.json that names its version. An archive is refused if it has
// paths outside of the slot, or anything but files and folders.

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { extractSync } from 'tar'
import type { SlotName } from '../../../history/event.ts'
import { fail, ok, type Outcome } from '../../../runtime/operation.ts'
import type { SlotContent } from '../../../updates/engine/ports.ts'
import { oneLine } from '../engine/errors.ts'
import { isFull, textOf } from './disk-files.ts'
import { clearSlot, markComplete, slotFolder } from './slots.ts'

/** The file in an archive that says what it is. */
export const RELEASE_FILE = 'release.json'

/**
 * Writes the archive into the slot, in place of what was there; when it fails the slot is empty.
 * @param payload base64 of the archive's SHA-256
 * @param isWanted false: the update engine has crashed meanwhile, and the slot stays incomplete
 */
export function unpack(
  root: string,
  slot: SlotName,
  archive: string,
  payload: string,
  isWanted: () => boolean,
): Outcome<SlotContent> {
  clearSlot(root, slot)
  try {
    const folder = slotFolder(root, slot)
    mkdirSync(folder, { recursive: true })
    extractInto(folder, archive)
    const content = { version: versionIn(folder), payload }
    if (!isWanted()) return fail('nobody waits for it any more')
    markComplete(root, slot, content)
    return ok(content)
  } catch (error) {
    clearSlot(root, slot)
    return fail(isFull(error) ? 'the disk is full' : `it is no archive of a release: ${oneLine(error)}`)
  }
}

/** At once: for each file a thread of its own would have to be waited for several times, for many seconds on a busy host. */
function extractInto(folder: string, archive: string): void {
  let foreign: string | undefined
  extractSync({
    file: archive,
    cwd: folder,
    strict: true, // an absolute path, one that leads out, bytes that are no tar: each is an error then
    noMtime: true,
    filter: (path, entry) => {
      const fits = entry.type === 'File' || entry.type === 'Directory'
      if (!fits) foreign ??= path
      return fits
    },
  })
  if (foreign !== undefined) throw new Error(`${foreign} is neither a file nor a folder`)
}

function versionIn(folder: string): string {
  const { version } = JSON.parse(textOf(join(folder, RELEASE_FILE)) ?? '{}') as { readonly version?: unknown }
  if (typeof version !== 'string') throw new Error(`its ${RELEASE_FILE} names no version`)
  return version
}
