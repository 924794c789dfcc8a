// A group comes to require signatures while releases are on their way to it (see late-changes-arbitrary.ts). Drawn one by one, that policy
// and a release without a signature would hardly ever meet on one channel.

import { nextVersion } from '../actions/versions.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import { delayed } from './releases-arbitrary.ts'
import type { Operation, Schedule, Step } from './schedule.ts'

/**
 * One or two more releases take the way of the first, and mostly one is not signed. The policy is set before any of these requests,
 * at the same time as one, or after all. In the end the newest may be withdrawn, so that channels go back.
 */
export function signaturesRequired({ tuning, steps }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance + 110)
  const requests = steps.filter((step) => step.do === 'publish' || step.do === 'promote')
  const way = requests.filter(({ version }) => version === requests[0]?.version)
  const [last, track] = [way.at(-1), pickingBy(below)(way)?.channel]
  const versions = requests.map(({ version }) => version)
  const next = nextVersion(versions)
  if (last === undefined || track === undefined || next === undefined) return []
  const onItsWay = (version: string, isSigned: boolean): readonly Operation[] =>
    way.map(({ do: does, channel }) =>
      does === 'publish' && !isSigned
        ? { do: does, version, channel, behaviour: 'unsigned' }
        : { do: does, version, channel },
    )
  const newest = below(2) === 0 ? undefined : nextVersion([...versions, next])
  const asked = [...onItsWay(next, below(4) === 0), ...(newest === undefined ? [] : onItsWay(newest, true))]
  const after = (calls: number) => delayed(last.when, Math.ceil((1 + calls) * tuning.callTimeoutMs))
  const story: readonly Step[] = [
    ...asked.map((operation, index) => ({ when: after(index + 0.5), ...operation })),
    { when: after(below(2 * asked.length + 1) / 2), do: 'set-policy', track, policy: { requireSignature: true } },
  ]
  return below(2) === 0 ? story : [...story, { when: after(asked.length + 1), do: 'withdraw', version: newest ?? next }]
}
