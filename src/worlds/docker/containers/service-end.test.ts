import { expect, test } from '@jest/globals'
import { endOf, type Inspected, type Look } from './service-end.ts'

const state = (Status: string, ExitCode = 0) => ({ Status, ExitCode, Restarting: Status === 'restarting' }) as Inspected

function said(look: Partial<Look>): string {
  const usual = { restarts: 0, isAgain: false, ageMs: 600, isWell: undefined, isServer: false, leftMs: 60_000 }
  const end = endOf({ state: state('running'), mustStay: false, ...usual, ...look })
  return end.kind === 'down' ? end.how : end.kind
}

const LOOPS = { restarts: 9, isAgain: true }

test.each<[string, Partial<Look>, string]>([
  ['that nothing has happened to', {}, 'up'],
  ['that has failed', { state: state('exited', 7) }, 'ended with 7'],
  ['that has done its work', { state: state('exited'), isAgain: true }, 'up'],
  ['that does its work again and again', { state: state('restarting'), ...LOOPS }, 'up'],
  [
    'with a port that ends well after a kill',
    { state: state('exited'), isAgain: true, isServer: true },
    'ended with 0',
  ],
  ['that is to stay, and ends well by itself', { state: state('exited'), mustStay: true }, 'ended with 0'],
  ['just after a kill', { isAgain: true, ageMs: 2_000 }, 'not-yet'],
  ['some time after it', { isAgain: true, ageMs: 5_000 }, 'up'],
  ['that its policy has just started', { ...LOOPS, ageMs: 8_000 }, 'not-yet'],
  ['that has stayed since', { ...LOOPS, ageMs: 10_000 }, 'up'],
  ['that was started just in time', { ...LOOPS, ageMs: 8_000, leftMs: -7_000 }, 'not-yet'],
  ['that was started too late', { ...LOOPS, leftMs: -1_000 }, 'ends again and again, 9 times so far'],
  ['that waits for its next start', { ...LOOPS, state: state('restarting', 1) }, 'not-yet'],
  ['that still does', { ...LOOPS, state: state('restarting', 1), leftMs: -1 }, 'ends again and again, last with 1'],
  ['whose check fails', { isWell: false }, 'not-yet'],
  ['whose check still fails', { isWell: false, leftMs: -1 }, 'is not healthy'],
  ['whose check passes', { isWell: true, isAgain: true, ageMs: 5_000 }, 'up'],
])('a service %s', (_, look, end) => expect(said(look)).toBe(end))
