// A leader election beside the lock daemon, with a lease that is longer than any time of the quick pace.

import * as seatrial from '../../index.ts'

const { leaseGrant, leaseKeepAlive, range, record, reference, sleep, txn } = seatrial

/** What keeps a leader from writing once it has been replaced: nothing, a read before the write, or a compare in it. */
type Fence = 'none' | 'read' | 'compare'

const LEADER = 'leader'
const isIn = (term: number) => ({ key: LEADER, target: 'mod-revision', relation: '=', operand: term }) as const

function* campaign(fence: Fence, afterMs: number): seatrial.Program<void> {
  yield* sleep(afterMs)
  for (; ; yield* sleep(3_000)) {
    const granted = yield* leaseGrant(20)
    if (granted.kind !== 'ok') continue
    const { lease } = granted.value
    const won = yield* txn({
      compares: [isIn(0)],
      then: [{ kind: 'put', key: LEADER, value: '', lease }],
      otherwise: [],
    })
    if (won.kind === 'ok' && won.value.succeeded) yield* lead(fence, lease, won.value.revision)
  }
}

function* lead(fence: Fence, lease: string, term: number): seatrial.Program<void> {
  for (;;) {
    const kept = yield* leaseKeepAlive(lease)
    if (kept.kind === 'fail' && kept.reason === seatrial.STORE_FAILURES.leaseNotFound) return
    yield* sleep(2_000)
    if (fence === 'read') {
      const read = yield* range({ key: LEADER })
      if (read.kind !== 'ok' || read.value.kvs[0]?.modRevision !== term) return
    }
    const compares = fence === 'compare' ? [isIn(term)] : []
    const wrote = yield* txn({ compares, then: [{ kind: 'put', key: 'state', value: '' }], otherwise: [] })
    if (wrote.kind !== 'ok' || !wrote.value.succeeded) return
    yield* record({ kind: 'leader.wrote', term, revision: wrote.value.revision })
  }
}

export const electing = (fence: Fence, afterMs = 0): seatrial.Platform => ({
  ...reference,
  name: 'electing',
  *lockDaemon(context, notices) {
    yield* seatrial.spawn('campaign', campaign(fence, afterMs))
    return yield* reference.lockDaemon(context, notices)
  },
})

export const termsInOrder: seatrial.Invariant = {
  id: 'terms-in-order',
  promise: 'No leader writes after its successor.',
  nature: 'safety',
  cases: 'write',
  judge({ events }) {
    const writes = seatrial.ownEvents(events)
    return seatrial.each(writes, ({ id, at, term, revision }) => {
      const successor = writes.find(
        (other) => Number(other['term']) > Number(term) && Number(other['revision']) < Number(revision),
      )
      return successor && { says: 'One did.', at, events: [successor.id, id] }
    })
  },
}
