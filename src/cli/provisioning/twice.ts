// What stands twice in a config. From version 3 of its format, Ignition takes no such config, whichever path or unit it is.
//
// Sources: Ignition, docs/migrating-configs.md, the specification 3.0 and internal/exec/stages/files; Flatcar's manual, "update.conf
// specification".

import { UsageError } from '../exit.ts'
import type { Config } from './config.ts'
import { lineOf, type Parsed } from './fields.ts'

/** On Flatcar /etc/coreos is a link to /etc/flatcar. */
export const realPath = (path: string): string => path.replace(/^\/etc\/coreos\//, '/etc/flatcar/')

/** @throws UsageError at the second */
export function refuseTwice({ variant, ignition, storage, systemd }: Config, parsed: Parsed): void {
  if (variant === undefined && !ignition.version?.startsWith('3.')) return
  const named = [
    ...(['directories', 'files', 'links'] as const).flatMap((list) =>
      storage[list].map(({ path = '' }, index) => ({
        name: variant === 'fcos' ? path : realPath(path),
        at: ['storage', list, index],
      })),
    ),
    ...systemd.units.flatMap(({ name: unit = '', dropins }, index) => [
      { name: unit, at: ['systemd', 'units', index] },
      ...dropins.map(({ name = '' }, inner) => ({
        name: name && `${unit}.d/${name}`,
        at: ['systemd', 'units', index, 'dropins', inner],
      })),
    ]),
  ]
  const seen = new Set<string>()
  for (const { name, at } of named) {
    if (seen.has(name)) {
      throw new UsageError(`line ${lineOf(parsed, at)}: ${name} stands twice, which Ignition refuses: join the two`)
    }
    if (name !== '') seen.add(name)
  }
}
