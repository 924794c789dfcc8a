// What is promised of units that are no services: most of them start one.

import { expect } from '@jest/globals'
import { BRIEFLY, promise, service, SLEEPS, unit, type UnitMachine } from './bench.ts'

const timer = (...lines: readonly string[]): string => ['[Timer]', 'AccuracySec=1ms', ...lines, ''].join('\n')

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

  promise('a timer without a time has a bad setting', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('a.timer')]
    await on.put({ [a]: service(SLEEPS), [b]: timer() })
    expect([(await on.start(b)).kind, on.unit(b)?.state.load]).toEqual(['fail', 'bad-setting'])
  })

  promise('a socket listens, and a path waits', machine, async (on) => {
    const [a, socket, path] = [on.name('a.service'), on.name('a.socket'), on.name('a.path')]
    await on.put({
      [a]: service(SLEEPS),
      [socket]: `[Socket]\nListenStream=/run/${socket}\n`,
      [path]: `[Path]\nPathExists=/run/${on.name('none')}\n`,
    })
    for (const name of [socket, path]) await on.start(name)
    await on.reaches(socket, 'active/listening')
    await on.reaches(path, 'active/waiting')
    expect(on.shown(a)).toBe('inactive/dead')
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
