// What is promised of a service's start, up to its end by itself.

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
  type UnitMachine,
} from './bench.ts'

export function startPromises(machine: () => UnitMachine): void {
  promise('a service that ends well is dead, one that does not has failed', machine, async (on) => {
    const [well, badly, known] = [on.name('well.service'), on.name('badly.service'), on.name('known.service')]
    await on.launch(well, service('ExecStart=/bin/true'))
    await on.launch(badly, service('ExecStart=/usr/bin/app --exit 3'))
    await on.launch(known, service('ExecStart=/usr/bin/app --exit 3', 'SuccessExitStatus=3'))
    await on.reaches(badly, 'failed/failed')
    await on.until('two are to have ended', () => [well, known].every((name) => on.shown(name) === 'inactive/dead'))
    expect([await on.results(well), await on.results(badly), await on.results(known)]).toEqual([[], ['exit-code'], []])
  })

  promise('an exit code by its name keeps a oneshot from being restarted', machine, async (on) => {
    const a = on.name('a.service')
    const again = ['Restart=on-failure', 'RestartSec=600', 'RestartPreventExitStatus=NOTCONFIGURED']
    await on.launch(a, service('Type=oneshot', 'ExecStart=/usr/bin/app --exit 6', ...again))
    await on.reaches(a, 'failed/failed')
  })

  promise('the start limit is not lifted by StartLimitIntervalSec= under [Service]', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(
      a,
      service('ExecStart=/bin/false', 'Restart=always', 'StartLimitIntervalSec=0', 'StartLimitBurst=1'),
    )
    await on.reaches(a, 'failed/failed')
  })

  promise('what the script of a forking service leaves in the background is the service', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(
      a,
      service('Type=forking', `ExecStart=/bin/sh -c 'nohup /usr/bin/app --port ${APP_PORT} >/dev/null &'`),
    )
    await on.reaches(a, 'active/running')
    await on.serves(true)
    await on.takes('stop', a, 'inactive/dead')
    await on.serves(false)
  })

  promise('a script may say that it has started, and that it is alive', machine, async (on) => {
    const a = on.name('a.service')
    const script = 'systemd-notify --ready; while true; do systemd-notify WATCHDOG=1; sleep 0.2; done'
    await on.launch(a, service('Type=notify', 'NotifyAccess=all', 'WatchdogSec=4', `ExecStart=/bin/sh -c '${script}'`))
    await on.reaches(a, 'active/running')
    await on.pass(4_000 + CLEARLY_MS)
    expect(on.shown(a)).toBe('active/running')
  })

  promise('what is built into a shell is no program, and the shell of a machine is bash', machine, async (on) => {
    const [bare, script] = [on.name('bare.service'), on.name('script.service')]
    await on.launch(bare, service('ExecStartPre=source /etc/environment', SLEEPS))
    await on.launch(
      script,
      service("ExecStartPre=/bin/sh -c 'source /etc/environment && [[ a == a ]] && sudo true'", SLEEPS),
    )
    await on.reaches(bare, 'failed/failed')
    await on.reaches(script, 'active/running')
  })

  promise('a command that fails before the start ends it, unless it may', machine, async (on) => {
    const [strict, lenient] = [on.name('strict.service'), on.name('lenient.service')]
    await on.launch(strict, service('ExecStartPre=/bin/false', `ExecStart=/usr/bin/app --port ${APP_PORT}`))
    await on.reaches(strict, 'failed/failed')
    expect([await on.results(strict), await on.machine.serves(APP_PORT)]).toEqual([['exit-code'], false])
    await on.launch(lenient, service('ExecStartPre=-/bin/false', SLEEPS))
    await on.reaches(lenient, 'active/running')
  })

  promise('a condition that says no leaves a service dead, also one that is always restarted', machine, async (on) => {
    const [met, unmet, broken] = [on.name('met.service'), on.name('unmet.service'), on.name('broken.service')]
    const says = (code: number): string => `ExecCondition=/usr/bin/app --exit ${code}`
    await on.launch(met, service(says(0), 'ExecCondition=-/bin/false', SLEEPS))
    await on.launch(unmet, service(says(254), `ExecStopPost=${BRIEFLY}`, 'Restart=always', 'RestartSec=600', SLEEPS))
    await on.launch(broken, service(says(255), SLEEPS))
    await on.reaches(met, 'active/running')
    await on.reaches(broken, 'failed/failed')
    await on.until(
      'it is to be passed over',
      () => on.unit(unmet)?.started === true && on.shown(unmet) === 'inactive/dead',
    )
    expect([await on.results(unmet), await on.results(broken)]).toEqual([[], ['exit-code']])
  })

  promise('a service that does not feed its watchdog is ended', machine, async (on) => {
    const [once, again] = [on.name('once.service'), on.name('again.service')]
    await on.put({ [once]: service('WatchdogSec=1', PATIENT, `ExecStop=${ENDLESSLY}`, SLEEPS) })
    expect(await on.takes('start', once, 'failed/failed')).toBeGreaterThanOrEqual(1_000)
    await on.launch(again, service('WatchdogSec=1', 'Restart=on-watchdog', 'RestartSec=600', SLEEPS))
    await on.reaches(again, 'activating/auto-restart')
    expect([await on.results(once), await on.results(again)]).toEqual([['watchdog'], ['watchdog']])
  })

  promise('the commands of a oneshot run one after the other, until one fails', machine, async (on) => {
    const [all, some] = [on.name('all.service'), on.name('some.service')]
    const twice = [`ExecStart=${BRIEFLY}`, `ExecStart=${BRIEFLY}`]
    await on.put({ [all]: service('Type=oneshot', 'RemainAfterExit=yes', ...twice) })
    expect(await on.takes('start', all, 'active/exited')).toBeGreaterThanOrEqual(2 * CLEARLY_MS)
    await on.launch(some, service('Type=oneshot', 'ExecStart=/bin/false', 'ExecStart=/bin/sleep infinity'))
    await on.reaches(some, 'failed/failed')
  })

  promise('a service may stay active that has no process any more', machine, async (on) => {
    const [once, daemon] = [on.name('once.service'), on.name('daemon.service')]
    await on.launch(once, service('Type=oneshot', 'RemainAfterExit=yes', 'ExecStart=/bin/true'))
    await on.launch(daemon, service('RemainAfterExit=yes', 'ExecStart=/bin/true'))
    for (const name of [once, daemon]) {
      await on.reaches(name, 'active/exited')
      expect(on.unit(name)?.alive).toBe(false)
      await on.stop(name)
      await on.reaches(name, 'inactive/dead')
    }
  })

  promise('a start that takes too long has failed', machine, async (on) => {
    const [command, silent] = [on.name('command.service'), on.name('silent.service')]
    const patient = on.name('patient.service')
    await on.launch(command, service('TimeoutStartSec=1', 'ExecStartPre=/bin/sleep infinity', SLEEPS))
    await on.launch(silent, service('TimeoutStartSec=1', 'Type=notify', SLEEPS))
    await on.launch(patient, service(PATIENT, 'Type=notify', SLEEPS))
    await on.reaches(patient, 'activating/start')
    for (const name of [command, silent]) await on.reaches(name, 'failed/failed')
    expect([await on.results(command), await on.results(silent)]).toEqual([['timeout'], ['timeout']])
  })

  promise(
    'so has one that ends before it has said that it has started, though it may remain or fail',
    machine,
    async (on) => {
      const [a, b] = [on.name('a.service'), on.name('b.service')]
      await on.launch(a, service('Type=notify', 'RemainAfterExit=yes', `ExecStart=${BRIEFLY}`))
      await on.launch(b, service('Type=notify', 'ExecStart=-/bin/false'))
      for (const name of [a, b]) await on.reaches(name, 'failed/failed')
      expect([await on.results(a), await on.results(b)]).toEqual([['protocol'], ['protocol']])
    },
  )

  promise('a start can be called off, which the command that runs calls a failure', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(a, service('TimeoutStartSec=0', 'ExecStartPre=/bin/sleep infinity', SLEEPS))
    await on.reaches(a, 'activating/start-pre')
    await on.stop(a)
    await on.reaches(a, 'failed/failed')
    expect(await on.results(a)).toEqual(['signal'])
  })

  promise('a service is started again by itself, as its file says', machine, async (on) => {
    const [always, failing] = [on.name('always.service'), on.name('failing.service')]
    const ends = (code: number): string => `ExecStart=/usr/bin/app --exit ${code} --after-ms 100`
    await on.launch(always, service(ends(0), 'Restart=always', 'RestartSec=600'))
    await on.launch(failing, service(ends(0), 'Restart=on-failure', 'RestartSec=600'))
    await on.reaches(always, 'activating/auto-restart')
    await on.reaches(failing, 'inactive/dead')
    await on.stop(always)
    await on.reaches(always, 'inactive/dead')
  })

  promise('but not without end', machine, async (on) => {
    const a = on.name('a.service')
    const limit = ['StartLimitInterval=600', 'StartLimitBurst=3']
    await on.launch(a, service('ExecStart=/bin/false', 'Restart=always', 'RestartSec=100ms', ...limit))
    await on.reaches(a, 'failed/failed')
    await on.start(a)
    await on.pass(CLEARLY_MS)
    expect(on.shown(a)).toBe('failed/failed')
  })
}
