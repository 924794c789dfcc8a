// What has become of containers that ran already. One that its restart policy starts again and again runs at most instants, so
// it has to stay for as long as a service of a trial does.

import type Dockerode from 'dockerode'
import type { Target } from '../../../containers/contract.ts'
import type { Clock } from '../../../containers/workload/workload.ts'
import { look } from './hands-target.ts'
import { ageing, endOf, GIVE_UP_MS, hasEnded } from './service-end.ts'

const EVERY_MS = 250

/** Whatever ran was meant to go on. The time that it has after a fault is over, and its health is for the check to judge. */
const STAYS = { mustStay: true, isServer: true, isAgain: false, isWell: undefined }

export interface Patience {
  readonly clock: Clock
  /** From then on one that has not stayed yet is named as it is. */
  readonly until: AbortSignal
  /** Told once of each that is waited for. */
  readonly onWait: (service: string) => void
}

/** Says of each that does not run, or does not stay, what has become of it. */
export async function whyAway(
  docker: Dockerode,
  targets: readonly Target[],
  patience: Patience,
): Promise<readonly string[]> {
  const said = targets.map(async (target) => {
    const how = await howAway(docker, target, patience)
    return how === undefined ? [] : `${target.service} ${how}`
  })
  return (await Promise.all(said)).flat()
}

async function howAway(docker: Dockerode, target: Target, patience: Patience): Promise<string | undefined> {
  const { clock, until, onWait } = patience
  const [age, giveUpAt] = [ageing(clock), clock.now() + GIVE_UP_MS]
  for (let isFirst = true; ; isFirst = false) {
    const found = await look(docker, target)
    if (!found) return 'is gone'
    const { State: state, RestartCount: restarts } = found
    if (hasEnded(state)) return `does not run: it has ended with exit status ${state.ExitCode}`
    // the engine's clock may be ahead of this one
    const ageMs = Math.max(age(state), Date.now() - Date.parse(state.StartedAt))
    const end = endOf({ ...STAYS, state, restarts, ageMs, leftMs: giveUpAt - clock.now() })
    if (end.kind === 'up') return undefined
    if (end.kind === 'down') return end.how
    if (until.aborted) return `has ended and was started again, ${restarts} time${restarts === 1 ? '' : 's'} so far`
    if (isFirst) onWait(target.service)
    await clock.sleep(EVERY_MS, until)
  }
}
