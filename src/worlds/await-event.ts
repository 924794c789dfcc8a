// How both worlds answer the conductor's request to wait for an event. A schedule of ten thousand steps has as many waiters at
// once, nearly all for one kind of event on one machine: so they are kept by kind and machine, and are shown those events alone.

import type { Event, MachineId } from '../history/event.ts'
import type { Recorder } from '../history/recorder.ts'
import type { Reply } from '../runtime/host.ts'
import type { AwaitRequest } from './world.ts'

interface Waiter {
  readonly until: (event: Event) => boolean
  readonly reply: Reply
  /** They are shown an event in the order in which they began to wait. */
  readonly order: number
  readonly among: Set<Waiter>
}

/** Undefined: any machine. */
type ByMachine = Map<MachineId | undefined, Set<Waiter>>

/** Answers with the first event from now on that will do; forgets whoever waits no more. */
export function awaitEvent(recorder: Recorder): (request: AwaitRequest, reply: Reply) => void {
  const forAnything = new Set<Waiter>()
  const forKinds = new Map<Event['kind'], ByMachine>()
  let began = 0
  recorder.listen((event) => {
    // a copy: who begins to wait meanwhile is shown the next event, not this one
    const waiters = [...forAnything]
    addFor(event, forKinds.get(event.kind), waiters)
    if (isServersGrant(event)) addFor(event, forKinds.get('lock.granted'), waiters)
    for (const waiter of waiters) show(event, waiter)
  })
  return ({ until, of, about }, reply) => {
    let among = forAnything
    if (of !== undefined) {
      const byMachine: ByMachine = forKinds.get(of) ?? new Map()
      among = byMachine.get(about) ?? new Set()
      forKinds.set(of, byMachine.set(about, among))
    }
    among.add({ until, reply, order: began++, among })
  }
}

function addFor(event: Event, byMachine: ByMachine | undefined, waiters: Waiter[]): void {
  if (byMachine === undefined) return
  for (const machine of new Set([undefined, whoseIs(event)])) {
    for (const waiter of byMachine.get(machine) ?? []) waiters.push(waiter)
  }
  waiters.sort(inOrder)
}

/** A machine that asks a FleetLock server records no grant, of which it learns no revision. It reboots as soon as it has one. */
const isServersGrant = (event: Event): boolean => event.kind === 'reboot.started' && event.strategy === 'fleetlock'

const inOrder = (one: Waiter, other: Waiter): number => one.order - other.order

function show(event: Event, waiter: Waiter): void {
  if (!waiter.among.has(waiter) || (waiter.reply.open && !waiter.until(event))) return
  waiter.among.delete(waiter)
  waiter.reply.answer(event)
}

/** The machine that an event is about, if it is about one. */
function whoseIs(event: Event): MachineId | undefined {
  if (event.kind === 'lock.granted') return event.holder
  if (event.kind === 'lock.attempt') return event.by
  return 'machine' in event ? event.machine : undefined
}
