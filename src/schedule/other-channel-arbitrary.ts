// A machine follows another channel for a while, as people have one do to try a release. The update server then has two records of it,
// and the one that was left may have a grant that nobody ends.

import { reboots } from '../actions/ask-reboot.ts'
import { NO_SERVER } from '../actions/configure.ts'
import { nextVersion } from '../actions/versions.ts'
import { turnMs } from '../machine/tuning.ts'
import { CHANNEL_ORDER } from '../updates/rollout/catalogue.ts'
import { numbersFrom } from './chance.ts'
import type { Schedule, Step, TriggerEvent } from './schedule.ts'

const MOMENTS: readonly TriggerEvent[] = ['rollout.granted', 'update.installed', 'boot.good']

/**
 * It leaves in the middle of an update or after one, mostly for alpha, where a newer release comes. Or it follows no channel, and
 * a reboot shows what has become of the release that it had. Every second time it comes back.
 * @param chance where the choices come from: the same number gives the same steps
 */
export function movedAndBack({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance)
  const updaters = topology.machines.filter(({ channel, spare }) => channel !== undefined && !spare)
  const { id: machine, channel: own } = updaters[below(updaters.length)] ?? {}
  const on = MOMENTS[below(MOMENTS.length)]
  const channel = own === 'alpha' ? CHANNEL_ORDER[1 + below(2)] : 'alpha'
  if (machine === undefined || own === undefined || on === undefined || channel === undefined) return []
  const after = (plusMs: number) => ({ on, machine, plusMs })
  const version = nextVersion(steps.flatMap((step) => (step.do === 'publish' ? [step.version] : [])))
  const leavesMs = below(20)
  const moved: readonly Step[] = [
    { when: after(leavesMs), do: 'configure', machine, channel },
    ...(version === undefined ? [] : [{ when: after(0), do: 'publish', version, channel: 'alpha' } satisfies Step]),
  ]
  const switchedOff: readonly Step[] = [
    { when: after(leavesMs), do: 'configure', machine, text: NO_SERVER },
    { when: { on: 'boot.good', machine, plusMs: 2 * leavesMs }, do: 'ask-reboot', machine },
  ]
  return [
    ...(below(3) === 0 && reboots(topology).includes(machine) ? switchedOff : moved),
    ...(below(2) === 0
      ? []
      : [{ when: after(leavesMs + below(turnMs(tuning))), do: 'configure', machine, channel: own } satisfies Step]),
  ]
}
