import { expect, test } from '@jest/globals'
import { faultScheduleOf } from './codec.ts'
import { runTrial } from './conductor.ts'
import { beginOf } from './events.ts'
import type { StartSubject, Subject } from './ports.ts'
import { shop } from './shop-fixture.ts'

/** Containers take three seconds to start, and four more to be healthy. */
function playSlowly(...instants: readonly string[]) {
  const { clock, start: open } = shop()
  const start: StartSubject = async (signal) => {
    const subject = await open(signal)
    const begin: Subject['hands']['begin'] = async () => ({
      witness: '',
      mend: () => clock.sleep(3_000, signal).then(() => ''),
    })
    return { ...subject, hands: { ...subject.hands, begin }, recovered: () => clock.sleep(4_000, signal) }
  }
  const steps = instants.map((at) => ({ at, do: 'kill', service: 'a', for: '1s' }))
  const schedule = faultScheduleOf({ seatrial: 'container-schedule', version: 1, lasts: '5s', steps })
  return clock.through(runTrial(schedule, { start, clock, signal: new AbortController().signal }))
}

test('the last command waits until the services are ready again', async () => {
  const { events } = await playSlowly('1s')
  const last = events.find((event) => event.kind === 'command.started' && event.command === 'finally_count')
  expect(last?.at).toBeGreaterThanOrEqual(beginOf('calm', events) + 4_000)
})

test('a fault that is over late leaves the time that was written after it, to its service and to the drivers', async () => {
  const { events } = await playSlowly('1s', '3s')
  const instants = [
    ...events.filter(({ kind }) => kind.startsWith('fault')).map(({ at }) => at),
    beginOf('calm', events),
  ]
  expect(instants.map((at) => at - beginOf('storm', events))).toEqual([1_000, 5_000, 6_000, 10_000, 11_000])
})
