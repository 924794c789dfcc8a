// What is promised of a service's stop.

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
  STOP_TIMEOUT_MS,
  unit,
  type UnitMachine,
} from './bench.ts'

const SERVES = `ExecStart=/usr/bin/app --port ${APP_PORT}`

export function stopPromises(machine: () => UnitMachine): void {
  promise('what a service has to do at its end is done', machine, async (on) => {
    const a = on.name('a.service')
    const [first, last] = [on.name('first.service'), on.name('last.service')]
    await on.launch(a, service(SLEEPS, `ExecStop=${BRIEFLY}`, `ExecStopPost=${BRIEFLY}`))
    await on.launch(first, service(SLEEPS, PATIENT, `ExecStop=${ENDLESSLY}`))
    await on.launch(last, service(SLEEPS, PATIENT, `ExecStop=${BRIEFLY}`, `ExecStopPost=${ENDLESSLY}`))
    for (const name of [a, first, last]) await on.reaches(name, 'active/running')
    await on.takes('stop', first, 'deactivating/stop')
    expect(await on.takes('stop', last, 'deactivating/stop-post')).toBeGreaterThanOrEqual(CLEARLY_MS)
    expect(await on.takes('stop', a, 'inactive/dead')).toBeGreaterThanOrEqual(2 * CLEARLY_MS)
  })

  promise('one that does not end in its time is killed, and has failed', machine, async (on) => {
    const [said, unsaid] = [on.name('said.service'), on.name('unsaid.service')]
    await on.launch(said, service(`${SERVES} --ignore-term`, 'TimeoutStopSec=1'))
    await on.serves(true)
    await on.stop(said)
    const stoppedAt = await on.now()
    await on.reaches(said, 'failed/failed')
    expect((await on.now()) - stoppedAt).toBeLessThan(STOP_TIMEOUT_MS)
    expect(await on.results(said)).toEqual(['timeout'])
    await on.launch(unsaid, service(`${SERVES} --ignore-term`))
    await on.serves(true)
    expect(await on.takes('stop', unsaid, 'failed/failed')).toBeGreaterThanOrEqual(STOP_TIMEOUT_MS)
  })

  promise('a stop that waits for another unit is known of, though the unit looks active', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.launch(a, service(SLEEPS))
    await on.launch(b, unit([`Requires=${a}`, `After=${a}`], `${SERVES} --ignore-term`, 'TimeoutStopSec=1'))
    await on.serves(true)
    expect(on.isStopping(a)).toBe(false)
    await on.stop(a)
    expect([on.shown(a), on.isStopping(a)]).toEqual(['active/running', true])
    await on.reaches(a, 'inactive/dead')
    expect(on.isStopping(a)).toBe(false)
  })

  promise('another signal may end it', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(a, service(`${SERVES} --ignore-term`, 'KillSignal=SIGINT', 'TimeoutStopSec=60'))
    await on.serves(true)
    await on.stop(a)
    await on.reaches(a, 'inactive/dead')
  })

  promise('a signal that a process ignores does not end it, but the SIGHUP after it does', machine, async (on) => {
    const [stays, hungUp, rare] = [on.name('stays.service'), on.name('hung-up.service'), on.name('rare.service')]
    await on.launch(stays, service(SLEEPS, 'KillSignal=SIGWINCH', 'TimeoutStopSec=1'))
    await on.launch(hungUp, service(SLEEPS, 'KillSignal=SIGWINCH', 'SendSIGHUP=yes', PATIENT))
    await on.launch(rare, service(SLEEPS, 'KillSignal=SIGRTMIN+3', PATIENT))
    for (const name of [stays, hungUp, rare]) await on.reaches(name, 'active/running')
    await on.takes('stop', stays, 'failed/failed')
    await on.takes('stop', hungUp, 'inactive/dead')
    await on.takes('stop', rare, 'failed/failed')
    expect([await on.results(stays), await on.results(rare)]).toEqual([['timeout'], ['signal']])
  })

  promise('kill ends the main process, and fails where there is none any more', machine, async (on) => {
    const [plain, script, late] = [on.name('plain.service'), on.name('script.service'), on.name('late.service')]
    await on.launch(plain, service(SLEEPS, 'KillMode=none', 'ExecStop=/bin/kill -s TERM $MAINPID'))
    await on.launch(script, service(SLEEPS, 'KillMode=none', "ExecStop=/bin/sh -c 'kill $MAINPID'"))
    for (const name of [plain, script]) {
      await on.reaches(name, 'active/running')
      await on.takes('stop', name, 'inactive/dead')
      await on.until('its process is to end', () => on.unit(name)?.alive === false)
    }
    await on.launch(late, service(`ExecStart=${BRIEFLY}`, 'ExecStop=/bin/kill $MAINPID'))
    await on.reaches(late, 'failed/failed')
  })

  promise('a service whose time is up is stopped as its file says', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(a, service(SLEEPS, 'RuntimeMaxSec=1', PATIENT, `ExecStop=${ENDLESSLY}`))
    await on.reaches(a, 'deactivating/stop')
  })

  promise('KillMode=none leaves alive what does not end by itself, and it is known to be', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(a, service(SERVES, 'KillMode=none'))
    await on.serves(true)
    await on.stop(a)
    await on.reaches(a, 'inactive/dead')
    expect([on.unit(a)?.alive, await on.machine.serves(APP_PORT)]).toEqual([true, true])
  })

  promise('the other kill modes end the main process', machine, async (on) => {
    for (const mode of ['process', 'mixed', 'control-group']) {
      const a = on.name(`${mode}.service`)
      await on.launch(a, service(SERVES, `KillMode=${mode}`))
      await on.serves(true)
      await on.stop(a)
      await on.reaches(a, 'inactive/dead')
      await on.serves(false)
    }
  })

  promise('who has leave until a time is killed then, and not started again', machine, async (on) => {
    const [fenced, free] = [on.name('fenced.service'), on.name('free.service')]
    await on.launch(free, service(SLEEPS))
    await on.launch(fenced, service(`${SERVES} --ignore-term`, 'Restart=always', 'ExecStop=/bin/sleep infinity'))
    await on.serves(true)
    const until = (await on.now()) + CLEARLY_MS
    await on.machine.run(on.machine.manager.allow(new Set([fenced]), () => until))
    await on.until('it is to be killed', () => on.unit(fenced)?.alive === false)
    expect(await on.now()).toBeGreaterThanOrEqual(until)
    await on.serves(false)
    expect([(await on.start(fenced)).kind, on.shown(free)]).toEqual(['fail', 'active/running'])
  })

  promise('units without a process end with their leave too: they would start others later', machine, async (on) => {
    const [a, timer, target] = [on.name('a.service'), on.name('a.timer'), on.name('a.target')]
    await on.put({ [a]: service(SLEEPS), [timer]: '[Timer]\nOnActiveSec=1h\n', [target]: '[Unit]\nDescription=A\n' })
    for (const name of [timer, target]) await on.start(name)
    await on.reaches(timer, 'active/waiting')
    await on.reaches(target, 'active/active')
    const until = (await on.now()) + CLEARLY_MS
    await on.machine.run(on.machine.manager.allow(new Set([timer, target]), () => until))
    for (const name of [timer, target]) await on.reaches(name, 'inactive/dead')
  })

  promise('a service whose stop waits for that of another is not restarted meanwhile', machine, async (on) => {
    const [a, b] = [on.name('a.service'), on.name('b.service')]
    await on.put({
      [a]: service('ExecStart=/bin/sleep 2', 'Restart=always'),
      [b]: unit([`After=${a}`], SLEEPS, `ExecStop=${ENDLESSLY}`, PATIENT),
    })
    for (const name of [a, b]) await on.start(name)
    for (const name of [b, a]) await on.reaches(name, 'active/running')
    for (const name of [b, a]) await on.stop(name)
    await on.until('it is to end by itself', () => on.shown(a) !== 'active/running')
    await on.pass(CLEARLY_MS)
    expect([on.unit(a)?.state.active === 'active', on.shown(b)]).toEqual([false, 'deactivating/stop'])
  })

  promise('leave that grows meanwhile is not over', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(a, service(SLEEPS))
    await on.reaches(a, 'active/running')
    let until = (await on.now()) + STOP_TIMEOUT_MS // it is not over before it has grown, on a busy machine either
    await on.machine.run(on.machine.manager.allow(new Set([a]), () => until))
    until += 600_000
    await on.pass(STOP_TIMEOUT_MS + CLEARLY_MS)
    expect(on.shown(a)).toBe('active/running')
  })
}
