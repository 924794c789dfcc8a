import { describe, expect, test } from '@jest/globals'
import type { Event } from '../history/event.ts'
import { reference } from '../machine/reference.ts'
import { TOPOLOGIES } from '../machine/topologies.ts'
import { LEISURELY, QUICK_FLEET, QUICK_UPDATES } from '../machine/tuning.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { Orders } from './orders.ts'
import { runTrial } from './trial.ts'

const CLUSTER: Schedule = {
  ...{ seatrial: 'schedule', version: 1, name: 'by-hand', seed: 7, steps: [], tuning: LEISURELY },
  topology: TOPOLOGIES.tripledouble as Schedule['topology'],
}

const step = (operation: object): Step => ({ when: { at: 0 }, ...operation }) as Step

/** A trial in which `react` orders what it wants when it sees something. */
async function byHand(react: (event: Event, orders: Orders) => void, cluster = CLUSTER) {
  const orders = new Orders()
  const onEvent = (event: Event): void => react(event, orders)
  return runTrial(simWorld, cluster, reference, { orders, onEvent })
}

test('a trial by hand plays what is ordered when it is ordered, and ends when nothing more is', async () => {
  const { recording, judgement, schedule } = await byHand((event, orders) => {
    if (event.kind === 'phase' && event.phase === 'storm') orders.add(step({ do: 'ask-reboot', machine: 'm1' }))
    if (event.kind === 'reboot.started') orders.add(step({ do: 'hang', machine: 'm0', forMs: 500 }))
    if (event.kind === 'lock.released') orders.close()
  })
  const of = (kind: Event['kind']) => recording.events.filter((event) => event.kind === kind)
  expect(of('step.applied').map((event) => 'step' in event && event.step)).toEqual([1, 2])
  expect(of('reboot.started')).toHaveLength(1)
  expect(of('quiet')).toHaveLength(1)
  expect(judgement.verdict).toBe('holds')
  const storm = of('phase').find((event) => event.kind === 'phase' && event.phase === 'storm')?.at ?? NaN
  const began = of('reboot.started')[0]?.at ?? NaN
  expect(schedule.steps.map(({ do: operation, when }) => [operation, when])).toEqual([
    ['ask-reboot', { at: 0 }],
    ['hang', { at: began - storm }],
  ])
})

test('what was played by hand can be played again, and means the same', async () => {
  const { schedule } = await byHand((event, orders) => {
    if (event.kind === 'phase' && event.phase === 'storm') {
      orders.add(step({ do: 'hang', machine: 'm0', forMs: 500 }))
      orders.add(step({ do: 'ask-reboot', machine: 'm2' }))
      orders.add(step({ do: 'hang', machine: 'm0', forMs: 500 }))
    }
    if (event.kind === 'reboot.started') orders.close()
  })
  expect(schedule.steps).toHaveLength(3)
  const again = await runTrial(simWorld, schedule, reference)
  const rebooted = again.recording.events.flatMap((event) => (event.kind === 'reboot.started' ? [event.machine] : []))
  expect(rebooted).toEqual(['m2'])
  expect(again.judgement.verdict).toBe('holds')
})

test('a fault that the end of the trial cut short is as short when it is played again', async () => {
  const first = await byHand((event, orders) => {
    if (event.kind === 'phase' && event.phase === 'storm') {
      orders.add(step({ do: 'hang', machine: 'm0', forMs: 600_000 }))
      orders.add(step({ do: 'ask-reboot', machine: 'm2' }))
    }
    if (event.kind === 'reboot.asked') orders.close()
  })
  const again = await runTrial(simWorld, first.schedule, reference)
  const [before, after] = [first, again].map(({ recording }) =>
    recording.events.find(({ kind }) => kind === 'step.mended'),
  )
  expect((after?.at ?? NaN) - (before?.at ?? NaN)).toBeLessThanOrEqual(LEISURELY.callTimeoutMs + 1)
  expect(again.recording.events.some(({ kind }) => kind === 'reboot.asked')).toBe(true)
})

test('a forwarded request is made in place of its step, which it makes a part of the schedule', async () => {
  const { recording, schedule } = await byHand((event, orders) => {
    if (event.kind === 'phase' && event.phase === 'storm') {
      orders.add(step({ do: 'ask-reboot', machine: 'm1' }), (cameBack) =>
        cameBack({ outcome: 'fail', detail: 'nobody is in' }),
      )
    }
    if (event.kind !== 'operator.answered') return
    expect(orders.open).toBe(true)
    orders.close()
    expect(orders.open).toBe(false)
  })
  const kinds = recording.events.map(({ kind }) => kind)
  expect(kinds).not.toContain('reboot.asked')
  expect(recording.events).toContainEqual(
    expect.objectContaining({ kind: 'operator.answered', detail: 'nobody is in' }),
  )
  expect(schedule.steps).toEqual([step({ do: 'ask-reboot', machine: 'm1' })])
})

test('what was done one after the other is so when it is played again, however long an answer takes', async () => {
  const file = '[Service]\nExecStart=/usr/bin/app\n'
  const unit = { machine: 'm0', unit: 'a.service' }
  const steps = [step({ do: 'submit-unit', ...unit, file }), step({ do: 'start-unit', ...unit })]
  const answers = async (schedule: Schedule) =>
    (await runTrial(simWorld, schedule, reference)).recording.events.flatMap((event) =>
      event.kind === 'operator.answered' ? [event.outcome] : [],
    )
  expect(await answers({ ...CLUSTER, steps })).toContain('fail') // there is no such unit yet
  expect(await answers({ ...CLUSTER, inTurn: true, steps })).toEqual(['ok', 'ok'])
  expect(new Orders().asPlayed(CLUSTER, { events: [], endedAt: 0 })).toMatchObject({ inTurn: true })
})

test('what is ordered after the end is not played', async () => {
  const { schedule } = await byHand((event, orders) => {
    if (event.kind === 'phase' && event.phase === 'storm') orders.close()
    if (event.kind === 'phase' && event.phase === 'heal') orders.add(step({ do: 'ask-reboot', machine: 'm1' }))
  })
  expect(schedule.steps).toEqual([])
})

describe('a trial by hand comes to rest as the same steps do in a schedule', () => {
  /** One step, and Ctrl-C as soon as it is answered; then what that amounted to, played again. */
  async function byHandAndAgain(operation: object, cluster = CLUSTER) {
    const first = await byHand((event, orders) => {
      if (event.kind === 'phase' && event.phase === 'storm') orders.add(step(operation))
      if (event.kind === 'operator.answered') orders.close()
    }, cluster)
    return [first, await runTrial(simWorld, first.schedule, reference)]
  }

  test('not before a program has ended that is known to end', async () => {
    const file = '[Service]\nExecStart=/usr/bin/app --exit 1 --after-ms 30000\n'
    const runs = await byHandAndAgain({ do: 'start-unit', machine: 'm0', unit: 'a.service', file })
    const ends = runs.map(({ recording }) => recording.events.filter(({ kind }) => kind === 'unit.down').length)
    expect(ends).toEqual([1, 1])
    expect(runs[0]?.judgement.verdict).toBe(runs[1]?.judgement.verdict)
  })

  test('on a release that cannot be installed', async () => {
    const machines = CLUSTER.topology.machines.slice(0, 3).map((machine) => ({ ...machine, channel: 'alpha' }))
    const cluster = {
      ...CLUSTER,
      topology: { machines },
      tuning: { ...QUICK_UPDATES, fleet: QUICK_FLEET, settleMs: 600_000 },
    }
    const runs = await byHandAndAgain(
      { do: 'publish', version: '1.1.0', channel: 'alpha', behaviour: 'missing' },
      cluster,
    )
    expect(runs.map(({ recording }) => recording.events.some(({ kind }) => kind === 'quiet'))).toEqual([true, true])
  })
})
