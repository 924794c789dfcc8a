// What is promised of unit files: how they come, what they are read for, and how they go.

import { expect } from '@jest/globals'
import { parseUnitFile } from '../../../fleet/unit-file/parse.ts'
import {
  APP_PORT,
  BRIEFLY,
  CLEARLY_MS,
  ENDLESSLY,
  PATIENT,
  promise,
  service,
  SLEEPS,
  type Trial,
  unit,
  type UnitMachine,
} from './bench.ts'

export function filePromises(machine: () => UnitMachine): void {
  promise('a unit is loaded, started, stopped and unloaded', machine, async (on) => {
    const a = on.name('a.service')
    const text = service(SLEEPS)
    await on.put({ [a]: text })
    expect(on.unit(a)).toMatchObject({
      hash: expect.stringMatching(/^[0-9a-f]{40}$/),
      options: parseUnitFile(text),
      state: { load: 'loaded', active: 'inactive', sub: 'dead' },
      alive: false,
      started: false,
    })
    expect((await on.start(a)).kind).toBe('ok')
    await on.reaches(a, 'active/running')
    expect(on.unit(a)).toMatchObject({ alive: true, started: true })
    expect((await on.stop(a)).kind).toBe('ok')
    await on.reaches(a, 'inactive/dead')
    expect(on.unit(a)).toMatchObject({ alive: false, started: true })
    await on.unload(a)
    await on.reaches(a, 'gone')
  })

  promise('a unit that is not there is neither started nor stopped, and may be unloaded', machine, async (on) => {
    const a = on.name('a.service')
    expect([(await on.start(a)).kind, (await on.stop(a)).kind, (await on.unload(a)).kind]).toEqual([
      'fail',
      'fail',
      'ok',
    ])
  })

  promise('a text that is no unit file is not loaded', machine, async (on) => {
    const a = on.name('a.service')
    expect((await on.machine.run(on.machine.manager.load(a, '[Service'))).kind).toBe('fail')
    expect(on.shown(a)).toBe('gone')
  })

  promise('a new text changes nothing of what runs, and counts at the next start', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(a, service(`ExecStart=/usr/bin/app --port ${APP_PORT}`))
    await on.serves(true)
    const old = on.unit(a)?.hash
    await on.put({ [a]: service(SLEEPS) })
    expect([on.shown(a), on.unit(a)?.started, on.unit(a)?.hash === old]).toEqual(['active/running', false, false])
    await on.serves(true)
    await on.stop(a)
    await on.reaches(a, 'inactive/dead')
    await on.start(a)
    await on.reaches(a, 'active/running')
    await on.serves(false)
  })

  promise('a unit that is unloaded is there until it has stopped', machine, async (on) => {
    const [held, brief] = await slowToStop(on)
    await on.unload(held)
    expect(await on.takes('unload', brief, 'gone')).toBeGreaterThanOrEqual(CLEARLY_MS)
    expect(on.unit(held)).toMatchObject({ alive: true })
  })

  promise('one that is loaded again meanwhile waits for the end of the one before', machine, async (on) => {
    const [held, brief] = await slowToStop(on)
    const [oldHeld, oldBrief] = [on.unit(held)?.hash, on.unit(brief)?.hash]
    for (const name of [held, brief]) {
      await on.unload(name)
      await on.launch(name, service('ExecStart=/bin/sleep 1000'))
    }
    await on.until('the new one is to run', () => {
      return on.unit(brief)?.hash !== oldBrief && on.shown(brief) === 'active/running'
    })
    expect(on.unit(held)?.hash).toBe(oldHeld)
  })

  promise('what systemd does not know or cannot read is passed over', machine, async (on) => {
    const a = on.name('a.service')
    const about = ['Description=a', 'NoSuchSetting=1', 'StartLimitBurst=many']
    const lines = [
      SLEEPS,
      'RestartSec=soon',
      'Restart=perhaps',
      'Type=unheard-of',
      'Environment=1x',
      'KillSignal=SIGNO',
    ]
    await on.launch(a, unit(about, ...lines, '[X-Fleet]', 'Conflicts=b*.service', '[Install]', 'WantedBy=a.target'))
    await on.reaches(a, 'active/running')
  })

  promise('a service that makes no sense has a bad setting, and is not started', machine, async (on) => {
    const [none, two, again] = [on.name('none.service'), on.name('two.service'), on.name('again.service')]
    await on.put({
      [none]: service('Restart=always'),
      [two]: service('ExecStart=/bin/true', 'ExecStart=/bin/true'),
      [again]: service('Type=oneshot', 'Restart=always', 'ExecStart=/bin/true'),
    })
    for (const name of [none, two, again]) {
      const { kind } = await on.start(name)
      expect([kind, on.unit(name)?.state]).toEqual(['fail', { load: 'bad-setting', active: 'inactive', sub: 'dead' }])
    }
  })
}

/** Two units that run: one whose stop does not end, and one whose stop takes a while. */
async function slowToStop(on: Trial): Promise<readonly [held: string, brief: string]> {
  const [held, brief] = [on.name('held.service'), on.name('brief.service')]
  await on.launch(held, service(SLEEPS, PATIENT, `ExecStop=${ENDLESSLY}`))
  await on.launch(brief, service(SLEEPS, `ExecStop=${BRIEFLY}`))
  for (const name of [held, brief]) await on.reaches(name, 'active/running')
  return [held, brief]
}
