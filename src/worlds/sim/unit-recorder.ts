// What the world says of the units on a simulated machine.

import type { Answering, Exit } from '../../fleet/manager/processes.ts'
import type { EventOf, MachineId, ServiceFact, UnitFact } from '../../history/event.ts'
import type { ProcessObserver } from './process-observer.ts'

/** @param assumed what was recorded as assumed already, on any machine: it is recorded once */
export function unitRecorder(
  machine: MachineId,
  world: { readonly record: (fact: UnitFact | ServiceFact) => void },
  assumed: Set<string>,
): ProcessObserver {
  /** Processes that have answered. */
  const answering = new Set<string>()
  const assume = (
    unit: string,
    program: string,
    more?: Pick<EventOf<'unit.assumed'>, 'isJob' | 'isGuard' | 'isAccount' | 'isStop'>,
  ): void => {
    // one image may be a job before its unit's start, and its app too
    const what = `${unit} ${more?.isJob === true} ${program}`
    if (assumed.has(what)) return
    assumed.add(what)
    world.record({ kind: 'unit.assumed', machine, unit, program, ...more })
  }
  return {
    up: (process, { unit, hash }) => world.record({ kind: 'unit.up', machine, unit, process, hash }),
    down: (process, { unit }, exit, asked) => {
      answering.delete(process)
      world.record({ kind: 'unit.down', machine, unit, process, how: exitWords(exit), ...(asked && { asked }) })
    },
    answers: (process, { unit }, how) => {
      const by = isAnswer(how) ? (WORDS[how.by] ?? how.by) : undefined
      if (by === '') return
      if (by !== undefined) {
        answering.add(process)
        world.record({ kind: 'unit.answers', machine, unit, process, by })
      } else if (answering.delete(process)) {
        world.record({ kind: 'unit.silent', machine, unit, process, why: 'nothing listens any more' })
      }
    },
    mainContainer: (is, unit, { name: container, id: containerId }) =>
      world.record({ kind: `unit.container-${is}`, machine, unit, container, containerId }),
    detached: (unit, container) => world.record({ kind: 'unit.detached', machine, unit, container }),
    detachedEnded: (unit, container, code) =>
      world.record({ kind: 'unit.detached-ended', machine, unit, container, code }),
    assumed: (unit, program) => assume(unit, program),
    takenForJob: (unit, program) => assume(unit, program, { isJob: true }),
    letPass: (unit, command) => assume(unit, command, { isGuard: true }),
    takenToStop: (unit, command) => assume(unit, command, { isStop: true }),
    hasAccount: (unit, account) => assume(unit, account, { isAccount: true }),
  }
}

/** How a process said that it has started, as events put it. Having forked, or being on D-Bus, does not count as answering. */
const WORDS: Readonly<Record<string, string>> = { notify: 'its word to systemd', dbus: '', fork: '' }

const isAnswer = (how: Answering): how is { readonly by: string } => how !== null && how !== 'silent'

const exitWords = (exit: Exit): string =>
  exit.kind === 'exited' ? `exited with ${exit.code}` : `killed by SIG${exit.signal}`
