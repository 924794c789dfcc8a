// A machine takes the configuration that it is given. A part of configured-as-asked: one that refuses a file does not reboot by itself,
// and every other promise excuses that.

import { machineOf } from '../../machine/topology.ts'
import { appliedOf } from '../history/applied.ts'
import { isCalm } from '../history/calm.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { clock } from '../history/clock.ts'
import { configurationsOf } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { requestFailed } from '../request-failed.ts'
import type { Violation } from '../verdict.ts'

/** The first sound one that was refused, or acknowledged and never read, while nothing disturbed the cluster. */
export function confNotTaken(view: View): Violation | undefined {
  for (const answer of eventsOf(view, 'operator.answered')) {
    const { step, outcome, at, id } = answer
    const [given, asked] = [view.expected.configures?.get(step), appliedOf(view).get(step)]
    if (!given?.isSound || !asked || outcome === 'unknown' || !isCalm(view, asked.at, at)) continue
    if (outcome === 'fail') return requestFailed(answer, 'failed', 'it was sound and nothing disturbed the cluster')
    const { machine } = given
    const read = eventsOf(view, 'machine.configured').find(
      (event) => event.machine === machine && event.at >= asked.at - CLOCK_SLACK_MS,
    )
    if (read && read.at <= at + CLOCK_SLACK_MS) continue
    return { says: `${machine} acknowledged a configuration at ${clock(at)} without having read it.`, at, events: [id] }
  }
  return undefined
}

/** A machine that cannot use what a file says about reboots still takes updates: they wait for the day on which that is mended. */
export function channelLost(view: View): Violation | undefined {
  for (const { step, outcome, at, id } of eventsOf(view, 'operator.answered')) {
    const [given, asked] = [view.expected.configures?.get(step), appliedOf(view).get(step)]
    if (!given?.conf || !asked || outcome !== 'fail' || !isCalm(view, asked.at, at)) continue
    const { machine, conf } = given
    const [read, ...others] = configurationsOf(view, machine).filter(
      (event) => asked.at - CLOCK_SLACK_MS <= event.at && event.at <= at + CLOCK_SLACK_MS,
    )
    const follows = conf.channel === undefined ? (machineOf(view.topology, machine)?.channel ?? null) : conf.channel
    if (read === undefined || others.length > 0 || read.channel === follows) continue
    const says = `${machine} refused a value of its configuration at ${clock(at)} and took the channel ${read.channel ?? '(none)'}, though it was to follow ${follows ?? 'none'}.`
    return { says, at, events: [read.id, id] }
  }
  return undefined
}
