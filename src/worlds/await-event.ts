// How both worlds answer the conductor's request to wait for an event. A schedule of ten thousand steps has as many waiters at
// once, nearly all for one kind of event on one machine: so they are kept by kind and machine, and are shown those events alone.

import type { Event, MachineId } from '../history/event.ts'
import type { Recorder } from '../history/recorder.ts'
import { type Trigger, triggersOf } from '../history/triggers.ts'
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
  const forKinds = new Map<Trigger['on'], ByMachine>()
  let began = 0
  recorder.listen((event) => {
    // a copy: who begins to wait meanwhile is shown the next event, not this one
    const waiters = [...forAnything]
    if (forKinds.size > 0) for (const { on, machine } of triggersOf(event)) addFor(machine, forKinds.get(on), waiters)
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

function addFor(about: MachineId | undefined, byMachine: ByMachine | undefined, waiters: Waiter[]): void {
  if (byMachine === undefined) return
  const before = waiters.length
  for (const machine of about === undefined ? [undefined] : [undefined, about]) {
    for (const waiter of byMachine.get(machine) ?? []) waiters.push(waiter)
  }
  if (waiters.length > before) waiters.sort(inOrder)
}

const inOrder = (one: Waiter, other: Waiter): number => one.order - other.order

function show(event: Event, waiter: Waiter): void {
  if (!waiter.among.has(waiter) || (waiter.reply.open && !waiter.until(event))) return
  waiter.among.delete(waiter)
  waiter.reply.answer(event)
}
