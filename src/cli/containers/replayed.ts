// Where a replay of services would not be the run that it is compared with.

import { namesOfCopies, type Project } from '../../containers/compose/project.ts'
import type { Variables } from '../../containers/compose/interpolate.ts'
import type { FromShell, Replayable } from '../../containers/trial/result.ts'
import { UsageError } from '../exit.ts'
import { PROFILES } from './shell.ts'

/** What holds without a service says nothing of a run with it. @throws UsageError */
export function refuseWithoutItsServices(file: string, { services = [], profiles }: Replayable, now: Project): void {
  const started = now.services.flatMap((each) => (each.copies === 0 ? [] : [each.name, ...namesOfCopies(each)]))
  const missing = services.filter((name) => !started.includes(name))
  if (missing.length === 0) return
  const had = `the run had the service${missing.length === 1 ? '' : 's'} ${missing.join(', ')}`
  const expected = `the services of the run${profiles === undefined ? `, and ${PROFILES} as it was` : ''}`
  throw new UsageError(
    `${file}: ${had}, which would not be started now; expected ${expected} (run --compose takes them as they are)`,
  )
}

/** A line for each way in which this shell may give the compose files something else than that of the run did. */
export function otherShell({ profiles, variables }: Replayable, now: FromShell, own: Variables): readonly string[] {
  const isPassedOver = profiles !== undefined && Boolean(own[PROFILES]) && own[PROFILES] !== profiles.join(',')
  const lines = isPassedOver
    ? [`${PROFILES} is passed over: a replay has the profiles of its run (${profiles.join(', ') || 'none'})`]
    : []
  if (variables === undefined) return lines
  const isSet = (name: string): boolean => own[name] !== undefined
  const kinds = [
    ['are set in the shell of the run, and not in this one', variables.filter((name) => !isSet(name))],
    [
      'are set in this shell, and not taken from that of the run',
      now.variables.filter((name) => !variables.includes(name)),
    ],
    ['may have had other values, which are not kept', variables.filter(isSet)],
  ] as const
  const named = kinds.filter(([, names]) => names.length > 0)
  return [...lines, ...named.map(([how, names]) => `variables of the compose file that ${how}: ${names.join(', ')}`)]
}
