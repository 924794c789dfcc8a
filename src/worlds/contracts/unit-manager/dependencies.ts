// What is promised of units that name each other.

import { expect } from '@jest/globals'
import { BRIEFLY, CLEARLY_MS, ENDLESSLY, PATIENT, promise, service, SLEEPS, unit, type UnitMachine } from './bench.ts'

const RUNS = 'active/running'
const DEAD = 'inactive/dead'

export function dependencyPromises(machine: () => UnitMachine): void {
  promise('what a unit requires or wants is started with it, and first where it says so', machine, async (on) => {
    const [a, b, c, d] = [on.name('a.service'), on.name('b.service'), on.name('c.service'), on.name('d.target')]
    await on.put({
      [a]: unit([`Requires=${b} ${d}`, `Wants=${c} ${on.name('none.service')}`, `After=${b}`], SLEEPS),
      [b]: service('Type=oneshot', PATIENT, `ExecStart=${ENDLESSLY}`),
      [c]: service(SLEEPS),
      [d]: '[Unit]\nDescription=d\n',
    })
    expect((await on.start(a)).kind).toBe('ok')
    // what begins at once is not shown at once
    await on.until('three are to begin', () => {
      return [b, c, d].map((name) => on.shown(name)).join() === ['activating/start', RUNS, 'active/active'].join()
    })
    expect(on.shown(a)).toBe(DEAD)
  })

  promise('a unit starts once the one has started that comes first', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({
      [a]: unit([`Requires=${b}`, `Wants=${on.name('none.service')}`, `After=${b}`], SLEEPS),
      [b]: service('Type=oneshot', 'RemainAfterExit=yes', `ExecStart=${BRIEFLY}`),
    })
    expect(await on.takes('start', a, RUNS)).toBeGreaterThanOrEqual(CLEARLY_MS)
    expect(on.shown(b)).toBe('active/exited')
  })

  promise('a unit whose requirement fails is not started, and that is said; a wish may fail', machine, async (on) => {
    const [bad, strict, lenient] = [on.name('bad.service'), on.name('strict.service'), on.name('lenient.service')]
    await on.put({
      [bad]: service('Type=oneshot', 'ExecStart=/bin/false'),
      [strict]: unit([`Requires=${bad}`, `After=${bad}`], SLEEPS),
      [lenient]: unit([`Wants=${bad}`, `After=${bad}`], SLEEPS),
    })
    await on.start(strict)
    await on.reaches(bad, 'failed/failed')
    await on.start(lenient)
    await on.reaches(lenient, RUNS)
    expect([on.shown(strict), await on.results(strict)]).toEqual([DEAD, ['dependency']])
  })

  promise('a unit that requires what is not there is not started', machine, async (on) => {
    const a = on.name('a.service')
    await on.put({ [a]: unit([`Requires=${on.name('none.service')}`], SLEEPS) })
    expect([(await on.start(a)).kind, on.shown(a)]).toEqual(['fail', DEAD])
  })

  promise('a stop takes with it who requires or is part of the unit, not who wants it', machine, async (on) => {
    const a = on.name('a.service')
    const kinds = ['Requires', 'BindsTo', 'PartOf', 'Wants', 'After'] as const
    const names = kinds.map((kind) => on.name(`${kind.toLowerCase()}.service`))
    await on.put({
      [a]: service(SLEEPS),
      ...Object.fromEntries(kinds.map((kind, i) => [names[i], unit([`${kind}=${a}`], SLEEPS)])),
    })
    for (const name of [a, ...names]) await on.start(name)
    await on.until('all are to run', () => [a, ...names].every((name) => on.shown(name) === RUNS))
    await on.stop(a)
    await on.until('four are to stop', () => [a, ...names.slice(0, 3)].every((name) => on.shown(name) === DEAD))
    await on.pass(CLEARLY_MS)
    expect(names.map((name) => on.shown(name))).toEqual([DEAD, DEAD, DEAD, RUNS, RUNS])
  })

  promise('an end that nobody asked for takes with it only who is bound to the unit', machine, async (on) => {
    const [a, requires, bound] = [on.name('a.service'), on.name('requires.service'), on.name('bound.service')]
    await on.put({
      [a]: service('ExecStart=/bin/sleep 3'),
      [requires]: unit([`Requires=${a}`, `After=${a}`], SLEEPS),
      [bound]: unit([`BindsTo=${a}`, `After=${a}`], SLEEPS),
    })
    for (const name of [requires, bound]) await on.start(name)
    await on.reaches(bound, RUNS)
    await on.reaches(bound, DEAD)
    await on.pass(CLEARLY_MS)
    expect([on.shown(a), on.shown(requires)]).toEqual([DEAD, RUNS])
  })

  promise('of two units in conflict the one that was started last runs', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({ [a]: service(SLEEPS), [b]: unit([`Conflicts=${a}`], SLEEPS) })
    for (const [next, last] of [[a, b] as const, [b, a] as const, [a, b] as const]) {
      await on.start(next)
      await on.until('they are to change', () => on.shown(next) === RUNS && on.shown(last) === DEAD)
    }
  })

  promise('a unit that needs one that it conflicts with is not started', machine, async (on) => {
    const [a, b, c] = [on.name('a.service'), on.name('b.service'), on.name('c.service')]
    const [requires, hasToFind] = [`Requires=${a}`, `Requisite=${a}`].map((need) =>
      unit([need, `Conflicts=${a}`], SLEEPS),
    )
    await on.put({ [a]: service(SLEEPS), [b]: requires as string, [c]: hasToFind as string })
    expect([(await on.start(b)).kind, (await on.start(c)).kind]).toEqual(['fail', 'fail'])
  })

  promise('a rival that does not run takes nobody with it', machine, async (on) => {
    const [a, part, rival] = [on.name('a.service'), on.name('part.service'), on.name('rival.service')]
    await on.put({ [rival]: service(SLEEPS), [a]: unit([`Conflicts=${rival}`], SLEEPS) })
    await on.launch(part, unit([`PartOf=${rival}`], SLEEPS))
    await on.reaches(part, RUNS)
    await on.start(a)
    await on.reaches(a, RUNS)
    expect(on.shown(part)).toBe(RUNS)
  })

  promise(
    'one that runs, and would take the unit itself with it, stays; whose file asked for that is refused',
    machine,
    async (on) => {
      const [asks, asked, rival] = [on.name('asks.service'), on.name('asked.service'), on.name('rival.service')]
      const part = `PartOf=${rival}`
      await on.put({ [asks]: unit([part, `Conflicts=${rival}`], SLEEPS), [asked]: unit([part], SLEEPS) })
      await on.launch(rival, unit([`Conflicts=${asked}`], SLEEPS))
      await on.reaches(rival, RUNS)
      expect([(await on.start(asks)).kind, (await on.start(asked)).kind]).toEqual(['fail', 'ok'])
      await on.reaches(asked, RUNS)
      expect(on.shown(rival)).toBe(RUNS)
    },
  )

  promise(
    'a unit that is passed over will do for one that requires it, not for one bound to it',
    machine,
    async (on) => {
      const [a, requires, bound] = [on.name('a.service'), on.name('requires.service'), on.name('bound.service')]
      await on.put({ [a]: service('ExecCondition=/bin/false', SLEEPS) })
      await on.launch(bound, unit([`BindsTo=${a}`, `After=${a}`], SLEEPS))
      await on.until('it is to be tried', () => on.unit(bound)?.started === true)
      await on.launch(requires, unit([`Requires=${a}`, `After=${a}`], SLEEPS))
      await on.reaches(requires, RUNS)
      expect([on.shown(bound), await on.results(bound)]).toEqual([DEAD, ['dependency']])
    },
  )

  promise('a requisite has to run already, and is not started', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({ [a]: service(SLEEPS), [b]: unit([`Requisite=${a}`, `After=${a}`], SLEEPS) })
    await on.start(b)
    await on.pass(CLEARLY_MS)
    expect([on.shown(a), on.shown(b)]).toEqual([DEAD, DEAD])
    await on.start(a)
    await on.reaches(a, RUNS)
    await on.start(b)
    await on.reaches(b, RUNS)
  })

  promise('a unit that is wanted while it goes down by itself is waited for until its restart', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    const loops = ['ExecStart=/usr/bin/app --exit 1 --after-ms 100', 'ExecStopPost=/bin/sleep 3', 'Restart=always']
    await on.put({ [a]: unit(['StartLimitIntervalSec=0'], ...loops), [b]: unit([`Wants=${a}`, `After=${a}`], SLEEPS) })
    await on.start(a)
    await on.reaches(a, 'deactivating/stop-post')
    await on.start(b)
    await on.reaches(b, RUNS)
  })

  promise('a failure may start another unit', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({ [a]: unit([`OnFailure=${b}`], 'ExecStart=/bin/false'), [b]: service(SLEEPS) })
    await on.start(a)
    await on.reaches(b, RUNS)
    expect(on.shown(a)).toBe('failed/failed')
  })

  promise('what every machine has is there', machine, async (on) => {
    const a = on.name('a.service')
    const names = ['docker.service', 'network-online.target', 'network.target', 'basic.target', 'multi-user.target']
    await on.launch(a, unit([`Requires=${names[0]}`, `Wants=${names[1]}`, `After=${names.join(' ')}`], SLEEPS))
    await on.reaches(a, RUNS)
  })
}
