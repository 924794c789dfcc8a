// What is promised of how units stay in step with those that they name: through automatic restarts, and without any order.

import { expect } from '@jest/globals'
import {
  APP_PORT,
  BRIEFLY,
  CLEARLY_MS,
  ENDLESSLY,
  PATIENT,
  promise,
  service,
  SLEEPS,
  unit,
  type UnitMachine,
} from './bench.ts'

const RUNS = 'active/running'
const DEAD = 'inactive/dead'
const FAILED = 'failed/failed'

const SERVES = `ExecStart=/usr/bin/app --port ${APP_PORT}`

/** Units that start another one whenever it is at rest. */
const STARTERS: Readonly<Record<string, (other: string) => string>> = {
  'upholding.service': (other) => unit([`Upholds=${other}`], SLEEPS),
  'eager.timer': (other) => `[Timer]\nUnit=${other}\nOnActiveSec=0.1\nOnUnitInactiveSec=0.5\nAccuracySec=1ms\n`,
}

/** A service that fails after a second, and is restarted until it has been started so often. */
const failing = (starts: number, ...about: readonly string[]): string =>
  unit(
    [...about, 'StartLimitIntervalSec=600', `StartLimitBurst=${starts}`],
    ...['ExecStart=/bin/sh -c "sleep 1; exit 1"', 'Restart=on-failure'],
  )

export function inStepPromises(machine: () => UnitMachine): void {
  restartPromises(machine)
  standingPromises(machine)
  systemctlPromises(machine)
}

function restartPromises(machine: () => UnitMachine): void {
  promise('who requires a unit is stopped for its restart, and stays down if that fails', machine, async (on) => {
    const [db, web] = [on.name('db.service'), on.name('web.service')]
    await on.put({ [db]: failing(1), [web]: unit([`Requires=${db}`, `After=${db}`], SLEEPS) })
    await on.start(web)
    await on.reaches(db, FAILED)
    await on.reaches(web, DEAD)
  })

  promise('an automatic restart starts again what the unit wants', machine, async (on) => {
    const [web, job] = [on.name('web.service'), on.name('job.service')]
    const once = unit(['StartLimitIntervalSec=600', 'StartLimitBurst=1'], 'Type=oneshot', 'ExecStart=/bin/true')
    await on.put({ [web]: failing(2, `Wants=${job}`, `After=${job}`), [job]: once })
    await on.start(web)
    await on.reaches(job, FAILED)
  })

  promise('a stop is not handed on by a unit that is at rest, nor a start by one that runs', machine, async (on) => {
    const [a, b, c] = [on.name('a.service'), on.name('b.service'), on.name('c.service')]
    const [x, y, z] = [on.name('x.service'), on.name('y.service'), on.name('z.service')]
    await on.put({
      ...{ [a]: service(SLEEPS), [b]: unit([`PartOf=${a}`], SLEEPS), [c]: unit([`PartOf=${b}`], SLEEPS) },
      ...{ [x]: unit([`Wants=${y}`], SLEEPS), [y]: unit([`Wants=${z}`], SLEEPS), [z]: service(SLEEPS) },
    })
    for (const name of [a, c, y]) await on.start(name)
    for (const name of [a, c, y, z]) await on.reaches(name, RUNS)
    for (const name of [a, z]) await on.takes('stop', name, DEAD)
    await on.takes('start', x, RUNS)
    await on.pass(CLEARLY_MS)
    expect([on.shown(c), on.shown(z)]).toEqual([RUNS, DEAD])
  })

  promise('a requisite that is starting is waited for', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({
      [a]: service('ExecStartPre=/bin/sleep 2', SLEEPS),
      [b]: unit([`Requisite=${a}`, `After=${a}`], SLEEPS),
    })
    for (const name of [a, b]) await on.start(name)
    await on.reaches(b, RUNS)
  })

  promise('a unit that is unloaded while its start waits for another one is not started', machine, async (on) => {
    const [all, slow, web] = [on.name('all.service'), on.name('slow.service'), on.name('web.service')]
    await on.put({
      [all]: unit([`Wants=${slow} ${web}`], SLEEPS),
      [slow]: service('Type=oneshot', PATIENT, `ExecStart=${ENDLESSLY}`),
      [web]: unit([`After=${slow}`], SERVES),
    })
    await on.takes('start', all, 'activating/start', slow)
    await on.takes('unload', web, 'gone')
    await on.takes('stop', slow, FAILED)
    await on.pass(4 * CLEARLY_MS)
    expect(await on.machine.serves(APP_PORT)).toBe(false)
  })
}

function standingPromises(machine: () => UnitMachine): void {
  promise('a unit that is upheld is started whenever it is at rest', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    const twice = unit(['StartLimitIntervalSec=600', 'StartLimitBurst=2'], 'ExecStart=/bin/sleep 0.3')
    await on.put({ [a]: unit([`Upholds=${b}`], SLEEPS), [b]: twice })
    await on.start(a)
    await on.reaches(b, FAILED)
  })

  for (const [stem, text] of Object.entries(STARTERS)) {
    promise(`a unit that is unloaded is not started again by ${stem}`, machine, async (on) => {
      const [starter, web] = [on.name(stem), on.name('web.service')]
      await on.put({ [web]: service(SERVES) })
      await on.launch(starter, text(web))
      await on.serves(true)
      await on.takes('unload', web, 'gone')
      await on.pass(4 * CLEARLY_MS)
      await on.serves(false)
    })
  }

  promise('a unit that stops when it is not needed runs only as long as another wants it', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({ [a]: unit([`Wants=${b}`], SLEEPS), [b]: unit(['StopWhenUnneeded=yes'], SLEEPS) })
    await on.start(a)
    await on.pass(CLEARLY_MS)
    await on.reaches(b, RUNS)
    await on.takes('stop', a, DEAD, b)
    await on.start(b)
    await on.until('it is to have had its turn', () => on.unit(b)?.started === true)
    await on.pass(CLEARLY_MS)
    await on.reaches(b, DEAD)
  })

  promise('a stop is propagated as either file says, also where nobody asked for the end', machine, async (on) => {
    const [a, b, c] = [on.name('a.service'), on.name('b.service'), on.name('c.service')]
    await on.put({
      [a]: unit([`PropagatesStopTo=${b}`], 'ExecStart=/bin/sleep 1'),
      ...{ [b]: service(SLEEPS), [c]: unit([`StopPropagatedFrom=${a}`], SLEEPS) },
    })
    for (const name of [b, c]) await on.takes('start', name, RUNS)
    await on.start(a)
    for (const name of [b, c]) await on.reaches(name, DEAD)
  })

  promise('a unit that refuses orders is started and stopped for the sake of others only', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    const refuses = ['RefuseManualStart=yes', 'RefuseManualStop=yes', `PartOf=${a}`]
    await on.put({ [a]: unit([`Wants=${b}`], SLEEPS), [b]: unit(refuses, SLEEPS) })
    const refusal = { kind: 'fail', reason: expect.stringContaining('may be requested by dependency only') }
    await on.start(b)
    expect([on.shown(b), on.unit(b)?.started, await on.results(b)]).toEqual([DEAD, true, ['refused']])
    await on.takes('start', a, RUNS, b)
    expect(await on.stop(b)).toMatchObject(refusal)
    await on.takes('stop', a, DEAD, b)
  })
}

function systemctlPromises(machine: () => UnitMachine): void {
  const DONE = 'active/exited'
  const job = (...commands: readonly string[]): string =>
    service('Type=oneshot', 'RemainAfterExit=yes', ...commands.map((each) => `ExecStart=/usr/bin/systemctl ${each}`))

  promise('systemctl in a unit starts and stops another, and waits for that', machine, async (on) => {
    const [slow, up, down] = [on.name('slow.service'), on.name('up.service'), on.name('down.service')]
    await on.put({
      [slow]: service(`ExecStartPre=${BRIEFLY}`, SLEEPS, `ExecStop=${BRIEFLY}`),
      ...{ [up]: job(`start ${slow}`), [down]: job(`stop ${slow}`, `try-restart ${slow}`) },
    })
    expect(await on.takes('start', up, DONE)).toBeGreaterThanOrEqual(CLEARLY_MS)
    await on.reaches(slow, RUNS)
    expect(await on.takes('start', down, DONE)).toBeGreaterThanOrEqual(CLEARLY_MS)
    await on.reaches(slow, DEAD)
  })

  promise('it fails with the restart that it has asked for, unless it does not wait', machine, async (on) => {
    const [once, waits, hasty] = [on.name('once.service'), on.name('waits.service'), on.name('hasty.service')]
    await on.put({ [waits]: job(`restart ${once}`), [hasty]: job(`--no-block restart ${once}`) })
    await on.launch(once, unit(['StartLimitIntervalSec=600', 'StartLimitBurst=1'], SLEEPS))
    await on.reaches(once, RUNS)
    await on.takes('start', waits, FAILED)
    await on.takes('start', hasty, DONE)
    await on.reaches(once, FAILED)
  })

  promise('a stop calls off the restart that it has asked for', machine, async (on) => {
    const [web, restarts] = [on.name('web.service'), on.name('restarts.service')]
    await on.put({ [web]: service(SLEEPS, 'ExecStop=/bin/sleep 3'), [restarts]: job(`--no-block restart ${web}`) })
    await on.takes('start', web, RUNS)
    await on.takes('start', restarts, DONE)
    await on.stop(web)
    await on.reaches(web, DEAD)
    await on.pass(CLEARLY_MS)
    expect(on.shown(web)).toBe(DEAD)
  })

  promise('it signals the processes of a unit', machine, async (on) => {
    const [web, kills] = [on.name('web.service'), on.name('kills.service')]
    await on.put({ [web]: service(SLEEPS), [kills]: job(`kill -s KILL ${web}`) })
    await on.takes('start', web, RUNS)
    await on.takes('start', kills, FAILED, web)
  })
}
