import { expect, test } from '@jest/globals'
import { type Program, sleep, spawn } from '../../runtime/operation.ts'
import { ServerBench } from './fixture.ts'
import { answerUnlessHeldBack } from './held-back.ts'
import { type FleetLockOperation, type FleetLockReply, PROTOCOL_HEADER, requestOf } from './protocol.ts'
import { answer } from './server.ts'
import { inItsOrder } from './steady-first.ts'

const theirs: typeof answer = (request, config) => answer(request, config)

test.each([
  ['the reference', answer, ['/v1/steady-state', '/v1/pre-reboot']],
  ['the reference with a check', answerUnlessHeldBack, ['/v1/steady-state', '/v1/pre-reboot']],
  ['another platform', theirs, ['/v1/pre-reboot', '/v1/steady-state']],
])('the order in which %s answers a slow steady-state and a pre-reboot after it', (_, subject, order) => {
  const answered: string[] = []
  const answering = inItsOrder(subject, function* ({ path }): Program<FleetLockReply> {
    yield* sleep(path.endsWith('steady-state') ? 100 : 1)
    answered.push(path)
    return { status: 200 }
  })
  const ask = (operation: FleetLockOperation) => {
    const { path, headers, body } = requestOf(operation, 'm', 'g')
    return spawn(operation, answering({ method: 'POST', path, header: headers[PROTOCOL_HEADER], body }))
  }
  new ServerBench().run(
    (function* () {
      yield* ask('steady-state')
      yield* sleep(10)
      yield* ask('pre-reboot')
      yield* sleep(1_000)
    })(),
  )
  expect(answered).toEqual(order)
})
