// One trial of containers: the services start, the workload runs while faults come and go, all is mended, and the workload
// looks at what is left.

import { CannotDo, type ContainerHands, type Down, HostCannotDo, type InForce } from '../contract.ts'
import type { WorkloadEvent } from '../workload/events.ts'
import { judge, type PromiseVerdict, type WorkloadJudgement } from '../workload/judge.ts'
import { type Clock, Workload } from '../workload/workload.ts'
import { misfit } from './codec.ts'
import { type EarlierRun, whyNotTriedAgain } from './earlier.ts'
import { beginOf, cutShortIn, type TrialEvent } from './events.ts'
import type { StartSubject, Subject } from './ports.ts'
import { type Restarted, Restarts } from './restarts.ts'
import { endOf, type FaultSchedule, type FaultStep, RECOVERS_MS, stops } from './schedule.ts'

export interface Trial {
  readonly schedule: FaultSchedule
  readonly services: readonly string[]
  readonly events: readonly TrialEvent[]
  readonly judgement: WorkloadJudgement
  /** Which services were not there in the end, in words. Absent: all were. */
  readonly gone?: readonly string[]
  /** How often services have ended by themselves and were started again. Absent: none has. */
  readonly restarted?: Restarted
  /** The end of what each service printed. */
  readonly logs: Readonly<Record<string, string>>
}

export interface TrialOptions {
  readonly start: StartSubject
  readonly clock: Clock
  /** Gives the trial up. */
  readonly signal: AbortSignal
  readonly onEvent?: ((event: TrialEvent) => void) | undefined
  /** Told of the workload's executables, those of all its templates. */
  readonly onListed?: (executables: readonly string[]) => void
  /** The run that this one plays again. */
  readonly earlier?: EarlierRun | undefined
}

/** The schedule names what these services are not. */
export class ScheduleMisfit extends Error {
  readonly code = 'SCHEDULE_MISFIT'
}

export const brokenIn = ({ judgement }: Pick<Trial, 'judgement'>): readonly PromiseVerdict[] =>
  judgement.promises.filter(({ verdict }) => verdict === 'violated')

/** How many of its faults were in force, and not cut short. */
export const faultsIn = ({ events }: Trial): number =>
  events.filter(({ kind }) => kind === 'fault.started').length - cutShortIn(events).size

/** The faults that may have broken a promise. One acts before it is seen to, so it counts from when it was due. */
export function suspectsOf({ schedule, events }: Trial, brokenAt = Infinity): readonly FaultStep[] {
  const started = new Set(events.flatMap((event) => (event.kind === 'fault.started' ? [event.step] : [])))
  const storm = beginOf('storm', events)
  return schedule.steps.filter(({ atMs }, index) => started.has(index + 1) && storm + atMs <= brokenAt)
}

/**
 * Where the harness fails after a promise broke, the trial is handed over all the same, as one that says nothing.
 * @throws ScheduleMisfit; the signal's reason when it is given up; whatever else the engine and the workload throw
 */
export async function runTrial(schedule: FaultSchedule, options: TrialOptions): Promise<Trial> {
  const { start, signal, onEvent } = options
  signal.throwIfAborted()
  const events: TrialEvent[] = []
  const tell = (event: TrialEvent): void => {
    events.push(event)
    onEvent?.(event)
  }
  let services: readonly string[] = []
  let trial: Trial | undefined
  try {
    await using subject = await start(signal)
    services = subject.services
    const restarts = new Restarts()
    const countRestarts = (service: string) => restarts.take(subject, service)
    const world = { clock: sinceNow(options.clock), signal, tell, countRestarts }
    const judgement = await conduct(schedule, subject, events, world, options)
    trial = { schedule, services, events, judgement, logs: {} }
    const gone = (await subject.gone?.()) ?? []
    for (const service of services) await countRestarts(service)
    const restarted = restarts.all
    trial = { ...trial, ...(gone.length > 0 && { gone }), ...(restarted && { restarted }), logs: await logsOf(subject) }
    return trial
  } catch (error) {
    const judgement = { ...judge(events.filter(isOfWorkload)), unready: `the harness failed (${reasonOf(error)})` }
    trial ??= { schedule, services, events, judgement, logs: {} }
    if (signal.aborted || brokenIn(trial).length === 0) throw error
    return trial
  }
}

/** @param events those that were told */
async function conduct(
  schedule: FaultSchedule,
  subject: Subject,
  events: readonly TrialEvent[],
  world: Omit<World, 'listen'>,
  { earlier, onListed }: TrialOptions,
): Promise<WorkloadJudgement> {
  const { clock, signal, tell } = world
  const { services, runner, hands } = subject
  const problem = misfit(schedule, services)
  if (problem !== undefined) throw new ScheduleMisfit(problem)
  const workload = await Workload.read({ runner, seed: schedule.seed, clock, tell, signal, ran: earlier?.ran })
  onListed?.(workload.executables)
  tell({ kind: 'phase', at: clock.now(), phase: 'prepare' })
  const ready = await workload.begin()
  signal.throwIfAborted()
  if (ready) {
    tell({ kind: 'phase', at: clock.now(), phase: 'storm' })
    await using storm = new Storm(schedule, hands, { ...world, listen: () => workload.listen() })
    await workload.run(storm.over, subject.recovered?.bind(subject))
  }
  signal.throwIfAborted()
  const judgement = judge(events.filter(isOfWorkload), workload.plan.endings)
  const down = ready ? await subject.down(signal) : []
  const at = clock.now()
  for (const each of down) tell({ kind: 'service.down', at, ...each })
  const promises = [...judgement.promises, ...down.map((each) => staysAway(each, at))]
  const unchecked = earlier && ready ? whyNotTriedAgain(earlier, workload.commands, promises) : undefined
  return { ...judgement, ...(unchecked !== undefined && { unchecked }), promises }
}

/** No command may have asked it. */
function staysAway({ service, how }: Down, at: number): PromiseVerdict {
  const id = `service: ${service}`
  return { id, says: `${service} runs in the end`, verdict: 'violated', cases: 1, at, why: how, fingerprint: id }
}

/** The first, where tidying up has failed too. */
const reasonOf = (error: unknown): string =>
  error instanceof SuppressedError ? reasonOf(error.suppressed) : error instanceof Error ? error.message : String(error)

const isOfWorkload = (event: TrialEvent): event is WorkloadEvent =>
  event.kind !== 'phase' && event.kind !== 'service.down' && !event.kind.startsWith('fault.')

function sinceNow(clock: Clock): Clock {
  const began = clock.now()
  return { now: () => Math.round(clock.now() - began), sleep: (ms, signal) => clock.sleep(ms, signal) }
}

interface World {
  readonly clock: Clock
  readonly signal: AbortSignal
  readonly tell: (event: TrialEvent) => void
  /** Reads what programs have asserted. */
  readonly listen: () => Promise<void>
  readonly countRestarts: (service: string) => Promise<void>
}

/** The faults of a schedule, each at its time. What is in force when it is disposed of is mended at once. */
class Storm implements AsyncDisposable {
  /** Settles when the time is up and every fault is over, or with the first thing that fails. */
  readonly over: Promise<void>
  readonly #end = new AbortController()
  readonly #faults: { readonly step: FaultStep; readonly over: Promise<void> }[] = []

  constructor({ steps, lastsMs }: FaultSchedule, hands: ContainerHands, world: World) {
    const { clock, tell } = world
    const signal = AbortSignal.any([world.signal, this.#end.signal])
    // Faults take time to begin and to be mended, which must not eat up the moment of peace that was written after them.
    const until = (atMs: number, isAwaited: (earlier: FaultStep) => boolean): Promise<unknown> =>
      Promise.all([
        clock.sleep(atMs, signal),
        ...this.#faults
          .filter(({ step }) => isAwaited(step))
          .map(({ step, over }) => over.then(() => clock.sleep(peaceMs(step, atMs), signal))),
      ])
    for (const [index, step] of steps.entries()) {
      const due = until(step.atMs, (earlier) => isBackFor(earlier, step))
      this.#faults.push({ step, over: due.then(() => play(step, index + 1, hands, { ...world, signal })) })
    }
    this.over = until(lastsMs, () => true).then(() => tell({ kind: 'phase', at: clock.now(), phase: 'calm' }))
    this.over.catch(() => {}) // whoever waits for it is told
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#end.abort()
    await Promise.allSettled([...this.#faults.map(({ over }) => over), this.over])
  }
}

const peaceMs = (step: FaultStep, untilMs: number): number => Math.max(0, Math.min(RECOVERS_MS, untilMs - endOf(step)))

/** Whether the later one is written for a service that has started again after the earlier one. */
const isBackFor = (earlier: FaultStep, later: FaultStep): boolean =>
  stops(earlier.fault) && earlier.fault.service === later.fault.service && endOf(earlier) <= later.atMs

async function play({ fault }: FaultStep, step: number, hands: ContainerHands, world: World): Promise<void> {
  const { clock, signal, tell } = world
  if (signal.aborted) return
  let inForce: InForce
  try {
    inForce = await hands.begin(fault)
  } catch (error) {
    if (!(error instanceof CannotDo)) throw error
    const where = error instanceof HostCannotDo && ({ anywhere: true } as const)
    return tell({ kind: 'fault.refused', at: clock.now(), step, why: error.message, ...where })
  }
  tell({ kind: 'fault.started', at: clock.now(), step, seen: inForce.witness })
  // a program that starts again may begin its file of assertions anew, and the engine its count of restarts
  const isStopped = stops(fault)
  await Promise.all([
    clock.sleep(fault.forMs, signal),
    isStopped && world.listen(),
    isStopped && world.countRestarts(fault.service),
  ])
  const seen = await inForce.mend()
  tell({
    kind: 'fault.ended',
    step,
    seen,
    at: clock.now(),
    ...(inForce.wasCutShort?.() === true && { cutShort: true }),
  })
}

async function logsOf(subject: Subject): Promise<Readonly<Record<string, string>>> {
  const logs: Record<string, string> = {}
  for (const service of subject.services) logs[service] = await subject.logOf(service)
  return logs
}
