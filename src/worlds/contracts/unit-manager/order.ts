// What is promised of the order in which units start: behind restarts, in targets, and where their files go round in a circle.

import { expect } from '@jest/globals'
import { BRIEFLY, CLEARLY_MS, ENDLESSLY, PATIENT, promise, service, SLEEPS, unit, type UnitMachine } from './bench.ts'

const RUNS = 'active/running'
const DEAD = 'inactive/dead'
const FAILED = 'failed/failed'
const WAITS_TO_RESTART = 'activating/auto-restart'

const NEVER_STARTS = ['Type=oneshot', PATIENT, `ExecStart=${ENDLESSLY}`]
const FAILS_AND_WAITS = [`ExecStart=/bin/sh -c "${BRIEFLY}; exit 1"`, 'Restart=on-failure', 'RestartSec=600']

const target = (...about: readonly string[]): string => ['[Unit]', ...about, ''].join('\n')

export function orderPromises(machine: () => UnitMachine): void {
  restartPromises(machine)
  targetPromises(machine)
  circlePromises(machine)
}

function restartPromises(machine: () => UnitMachine): void {
  promise('a unit is not started while the one that comes first waits for its restart', machine, async (on) => {
    const [db, web] = [on.name('db.service'), on.name('web.service')]
    await on.put({ [db]: service(...FAILS_AND_WAITS), [web]: unit([`Requires=${db}`, `After=${db}`], SLEEPS) })
    await on.takes('start', db, WAITS_TO_RESTART)
    await on.start(web)
    await on.pass(CLEARLY_MS)
    expect(on.shown(web)).toBe(DEAD)
  })

  promise(
    'what a unit wants, and does not come after, is started before the wait for its restart',
    machine,
    async (on) => {
      const [web, job] = [on.name('web.service'), on.name('job.service')]
      const once = unit(['StartLimitIntervalSec=600', 'StartLimitBurst=1'], 'Type=oneshot', 'ExecStart=/bin/true')
      await on.put({ [web]: unit([`Wants=${job}`], ...FAILS_AND_WAITS), [job]: once })
      await on.takes('start', web, FAILED, job)
    },
  )

  promise('the restart of a job that has run restarts who requires it', machine, async (on) => {
    const [job, web, restarts] = [on.name('job.service'), on.name('web.service'), on.name('restarts.service')]
    await on.put({
      [job]: service('Type=oneshot', 'ExecStart=/bin/true'),
      [web]: unit([`Requires=${job}`, `After=${job}`, 'StartLimitIntervalSec=600', 'StartLimitBurst=1'], SLEEPS),
      [restarts]: service('Type=oneshot', `ExecStart=/usr/bin/systemctl restart ${job}`),
    })
    await on.takes('start', web, RUNS)
    await on.takes('start', restarts, FAILED, web)
  })

  promise('a stop that ends a unit well starts what is to follow its success', machine, async (on) => {
    const [web, report] = [on.name('web.service'), on.name('report.service')]
    await on.put({ [web]: unit([`OnSuccess=${report}`], SLEEPS), [report]: service(SLEEPS) })
    await on.takes('start', web, RUNS)
    await on.takes('stop', web, RUNS, report)
  })

  promise('starts are counted anew after a stop, if only the unit itself names others', machine, async (on) => {
    const [db, web] = [on.name('db.service'), on.name('web.service')]
    const once = unit([`After=${db}`, 'StartLimitIntervalSec=600', 'StartLimitBurst=1'], SLEEPS)
    await on.put({ [db]: service(SLEEPS), [web]: once })
    await on.takes('start', web, RUNS)
    await on.takes('stop', web, DEAD)
    await on.pass(CLEARLY_MS)
    await on.takes('start', web, RUNS)
  })
}

function targetPromises(machine: () => UnitMachine): void {
  promise('a target comes after what it wants, unless a file says otherwise', machine, async (on) => {
    const [slow, aside, part] = [on.name('slow.service'), on.name('aside.service'), on.name('part.service')]
    const [waits, hasty, leads] = [on.name('waits.target'), on.name('hasty.target'), on.name('leads.target')]
    await on.put({
      [slow]: service(...NEVER_STARTS),
      [aside]: unit(['DefaultDependencies=no'], ...NEVER_STARTS),
      [part]: unit([`After=${leads}`], ...NEVER_STARTS),
      [waits]: target(`Wants=${slow}`),
      [hasty]: target(`Wants=${slow}`, 'DefaultDependencies=no'),
      [leads]: target(`Wants=${aside} ${part}`),
    })
    await on.takes('start', waits, 'activating/start', slow)
    for (const name of [hasty, leads]) await on.takes('start', name, 'active/active')
    await on.reaches(part, 'activating/start')
    expect(on.shown(waits)).toBe(DEAD)
  })

  promise('a target fails with what it requires', machine, async (on) => {
    const [bad, all] = [on.name('bad.service'), on.name('all.target')]
    await on.put({ [bad]: service('Type=oneshot', 'ExecStart=/bin/false'), [all]: target(`Requires=${bad}`) })
    await on.takes('start', all, FAILED, bad)
    await on.pass(CLEARLY_MS)
    expect([on.shown(all), await on.results(all)]).toEqual([DEAD, ['dependency']])
  })
}

function circlePromises(machine: () => UnitMachine): void {
  const cyclic = { kind: 'fail', reason: expect.stringContaining('Transaction order is cyclic') }

  promise('units that need each other first are not started', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({ [a]: unit([`Requires=${b}`, `After=${b}`], SLEEPS), [b]: unit([`After=${a}`], SLEEPS) })
    expect(await on.start(a)).toMatchObject(cyclic)
    await on.takes('start', b, RUNS)
    await on.takes('start', a, RUNS)
  })

  promise('nor is a timer that is to come after its own service', machine, async (on) => {
    const [timer, job] = [on.name('job.timer'), on.name('job.service')]
    await on.put({
      [timer]: `${target(`Requires=${job}`, `After=${job}`)}[Timer]\nOnActiveSec=600\n`,
      [job]: service(SLEEPS),
    })
    expect(await on.start(timer)).toMatchObject(cyclic)
  })

  promise('of such a circle one that is only wanted is left out', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({ [a]: unit([`Wants=${b}`, `After=${b}`], SLEEPS), [b]: unit([`After=${a}`], SLEEPS) })
    await on.takes('start', a, RUNS)
    await on.pass(CLEARLY_MS)
    expect(on.shown(b)).toBe(DEAD)
  })

  promise('of two that are wanted and conflict, the one is started whose file says so', machine, async (on) => {
    const [all, a, b] = [on.name('all.service'), on.name('a.service'), on.name('b.service')]
    await on.put({
      [all]: unit([`Wants=${a} ${b}`], SLEEPS),
      [a]: service(SLEEPS),
      [b]: unit([`Conflicts=${a}`], SLEEPS),
    })
    await on.takes('start', all, RUNS, b)
    expect(on.shown(a)).toBe(DEAD)
  })
}
