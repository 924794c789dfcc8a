// Whether a service is up at the end of a trial. One that was started again looks well at once, also where it ends every few
// seconds, so it has to stay for a while.

import type Dockerode from 'dockerode'

export type Inspected = Dockerode.ContainerInspectInfo['State']

/** Of one that its restart policy has started: from then on Docker takes a start for a success, too. */
const POLICY_STAYS_MS = 10_000
/** Of one that was started again after a fault. */
const MENDED_STAYS_MS = 5_000
/** One that the engine starts again and again has so long to stay, and one that is not healthy in the end to become so. */
export const GIVE_UP_MS = 60_000

/** Tells, from one look to the next, for how long the same start has lasted. */
export function ageing(clock: { now(): number } = performance): (state: Inspected) => number {
  let [since, startedAt] = [0, '']
  return (state) => {
    if (state.StartedAt !== startedAt) [since, startedAt] = [clock.now(), state.StartedAt]
    return clock.now() - since
  }
}

export interface Look {
  readonly state: Inspected
  /** By its restart policy, since it was last started by hand. */
  readonly restarts: number
  /** It is not the start with which the trial began. */
  readonly isAgain: boolean
  /** For how long this start has lasted. */
  readonly ageMs: number
  /** What its health check says; undefined: it has none. */
  readonly isWell: boolean | undefined
  /** It has a health check or a port, and so no work that is ever done. */
  readonly isServer: boolean
  /** The file itself says so, and not only its image: it is no job, whenever it ends. */
  readonly mustStay: boolean
  /** How long it may yet take to come up; below 0: for so long it is late. */
  readonly leftMs: number
}

export type End = { readonly kind: 'up' | 'not-yet' } | { readonly kind: 'down'; readonly how: string }

export function endOf({ state, restarts, isAgain, ageMs, isWell, isServer, mustStay, leftMs }: Look): End {
  const late = (how: string, isLate = leftMs < 0): End => (isLate ? { kind: 'down', how } : { kind: 'not-yet' })
  if (hasEnded(state) || state.Restarting) {
    if (state.ExitCode === 0 && !mustStay && !(isServer && isAgain)) return { kind: 'up' }
    return state.Restarting ? late(howItEnded(state)) : { kind: 'down', how: howItEnded(state) }
  }
  const staysMs = restarts > 0 ? POLICY_STAYS_MS : isAgain ? MENDED_STAYS_MS : 0
  // a start that came in time may prove itself
  if (ageMs < staysMs) return late(`ends again and again, ${restarts} times so far`, leftMs + ageMs < 0)
  return isWell === false ? late(unhealthy(state)) : { kind: 'up' }
}

export const hasEnded = ({ Status: status }: Inspected): boolean => status === 'exited' || status === 'dead'

export const howItEnded = (state: Inspected): string =>
  state.Restarting
    ? `ends again and again, last with ${state.ExitCode}`
    : `ended with ${state.ExitCode}${state.OOMKilled ? ', out of memory' : ''}`

export function unhealthy({ Health: health }: Inspected): string {
  const said = health?.Log?.at(-1)?.Output.trim()
  return `is not healthy${said ? `, its check says: ${said}` : ''}`
}
