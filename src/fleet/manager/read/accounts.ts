// The users and groups that a service needs its machine to have. Without one, systemd fails each of its commands (217/USER, 216/GROUP).
//
// Source: systemd.exec(5), "User/Group Identity".

import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'

/** Every machine has root, and a number needs no account. */
const ALWAYS_THERE = /^(?:root|\d*)$/

/** As settings: `User=shop`. */
export function accountsOf(settings: Settings, expand: Expand): readonly string[] {
  const last = (name: string): readonly string[] => settings.list('Service', name).slice(-1)
  const own = { User: last('User'), Group: last('Group') }
  const named = {
    ...(settings.flag('Service', 'DynamicUser') !== true && own), // else systemd makes them
    SupplementaryGroups: settings.list('Service', 'SupplementaryGroups'),
  }
  return Object.entries(named).flatMap(([name, values]) =>
    values
      .flatMap((value) => (expand(value) ?? '').split(/\s+/))
      .filter((account) => !ALWAYS_THERE.test(account))
      .map((account) => `${name}=${account}`),
  )
}
