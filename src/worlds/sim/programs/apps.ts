// What an app of somebody's own does in the simulation, by what the trial knows of it.

import type { AppSpec } from '../../../machine/app-spec.ts'
import type { App } from './app-run.ts'
import type { Order } from './running.ts'

/** What an app does of which this is known; nothing perhaps. */
export function appOf(spec: AppSpec, { healthMs, startsBy, stopSignal }: Order): App {
  const { answersAfterMs = 0, check, ends, port, stopMs = 0 } = spec
  const asked =
    startsBy !== undefined
      ? { check: startsBy, afterMs: answersAfterMs }
      : check !== undefined
        ? { check: 'its check', afterMs: answersAfterMs }
        : healthMs !== undefined
          ? { check: 'its health check', afterMs: Math.ceil((answersAfterMs + 1) / healthMs) * healthMs }
          : undefined
  return {
    ...(ends && { ends }),
    serves: { port, startMs: answersAfterMs },
    ...(asked && { passes: asked }),
    onTerm: { kind: 'exits', afterMs: stopMs },
    isServer: true,
    stopSignal,
  }
}
