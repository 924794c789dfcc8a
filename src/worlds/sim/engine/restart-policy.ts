// `--restart`: when an engine starts a container again by itself.
//
// Source: docker-run(1); moby's daemon/daemon.go for what an engine does when it starts.

import { FlagsInvalid } from '../../docker-flags.ts'

export interface RestartPolicy {
  readonly kind: 'no' | 'always' | 'unless-stopped' | 'on-failure'
  /** Infinity: without end. */
  readonly times: number
}

/** How a container has ended. */
interface End {
  readonly exitCode: number
  readonly stoppedByHand: boolean
  /** How often in a row its policy had started it again. */
  readonly restarts: number
}

/** From one start of a container by its policy to the next: twice as long each time. */
const RESTART_MS = 100
const RESTART_MOST_MS = 60_000

/** @throws FlagsInvalid */
export function restartPolicy(text: string): RestartPolicy {
  const [, kind = '', times] = /^(on-failure):(\d*)$/.exec(text) ?? /^(.*?)(?::0?)?$/s.exec(text) ?? []
  switch (kind) {
    case '':
    case 'no':
      return { kind: 'no', times: 0 }
    case 'always':
    case 'unless-stopped':
    case 'on-failure':
      return { kind, times: times === undefined || Number(times) === 0 ? Infinity : Number(times) }
    default:
      throw new FlagsInvalid(`invalid restart policy: unknown policy '${kind}'`)
  }
}

export const startsWithEngine = ({ kind }: RestartPolicy, { exitCode, stoppedByHand }: End): boolean =>
  kind === 'always' || (kind === 'unless-stopped' && !stoppedByHand) || (kind === 'on-failure' && exitCode !== 0)

/** In milliseconds. Undefined: it stays down. */
export function waitBeforeRestart(
  { kind, times }: RestartPolicy,
  { exitCode, restarts, stoppedByHand }: End,
): number | undefined {
  if (stoppedByHand || restarts >= times || (kind === 'on-failure' && exitCode === 0)) return undefined
  return Math.min(RESTART_MS * 2 ** restarts, RESTART_MOST_MS)
}
