// One call takes long and is answered all the same. Its caller waits, and what it knew when it asked grows old meanwhile: other programs of
// its machine go on, and so do operators. A slow link cannot show that, since it keeps the order of a machine's calls.

import { reboots } from '../actions/ask-reboot.ts'
import type { Calls } from '../machine/control.ts'
import { machineOf, type Topology } from '../machine/topology.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import { isFault } from './kinds.ts'
import type { Schedule, Step, When } from './schedule.ts'
import { RESTART_MS, waysIn } from './ways.ts'

/**
 * Some calls of one program are held up, on their way there or back: from an order on, from a step of its way, or early. While one of them
 * is, the program is started anew, or its machine stands still until the answer is out of date, or an operator asks for something once
 * more; where it is about the lock, for a reboot.
 * @param chance where the choices come from: the same number gives the same steps
 */
export function meanwhile({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance + 92)
  const pick = pickingBy(below)
  const ways = waysIn(topology)
  // every cluster has the lock of the store: what it has beside that comes more often
  const way = pick([...ways, ...ways.filter(({ daemon }) => daemon !== 'lock daemon'), ...ways.slice(-1)])
  const among = way?.machines.filter((id) => way.daemon !== 'lock daemon' || reboots(topology).includes(id))
  const [machine, calls] = [pick(among ?? []), pick(way?.calls.filter(mayBeHeld) ?? [])]
  if (way === undefined || machine === undefined || calls === undefined) return []
  const { callTimeoutMs, reconcileMs } = tuning
  const heldMs = Math.ceil(callTimeoutMs / 4) + below(Math.floor(callTimeoutMs / 4))
  const orders = steps.filter((step) => !isFault(step) && step.do !== 'add-machine' && step.do !== 'remove-machine')
  const onItsWay = way.steps.map((on): When => ({ on, machine, plusMs: 0 }))
  // an update engine may do nothing for minutes
  const isIdle = way.daemon === 'update engine' && (tuning.updates?.periodicMs ?? 0) > 4 * callTimeoutMs
  const instants = isIdle ? onItsWay : pick([orders.map(({ when }) => when), onItsWay, []])
  const from = pick(instants ?? []) ?? { at: below(4 * callTimeoutMs) }
  const isOfFleetLock = way.daemon === 'lock daemon' && calls === 'requests'
  const held: Step = {
    ...{ when: from, do: 'lose-answer', machine, calls, applied: below(2) === 0, heldMs },
    ...(below(2) === 0 && !isOfFleetLock && { oneIn: 2 }),
    forMs: way.daemon === 'lock daemon' ? reconcileMs + 2 * callTimeoutMs : 4 * callTimeoutMs,
  }
  // a client of FleetLock makes one request or two in that time
  const nth = 1 + below(isOfFleetLock ? 1 : 3)
  const then = (plusMs: number): When => ({ on: 'answer.lost', machine, ...(nth > 1 && { nth }), plusMs })
  const soon = below(Math.ceil(heldMs / 2))
  const restart: Step = {
    when: then(soon),
    do: 'crash-daemon',
    machine,
    daemon: way.daemon,
    forMs: 1 + below(RESTART_MS),
  }
  // fleet lives on its watches, and hardly reads but as it starts
  const begun = way.daemon === 'fleet' && calls === 'reads' ? [held, { ...restart, when: from }] : [held]
  if (below(4) === 0) {
    const outOfDateMs = Math.max(callTimeoutMs, 2_000 * (tuning.fleet?.ttlSeconds ?? 0)) // with units: until it is given up
    return [...begun, { when: then(soon), do: 'hang', machine, forMs: outOfDateMs + below(outOfDateMs) }]
  }
  if (way.daemon !== 'lock daemon') {
    const again = pick(orders)
    return [...begun, again && below(4) > 0 ? { ...again, when: then(soon) } : restart]
  }
  const byHand = (when: When): Step => ({ when, do: 'operator-reboot', machine })
  const asked = pick([
    [byHand(from)],
    [byHand(then(soon))],
    [restart, { when: then(soon), do: 'ask-reboot', machine } as const],
  ])
  const other = pick(othersOfGroup(topology, machine))
  return [held, ...(asked ?? []), ...(other ? [{ when: then(heldMs), do: 'ask-reboot', machine: other } as const] : [])]
}

const mayBeHeld = (calls: Calls): boolean => calls !== 'disk'

const othersOfGroup = (topology: Topology, machine: string): readonly string[] =>
  reboots(topology).filter(
    (id) => id !== machine && machineOf(topology, id)?.group === machineOf(topology, machine)?.group,
  )
