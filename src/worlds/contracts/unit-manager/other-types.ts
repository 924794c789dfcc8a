// What is promised of units that are no services: most of them start one.

import { expect } from '@jest/globals'
import { BRIEFLY, promise, service, SLEEPS, unit, type UnitMachine } from './bench.ts'

const timer = (...lines: readonly string[]): string => ['[Timer]', 'AccuracySec=1ms', ...lines, ''].join('\n')

const socket = (name: string, ...lines: readonly string[]): string =>
  ['[Socket]', `ListenStream=/run/${name}`, ...lines, ''].join('\n')

const THERE = '[Path]\nPathExists=/etc/machine-id\n'

export function otherTypePromises(machine: () => UnitMachine): void {
  promise('a timer starts the service of its name, once or again and again', machine, async (on) => {
    const [once, timerOnce] = [on.name('once.service'), on.name('once.timer')]
    const [often, timerOften] = [on.name('often.service'), on.name('often.timer')]
    const [late, timerLate] = [on.name('late.service'), on.name('late.timer')]
    await on.put({
      [late]: service(SLEEPS),
      [timerLate]: timer('OnActiveSec=1h'),
      [once]: service(SLEEPS),
      [timerOnce]: timer('OnActiveSec=1'),
      [often]: service('Type=oneshot', `ExecStart=${BRIEFLY}`),
      [timerOften]: timer('OnActiveSec=100ms', 'OnUnitInactiveSec=1'),
    })
    for (const name of [timerLate, timerOften]) await on.start(name)
    expect(await on.takes('start', timerOnce, 'active/running', once)).toBeGreaterThanOrEqual(1_000)
    await on.reaches(timerLate, 'active/waiting')
    expect(on.shown(late)).toBe('inactive/dead')
    for (let i = 0; i < 2; i++) {
      await on.reaches(often, 'activating/start')
      await on.reaches(often, 'inactive/dead')
    }
    await on.stop(timerOften)
    await on.reaches(timerOften, 'inactive/dead')
  })

  promise('a timer may name its unit, and go by the calendar', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.timer')]
    await on.put({ [a]: service(SLEEPS), [b]: timer(`Unit=${a}`, 'OnCalendar=*:*:0/2') })
    await on.start(b)
    await on.reaches(a, 'active/running')
    await on.reaches(b, 'active/running')
  })

  promise('a timer goes on when its service has been refused as started too often', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('a.timer')]
    const seldom = unit(['StartLimitIntervalSec=4', 'StartLimitBurst=1'], 'Type=oneshot', `ExecStart=${BRIEFLY}`)
    await on.put({ [a]: seldom, [b]: timer('OnActiveSec=100ms', 'OnUnitInactiveSec=500ms') })
    await on.takes('start', b, 'failed/failed', a)
    await on.reaches(a, 'activating/start')
  })

  promise('a timer fails when its service requires what is not there', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('a.timer')]
    await on.put({ [a]: unit([`Requires=${on.name('none.service')}`], SLEEPS), [b]: timer('OnActiveSec=100ms') })
    await on.takes('start', b, 'failed/failed')
    expect(on.shown(a)).toBe('inactive/dead')
  })

  promise('a timer without a time has a bad setting', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('a.timer')]
    await on.put({ [a]: service(SLEEPS), [b]: timer() })
    expect([(await on.start(b)).kind, on.unit(b)?.state.load]).toEqual(['fail', 'bad-setting'])
  })

  promise('a socket listens, and a path waits', machine, async (on) => {
    const [a, listens, path] = [on.name('a.service'), on.name('a.socket'), on.name('a.path')]
    await on.put({
      [a]: service(SLEEPS),
      [listens]: socket(listens),
      [path]: `[Path]\nPathExists=/run/${on.name('none')}\n`,
    })
    for (const name of [listens, path]) await on.start(name)
    await on.reaches(listens, 'active/listening')
    await on.reaches(path, 'active/waiting')
    expect(on.shown(a)).toBe('inactive/dead')
  })

  promise('a path that is there starts its service', machine, async (on) => {
    const [a, path] = [on.name('a.service'), on.name('a.path')]
    await on.put({ [a]: service(SLEEPS), [path]: THERE })
    await on.start(path)
    await on.reaches(a, 'active/running')
    await on.reaches(path, 'active/running')
    await on.stop(path)
    await on.reaches(path, 'inactive/dead')
    expect(on.shown(a)).toBe('active/running')
  })

  promise('it fails once its service was started too often, or it has tried too often', machine, async (on) => {
    const [ends, lacks, idle] = [on.name('ends.service'), on.name('lacks.service'), on.name('idle.service')]
    const [ofEnds, ofLacks] = [on.name('ends.path'), on.name('lacks.path')]
    await on.put({
      [ends]: unit(['StartLimitIntervalSec=1h', 'StartLimitBurst=2'], 'Type=oneshot', 'ExecStart=/bin/true'),
      [lacks]: unit([`Requisite=${idle}`, `After=${idle}`], SLEEPS),
      [idle]: service(SLEEPS),
      [ofEnds]: THERE,
      [ofLacks]: `${THERE}TriggerLimitIntervalSec=1h\nTriggerLimitBurst=3\n`,
    })
    for (const path of [ofEnds, ofLacks]) {
      await on.start(path)
      await on.reaches(path, 'failed/failed')
    }
    expect([await on.results(ofEnds), await on.results(ofLacks)]).toEqual([
      ['unit-start-limit-hit'],
      ['trigger-limit-hit'],
    ])
  })

  promise('a timer, a path or a socket is refused without its service, and who requires it', machine, async (on) => {
    const [bad, needs, accepts] = [on.name('bad.service'), on.name('needs.service'), on.name('accepts.socket')]
    const lone = {
      [on.name('a.timer')]: timer('OnActiveSec=1h'),
      [on.name('bad.timer')]: timer('OnActiveSec=1h'),
      [on.name('a.path')]: `[Path]\nPathExists=/run/${on.name('none')}\n`,
      [on.name('a.socket')]: socket(on.name('a.socket')),
    }
    const required = on.name('required.socket')
    await on.put({
      ...lone,
      [bad]: service('Type=simple'),
      [required]: socket(required),
      [needs]: unit([`Requires=${required}`, `After=${required}`], SLEEPS),
      [accepts]: socket(accepts, 'Accept=yes'),
    })
    for (const name of [...Object.keys(lone), needs]) {
      expect((await on.start(name)).kind).toBe('ok')
      await on.until('it is to be tried', () => on.unit(name)?.started === true)
      expect(on.shown(name)).toBe('inactive/dead')
      expect(await on.results(name)).toEqual([name === needs ? 'dependency' : 'failed'])
    }
    await on.start(accepts)
    await on.reaches(accepts, 'active/listening')
  })

  promise('a socket is refused while its service runs, and a timer is not', machine, async (on) => {
    const [a, late, beside] = [on.name('a.service'), on.name('a.socket'), on.name('a.timer')]
    await on.put({ [a]: service(SLEEPS), [late]: socket(late), [beside]: timer('OnActiveSec=1h') })
    await on.start(a)
    await on.reaches(a, 'active/running')
    for (const name of [late, beside]) await on.start(name)
    await on.until('it is to be tried', () => on.unit(late)?.started === true)
    expect([on.shown(late), await on.results(late)]).toEqual(['inactive/dead', ['failed']])
    await on.until('the timer is to start', () => on.unit(beside)?.state.active === 'active')
    await on.stop(a)
    await on.reaches(a, 'inactive/dead')
    await on.start(late)
    await on.reaches(late, 'active/listening')
    await on.start(a)
    await on.reaches(a, 'active/running')
    await on.start(late) // it listens already
    expect(await on.results(late)).toEqual(['failed'])
  })

  promise('a socket that its service requires comes before it, though no file says so', machine, async (on) => {
    const [a, first] = [on.name('a.service'), on.name('a.socket')]
    await on.put({ [a]: unit([`Requires=${first}`], SLEEPS), [first]: socket(first) })
    await on.start(a)
    await on.reaches(a, 'active/running')
    expect([on.unit(first)?.state.active, await on.results(first)]).toEqual(['active', []])
  })

  promise('a target is active once it was started, and runs nothing', machine, async (on) => {
    const a = on.name('a.target')
    await on.launch(a, '[Unit]\nDescription=a\n')
    await on.reaches(a, 'active/active')
    expect(on.unit(a)?.alive).toBe(false)
    await on.stop(a)
    await on.reaches(a, 'inactive/dead')
  })

  promise('one that is unloaded goes, also where its stop has to wait for that of a service', machine, async (on) => {
    const [a, b] = [on.name('a.target'), on.name('b.service')]
    await on.put({ [a]: '[Unit]\nDescription=a\n', [b]: unit([`After=${a}`], SLEEPS, `ExecStop=${BRIEFLY}`) })
    for (const name of [a, b]) await on.start(name)
    await on.reaches(b, 'active/running')
    await on.stop(b)
    await on.unload(a)
    await on.reaches(a, 'gone')
  })
}
