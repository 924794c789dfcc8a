import { expect, test } from '@jest/globals'
import type { Platform } from '../../machine/platform.ts'
import { reference } from '../../machine/reference.ts'
import { Batches } from '../draws.ts'
import { recordNow } from '../trial.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import { checkedPieces } from './pieces.ts'
import { unusedPieces } from './unused-pieces.ts'

const PIECES = ['chooseSlot', 'proveBoot', 'lockDaemon', 'updateEngine', 'openUpdates', 'answerFleetLock', 'fleet']
const called = new Set<string>()

/** The reference, with these pieces as its own. */
function mine(...pieces: string[]): Platform {
  const telling = (name: string, piece: object) =>
    new Proxy(piece as () => unknown, {
      apply: (target, self, given) => called.add(name) && Reflect.apply(target, self, given),
    })
  const own = pieces.map((name) => [
    name,
    name === 'fleet'
      ? { ...reference.fleet, agent: telling(name, reference.fleet.agent) }
      : telling(name, Reflect.get(reference, name)),
  ])
  return checkedPieces({ ...reference, name: 'mine', ...Object.fromEntries(own) })
}

const plain = { topology: cluster({ both: 3 }) }

test('the pieces that are warned of are those that a trial never calls', () => {
  const ever = new Set<string>()
  for (const schedule of new Batches({ pace: 'quick', maxSteps: 4 }, 1).at(0)) {
    called.clear()
    recordNow(simWorld, schedule, mine(...PIECES))
    expect(new Set(PIECES.filter((piece) => unusedPieces(mine(piece), [schedule]).length === 0))).toEqual(called)
    for (const piece of called) ever.add(piece)
  }
  expect(ever).toEqual(new Set(PIECES))
})

test('it names the pieces, and what they lack', () => {
  expect(unusedPieces(mine('updateEngine', 'fleet'), [{ updates: 'never', fleet: 'never' }])).toEqual([
    'nothing of "mine" runs here (updateEngine, fleet), only the reference: no machine has a channel, and no machine runs units',
  ])
})

test('a real program is a piece too', () => {
  const platform = { ...reference, programs: { fleetlock: () => ({ port: 80 }), etcd: undefined } }
  expect(unusedPieces(platform, [plain])).toEqual([expect.stringContaining('(programs.fleetlock)')])
})

test.each([
  ['the reference', reference, [plain]],
  ['a copy of it', { ...reference, name: 'copy', fleet: { ...reference.fleet } }, [plain]],
  ['one without a fleet', checkedPieces({ ...reference, fleet: undefined as never }), [plain]],
  ['one of which another piece runs', mine('updateEngine', 'lockDaemon'), [plain]],
  ['one that some drawn clusters use', mine('answerFleetLock'), [{}]],
  ['one that the second cluster uses', mine('fleet'), [plain, { fleet: 'always' as const }]],
])('nothing is said of %s', (_, platform, clusters) => {
  expect(unusedPieces(platform, clusters)).toEqual([])
})
