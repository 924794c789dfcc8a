// Unit files as people write them, on one machine that loses its power: some come back, and some worked only as long as that
// had not happened.

import { describe, expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import type { Event, EventOf } from '../src/history/event.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, QUICK_FLEET } from '../src/machine/tuning.ts'
import type { AppSpec } from '../src/machine/app-spec.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { fleetTopology } from './fleet-bench.ts'

const CUT_AT_MS = 8_000

const service = (...lines: readonly string[]): string => ['[Service]', ...lines, ''].join('\n')

/** What the world saw of the unit before the power cut and after it. */
function seen(
  file: string,
  apps: Readonly<Record<string, AppSpec>> = {},
  ...before: Step[]
): readonly (readonly Event[])[] {
  const schedule: Schedule = {
    seatrial: 'schedule',
    version: 1,
    seed: 1,
    topology: fleetTopology(1),
    tuning: { ...QUICK, fleet: QUICK_FLEET },
    apps,
    steps: [
      { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'shop@1.service', file },
      ...before,
      { when: { at: CUT_AT_MS }, do: 'power-cut', machine: 'm0', forMs: 500 },
    ],
  }
  const { events } = runTrialNow(simWorld, schedule, reference).recording
  const cut = events.findIndex((event) => event.kind === 'machine.off')
  return [events.slice(0, cut), events.slice(cut)]
}

const isUnits = (event: Event): event is EventOf<'unit.up' | 'unit.down' | 'unit.answers'> =>
  event.kind === 'unit.up' || event.kind === 'unit.down' || event.kind === 'unit.answers'

/** What was last seen of the unit's main process in each half, without its details. */
const last = (file: string, apps?: Readonly<Record<string, AppSpec>>): readonly string[] =>
  seen(file, apps).map((events) => events.filter(isUnits).at(-1)?.kind ?? 'nothing')

const RUN = '/usr/bin/docker run --name shop-%i -p 80:8080 example/shop'
const LOOP = 'while true; do etcdctl set /shop/%i up --ttl 60; sleep 45; done'

describe('what runs again after a power cut', () => {
  test.each<readonly [string, ...string[]]>([
    ['a container whose old one is removed first', 'ExecStartPre=-/usr/bin/docker rm -f shop-%i', `ExecStart=${RUN}`],
    ['one that its engine removes', `ExecStart=${RUN.replace('run', 'run --rm')}`],
    ['one that a script starts', 'ExecStart=/bin/sh -c "docker rm -f shop; exec docker run --name shop -p 80:80 shop"'],
    [
      'one that is made once, and started again',
      'ExecStartPre=/bin/sh -c "docker inspect shop || docker create --name shop -p 80:80 shop"',
      'ExecStart=/usr/bin/docker start -a shop',
    ],
  ])('%s', (_title, ...lines) => {
    expect(last(service(...lines))).toEqual(['unit.answers', 'unit.answers'])
  })

  test.each<readonly [string, ...string[]]>([
    ['a program that nobody knows', 'ExecStartPre=/usr/bin/mkdir -p /srv/shop', 'ExecStart=/opt/shop/serve --all'],
    [
      'a sidekick that announces its service',
      `ExecStart=/bin/sh -c "${LOOP}"`,
      'ExecStop=/usr/bin/etcdctl rm /shop/%i',
    ],
  ])('%s, which has nothing to answer with', (_title, ...lines) => {
    expect(last(service(...lines))).toEqual(['unit.up', 'unit.up'])
  })
})

test('the same seed gives the same history', () => {
  const file = service(
    `ExecStart=/bin/sh -c "while ! docker inspect shop; do ${RUN.replace('run', 'run -d')}; sleep 1; done; ${RUN}"`,
  )
  expect(seen(file)).toEqual(seen(file))
})

test('a unit that works until the power goes once is found: the name of its container is taken', () => {
  const file = service(`ExecStart=${RUN}`, 'ExecStop=/usr/bin/docker rm -f shop-%i')
  const [, after = []] = seen(file)
  expect(last(file)).toEqual(['unit.answers', 'unit.down'])
  expect(after.filter(isUnits).at(-1)).toMatchObject({ how: 'exited with 125' })
})

test('an end by ExecStop= was asked for, and one that ExecStop= comes after was not', () => {
  const ends = (start: string, ...steps: Step[]) => {
    const [before = []] = seen(service(`ExecStart=${start}`, 'ExecStop=/usr/bin/docker stop shop-%i'), {}, ...steps)
    return before.filter((event) => event.kind === 'unit.down').map(({ asked }) => asked)
  }
  expect(ends(RUN, { when: { at: 5_000 }, do: 'stop-unit', machine: 'm0', unit: 'shop@1.service' })).toEqual([true])
  expect(ends('/bin/sleep 1')).toEqual([undefined])
})

describe('what a schedule knows of an app', () => {
  const answers = (apps: Readonly<Record<string, AppSpec>>, file = service(`ExecStart=${RUN}`)) => {
    const [before = []] = seen(file, apps)
    const up = before.find((event) => event.kind === 'unit.up')
    const found = before.find((event) => event.kind === 'unit.answers')
    return found && up && { by: found.by, afterMs: found.at - up.at }
  }

  test.each(['example/shop', 'example/shop:latest', 'shop@1.service', 'shop@.service'])('counts by %s', (name) => {
    expect(answers({ [name]: { answersAfterMs: 3_000 } })?.afterMs).toBeGreaterThanOrEqual(3_000)
    expect(answers({ [`other-${name}`]: { answersAfterMs: 3_000 } })?.afterMs).toBeLessThan(3_000)
  })

  test('says where it listens: what is published elsewhere is never answered', () => {
    expect(answers({ 'example/shop': { port: 8080 } })?.by).toBe('port 80')
    expect(answers({ 'example/shop': { port: 3000 } })).toBe(undefined)
  })

  test('says how to ask it, or on which port it is, where nothing is published', () => {
    const serve = service('ExecStart=/opt/serve')
    expect(answers({}, serve)).toBe(undefined)
    expect(answers({ '/opt/serve': { port: 81 } }, serve)?.by).toBe('port 81')
    expect(answers({ '/opt/serve': { check: '/opt/ping' } }, serve)?.by).toBe('its check')
  })

  test('an app that is known is not said to be taken for one', () => {
    const assumed = (apps: Readonly<Record<string, AppSpec>>) =>
      seen(service(`ExecStart=${RUN}`), apps)
        .flat()
        .flatMap((event) => (event.kind === 'unit.assumed' ? [event.program] : []))
    expect(assumed({})).toEqual(['example/shop'])
    expect(assumed({ 'example/shop': {} })).toEqual([])
  })

  test('an image that no registry has is not run', () => {
    const [before = []] = seen(service(`ExecStart=${RUN}`), { 'example/shop': { missing: true } })
    expect(before.filter(isUnits).at(-1)).toMatchObject({ how: 'exited with 125' })
  })
})
