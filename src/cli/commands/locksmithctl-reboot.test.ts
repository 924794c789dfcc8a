import { describe, expect, test } from '@jest/globals'
import { fail, ok, unknown } from '../../runtime/operation.ts'
import { FAILURES } from '../../store/contract.ts'
import { LocksmithctlBench, ME } from './locksmithctl-fixture.ts'

describe('locksmithctl reboot', () => {
  test('is for root', async () => {
    const ctl = new LocksmithctlBench()
    ctl.root = false
    expect(await ctl.run('reboot')).toBe(1)
    expect(ctl.errors).toEqual(['Must be root to initiate reboot.'])
    expect([ctl.reboots, ctl.document()]).toEqual([0, null])
  })

  test('takes the lock, then reboots, and keeps it', async () => {
    const ctl = new LocksmithctlBench()
    expect(await ctl.run('reboot')).toBe(0)
    expect(ctl.reboots).toBe(1)
    expect(ctl.holdersAtReboot).toMatchObject({ holders: [ME] })
    expect(ctl.document()).toMatchObject({ holders: [ME] })
  })

  test('does not reboot without the lock', async () => {
    const ctl = new LocksmithctlBench()
    ctl.hold(['a'], 1)
    expect(await ctl.run('reboot')).toBe(1)
    ctl.hold([], 1)
    ctl.onWrite = 'lost'
    expect(await ctl.run('reboot')).toBe(1)
    expect(ctl.errors).toEqual([
      'Error locking: semaphore is at 0',
      'Error locking: no answer in time (it may have happened: see the status)',
    ])
    expect(ctl.reboots).toBe(0)
  })

  test('gives the lock back when the reboot is refused', async () => {
    const ctl = new LocksmithctlBench()
    ctl.onReboot = fail('Access denied')
    expect(await ctl.run('reboot')).toBe(1)
    expect(ctl.errors).toEqual(['Error rebooting: Access denied'])
    expect(ctl.document()).toMatchObject({ holders: [] })
  })

  test('a slot that it held before is not enough: its daemon may be about to give it back', async () => {
    const ctl = new LocksmithctlBench()
    ctl.hold([ME], 1)
    expect(await ctl.run('reboot')).toBe(1)
    expect(ctl.reboots).toBe(0)
    expect(ctl.errors).toEqual(['Error locking: holder exists'])
    expect(ctl.document()).toMatchObject({ holders: [ME] })
  })

  test('keeps the lock when it is not known whether it reboots', async () => {
    const ctl = new LocksmithctlBench()
    ctl.onReboot = unknown('systemctl was ended by SIGTERM')
    expect(await ctl.run('reboot')).toBe(1)
    expect(ctl.errors).toEqual([
      'Error rebooting: systemctl was ended by SIGTERM; the slot is kept, for it may reboot yet',
    ])
    expect(ctl.document()).toMatchObject({ holders: [ME] })
  })

  test('says also that the lock could not be given back', async () => {
    const ctl = new LocksmithctlBench()
    ctl.reboot = async () => {
      ctl.bad.set('http://e0:2379', fail(FAILURES.unreachable))
      return fail('Access denied')
    }
    expect(await ctl.run('reboot')).toBe(1)
    expect(ctl.errors).toEqual(['Error rebooting: Access denied', 'Error unlocking: unreachable'])
  })
})

describe('locksmithctl send-need-reboot', () => {
  const control = 'http://m0:7070'

  test('asks the machine', async () => {
    const ctl = new LocksmithctlBench()
    expect(await ctl.run('send-need-reboot', undefined, { control })).toBe(0)
    expect(ctl.told).toEqual([{ url: control, host: control, service: 'control', body: 'reboot', withinMs: 100 }])
    expect(ctl.printed).toEqual(['will reboot'])
  })

  test('an address that is no URL is wrong usage', async () => {
    const ctl = new LocksmithctlBench()
    expect(await ctl.run('send-need-reboot', undefined, { control: '127.0.0.1:7070' })).toBe(2)
    expect([ctl.told, ctl.errors]).toEqual([[], [expect.stringContaining('http://')]])
  })

  test('needs to know where', async () => {
    const ctl = new LocksmithctlBench()
    expect(await ctl.run('send-need-reboot')).toBe(2)
    expect(ctl.errors).toEqual(['send-need-reboot needs --control <url>: where the machine serves its control'])
  })

  test.each([
    [fail('unreachable'), 'Error sending need-reboot: unreachable'],
    [ok({ error: 'unknown request' }), 'Error sending need-reboot: {"error":"unknown request"}'],
  ])('%j is a failure', async (answer, error) => {
    const ctl = new LocksmithctlBench()
    ctl.onTell = answer
    expect(await ctl.run('send-need-reboot', undefined, { control })).toBe(1)
    expect(ctl.errors).toEqual([error])
  })
})
