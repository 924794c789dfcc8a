// A daemon that is masked never runs, whatever its files say. That comes to the same as one setting, in the last of them.

import type { ConfFile } from '../../updates/engine/update-conf-text.ts'

const SAME = new Map([
  ['locksmithd.service', 'REBOOT_STRATEGY=off\n'],
  ['update-engine.service', 'SERVER=disabled\n'],
  ['zincati.service', 'updates.enabled = false\n'],
])

/** None: it is another unit. */
export function maskOf(unit: string): readonly ConfFile[] {
  const text = SAME.get(unit)
  return text === undefined ? [] : [{ name: `the mask of ${unit} (as a setting)`, text }]
}

/** The same of a symbolic link, by which systemd keeps a mask. */
export function maskBy(path: string, target: string): readonly ConfFile[] {
  const unit = /^\/etc\/systemd\/system\/([^/]+)$/.exec(path)?.[1]
  return unit !== undefined && target === '/dev/null' ? maskOf(unit) : []
}
