import { expect, test } from '@jest/globals'
import { runTrialNow, type Tried } from '../../harness/trial.ts'
import { reference } from '../../machine/reference.ts'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { unitsOfFolder } from '../../schedule/with-units.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { idleTrial, notRunning, whyIdle } from './calm-trial.ts'

const topology = { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) }
const web = { name: 'web@.service', text: '[Service]\nExecStart=/usr/bin/app\n' }
const db = { name: 'db.service', text: `${web.text}[X-Fleet]\nMachineMetadata=role=db\n` }

test('a unit that no machine takes is named before a hunt, and whether others run', () => {
  const why = expect.stringMatching(/^db\.service has not run: no machine can take it/)
  expect(notRunning({ topology, unitFiles: [web] })).toBeUndefined()
  expect(notRunning({ topology, unitFiles: [web, db] })).toEqual({ why, isAll: false })
  expect(notRunning({ topology, unitFiles: [db] })).toEqual({ why, isAll: true })
  const global = { ...db, text: `${db.text}Global=true\n` }
  expect(notRunning({ topology, unitFiles: [web, global] })).toEqual({ why, isAll: false })
})

const served = (name: string, flags: string) => ({
  name,
  text: `[Service]\nExecStart=/usr/bin/docker run --rm ${flags} nginx\n`,
})

test('without a cluster each unit has a machine that suits it, and none is in another’s way', () => {
  const rivals = ['a', 'b', 'c', 'd'].map((name) => served(`${name}.service`, '-p 80:80'))
  expect(notRunning({ unitFiles: [db, web, ...rivals] })).toBeUndefined()
  expect(notRunning({ topology, unitFiles: rivals })?.why).toContain('port is already allocated')
})

test('a unit that takes minutes to start has them, however short the cluster’s runs are', () => {
  const slow = { ...web, text: `${web.text}TimeoutStartSec=0\nExecStartPre=/usr/bin/sleep 600\n` }
  expect(notRunning({ topology, tuning: QUICK, unitFiles: [slow] })).toBeUndefined()
})

test('a unit that fails is named with the variables that it lacks, unless it need not run', () => {
  const unitFiles = [web, served('a.service', '-m ${MEMORY} -e A=$${B} -e C=$D $OPTIONS')]
  expect(notRunning({ unitFiles })?.why).toMatch(/^a\.service failed .*"-m" flag.* \(not set: MEMORY, OPTIONS\)$/)
  expect(notRunning({ unitFiles, needNotRun: ['a.service'] })).toBeUndefined()
})

test.each([
  ['on machines of their own', {}],
  ['on members of the store', { topology, tuning: QUICK }],
])('a unit that does not come back after a power cut is shown with that, %s', (_, own) => {
  const run = 'ExecStart=/usr/bin/docker run --name web nginx\nExecStopPost=/usr/bin/docker rm -f web\n'
  const idle = (lines: string, without: 'power-cut'[] = []) =>
    idleTrial({ ...own, without, unitFiles: [{ name: 'web.service', text: `[Service]\n${lines}` }] }, (schedule) =>
      runTrialNow(simWorld, schedule, reference),
    )
  const tried = idle(run)!
  expect(tried.schedule.name).toBe('after-a-power-cut')
  expect(whyIdle(tried)).toMatch(/^web\.service had run, and is down in the end: .* name "\/web" is already in use/)
  expect(idle(run, ['power-cut'])).toBeUndefined()
  expect(idle(`ExecStartPre=-/usr/bin/docker rm web\n${run}`)).toBeUndefined()
})

const backups = (command: string, at = '') => [
  {
    name: `db${at}.service`,
    text: '[Service]\nExecStartPre=-/usr/bin/docker rm -f db\nExecStart=/usr/bin/docker run --name db postgres\n',
  },
  {
    name: `backup${at}.service`,
    text: `[Unit]\nRequisite=db${at && '@%i'}.service\n[Service]\nType=oneshot\nExecStart=${command}\n[X-Fleet]\nMachineOf=db${at && '@%i'}.service\n`,
  },
  {
    name: `backup${at}.timer`,
    text: `[Timer]\nOnCalendar=yearly\n[X-Fleet]\nMachineOf=backup${at && '@%i'}.service\n`,
  },
]

test.each(['', '@'])('the job of backup%s.timer is tried once all else is up, and is not started by a boot', (at) => {
  const runs: Tried[] = []
  const play = (schedule: Schedule) => runs[runs.push(runTrialNow(simWorld, schedule, reference)) - 1]!
  const folder = unitsOfFolder(backups('/usr/bin/docker exec db pg_dumpall', at))
  expect(notRunning(folder)).toBeUndefined()
  expect(idleTrial(folder, play)).toBeUndefined()
  const ranIt = ({ recording }: Tried) =>
    recording.events.some((event) => event.kind === 'unit.up' && event.unit.startsWith('backup'))
  expect(runs.map((run) => [run.schedule.name, ranIt(run)])).toEqual([
    ['without-faults', false],
    ['jobs-by-hand', true],
    ['after-a-power-cut', false],
  ])
})

test('a job that would fail when its timer elapses is named, also where a cluster’s file only loads it', () => {
  const folder = unitsOfFolder(backups('/usr/bin/docker exec database pg_dumpall'))
  const why = expect.stringMatching(/^backup\.service failed .*No such container: database/)
  expect(notRunning(folder)).toEqual({ why, isAll: false })
  expect(notRunning({ ...folder, needNotRun: ['backup.service'] })).toEqual({ why, isAll: false })
})

test('a unit that keeps rebooting its machines is not said to have no place', () => {
  const text = '[Service]\nType=oneshot\nExecStart=/usr/bin/systemctl reboot\n[X-Fleet]\nGlobal=true\n'
  expect(notRunning({ unitFiles: [{ name: 'reboot.service', text }] })).toBeUndefined()
})

test.each([
  ['OnFailure', /^no other unit starts after\.service$/],
  ['OnSuccess', /^after\.service failed .*false exited with 1/],
])('a unit that %s= names is left to that, and named where it has not run', (setting, why) => {
  const job = (command: string) => `[Service]\nType=oneshot\nExecStart=${command}\n[X-Fleet]\nGlobal=true\n`
  const folder = unitsOfFolder([
    { name: 'first.service', text: `[Unit]\n${setting}=after.service\n${job('/usr/bin/sleep 1')}` },
    { name: 'after.service', text: job('/usr/bin/false') },
  ])
  expect(notRunning(folder)).toEqual({ why: expect.stringMatching(why), isAll: false })
  expect(idleTrial(folder, (schedule) => runTrialNow(simWorld, schedule, reference))).toBeUndefined()
})
