import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { setImmediate as turn } from 'node:timers/promises'
import { describe, expect, test } from '@jest/globals'
import {
  HOST_LABEL,
  isLive,
  JOB_LABEL,
  NAMESPACE_LABEL,
  PID_LABEL,
  type ProcessInfo,
  RUN_LABEL,
  runLabels,
  thisProcess,
} from './run-labels.ts'

const HOUR_MS = 3_600_000
const observer: ProcessInfo = {
  host: 'here',
  pid: 10,
  nowMs: 100 * HOUR_MS,
  startOf: (pid) => (pid === 20 ? 90 * HOUR_MS : undefined),
}
const by = (pid: number, host = 'here') => ({ [RUN_LABEL]: 'r', [PID_LABEL]: String(pid), [HOST_LABEL]: host })

describe('whether the run that made a thing lives', () => {
  test('another process that runs does', () => {
    expect(isLive(by(20), 95 * HOUR_MS, observer)).toBe(true)
  })

  test('one that ended does not', () => {
    expect(isLive(by(30), 95 * HOUR_MS, observer)).toBe(false)
  })

  test('one that is younger than the thing only inherited the number', () => {
    expect(isLive(by(20), 80 * HOUR_MS, observer)).toBe(false)
  })

  test('this process may sweep its own', () => {
    expect(isLive(by(10), 95 * HOUR_MS, observer)).toBe(false)
  })

  test("another host's is given the benefit of the doubt for six hours", () => {
    expect(isLive(by(30, 'there'), 95 * HOUR_MS, observer)).toBe(true)
    expect(isLive(by(30, 'there'), 93 * HOUR_MS, observer)).toBe(false)
  })

  test('and so is a process in another PID name space, whatever has its number here', () => {
    const job = { ...by(30), [NAMESPACE_LABEL]: 'pid:[2]' }
    const self = { ...observer, namespace: 'pid:[1]' }
    expect(isLive(job, 95 * HOUR_MS, self)).toBe(true)
    expect(isLive(job, 93 * HOUR_MS, self)).toBe(false)
    expect(isLive(job, 95 * HOUR_MS, { ...self, namespace: 'pid:[2]' })).toBe(false)
    expect(isLive(by(20), 95 * HOUR_MS, self)).toBe(true) // as earlier releases labelled it
  })

  test('a job in a container lives for as long as that runs', () => {
    const job = { ...by(30, 'there'), [JOB_LABEL]: 'c1' }
    expect(isLive(job, 1 * HOUR_MS, { ...observer, jobs: new Set(['c1']) })).toBe(true)
    expect(isLive(job, 99 * HOUR_MS, { ...observer, jobs: new Set(['c2']) })).toBe(false)
  })

  test('a thing that does not say whose it is belongs to nobody', () => {
    expect(isLive({ [RUN_LABEL]: 'r' }, 99 * HOUR_MS, observer)).toBe(false)
  })

  test('the labels of a run are read back by the same rules', () => {
    const me = thisProcess()
    expect(isLive(runLabels('r'), me.nowMs, { ...me, pid: me.pid + 1 })).toBe(true)
    expect(isLive(runLabels('r'), me.nowMs, me)).toBe(false)
  })
})

const onLinux = process.platform === 'linux' ? test : test.skip

onLinux('a process that was killed has ended, though its parent has not asked how', async () => {
  const parent = spawn('sh', ['-c', 'sleep 60 & echo $!; exec sleep 60'])
  try {
    const pid = Number(String(await once(parent.stdout, 'data')))
    const stat = (of: number | undefined): string => readFileSync(`/proc/${of}/stat`, 'utf8')
    while (!stat(parent.pid).includes('(sleep)')) await turn() // the shell would ask
    expect(thisProcess().startOf(pid)).toBeGreaterThan(0)
    process.kill(pid, 'SIGKILL')
    while (!stat(pid).includes(') Z ')) await turn()
    expect(thisProcess().startOf(pid)).toBeUndefined()
  } finally {
    parent.kill()
  }
})
