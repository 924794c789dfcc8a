// What may come between an order to the unit manager and its answer.

import { expect, test } from '@jest/globals'
import { Mailbox } from '../../runtime/mailbox.ts'
import { receive, send } from '../../runtime/operation.ts'
import { leaseRevoke } from '../../store/contract.ts'
import { destroyUnit } from '../registry/units.ts'
import { TTL_MS } from '../session/session-fixture.ts'
import { agentTrial, fileOf } from './agent-fixture.ts'

const UNIT = 'a.service'

/** A machine whose first order of that kind arrives only when the test lets it. */
function holdingUp(kind: 'load' | 'start') {
  const t = agentTrial()
  const { manager } = t.m0
  const order = manager[kind].bind(manager)
  const gate = new Mailbox<'open'>()
  Object.assign(manager, {
    *[kind](name: string, text: string) {
      Object.assign(manager, { [kind]: order })
      yield* receive(gate)
      return yield* order(name, text)
    },
  })
  const { session } = t.m0.daemon().parts
  t.pass(1000)
  const arrives = (): void => {
    t.m0.does(
      (function* () {
        yield* send(gate, 'open')
      })(),
    )
  }
  return { ...t, manager, session, arrives }
}

test('a start that is on its way while the fence closes and opens is refused, and ordered again with a new claim', () => {
  const t = holdingUp('start')
  t.create(UNIT, 'launched')
  t.schedule(UNIT, 'm0')
  t.pass(500)
  const mend = t.m0.computer.isolate()
  while (!t.m0.told.some(({ kind }) => kind === 'fleet.fenced')) t.pass(50)
  mend()
  t.pass(TTL_MS / 2)
  expect(t.session.lease).toBeDefined()
  t.arrives()
  expect([t.manager.orders.at(-1), t.manager.unit(UNIT)?.alive]).toEqual([`start ${UNIT}`, false])
  t.pass(2000)
  expect([t.claimant(UNIT), t.manager.unit(UNIT)?.alive]).toEqual(['m0', true])
})

test('a pass that has outlived its session gives no more orders', () => {
  const t = holdingUp('load')
  t.create(UNIT, 'launched', fileOf('a', 'Global=true\n'))
  const first = t.session.lease as string
  t.ask(t.operator, leaseRevoke(first))
  t.does(destroyUnit(UNIT), TTL_MS)
  expect(t.session.lease).not.toBe(first)
  t.arrives()
  t.pass(2000)
  expect(t.manager.orders.filter((order) => order !== 'reload')).toEqual([`load ${UNIT}`, `unload ${UNIT}`])
})
