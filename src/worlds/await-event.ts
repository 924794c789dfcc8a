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

/** Answers with the first event from now on that will do; forgets whoever waits no more. */
export function awaitEvent(recorder: Recorder): (request: AwaitRequest, reply: Reply) => void {
  const forAnything = new Set<Waiter>()
  /** By kind of event, then by machine; undefined: any machine. */
  const forKinds = new Map<Event['kind'], Map<MachineId | undefined, Set<Waiter>>>()
  let began = 0
  recorder.listen((event) => {
    // a copy: who begins to wait meanwhile is shown the next event, not this one
    const waiters = [...forAnything]
    const byMachine = forKinds.get(event.kind)
    if (byMachine !== undefined) {
      for (const machine of new Set([undefined, whoseIs(event)]))
        for (const waiter of byMachine.get(machine) ?? []) waiters.push(waiter)
      waiters.sort(inOrder)
    }
    for (const waiter of waiters) show(event, waiter)
  })
  return ({ until, of, about }, reply) => {
    let among = forAnything
    if (of !== undefined) {
      const byMachine = forKinds.get(of) ?? new Map<MachineId | undefined, Set<Waiter>>()
      among = byMachine.get(about) ?? new Set()
      forKinds.set(of, byMachine.set(about, among))
    }
    among.add({ until, reply, order: began++, among })
  }
}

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
