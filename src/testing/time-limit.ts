// How long the test may take that is running. Neither jest nor vitest tells its tests, but both keep it where it can be read.

import { performance } from 'node:perf_hooks' // the global one stands still under fake timers

/** What both give a test by default. */
export const USUAL_MS = 5_000

/** A test as jest or vitest keeps it. */
interface Task {
  readonly timeout?: number | undefined
  readonly invocations?: number
  readonly startedAt?: number | null
  readonly result?: {
    readonly retryCount?: number
    readonly repeatCount?: number
    /** Of the first attempt. */
    readonly startTime?: number
    /** Those that have ended; older releases do not keep them. */
    readonly attempts?: readonly { readonly startTime: number; readonly duration: number }[]
  }
}

interface Running {
  readonly task: Task
  readonly limitMs: number
  /** A test that is tried again is the same object, and has all of its time again. */
  readonly attempt: string
}

export const runningTest = (task: Task, timeout = task.timeout ?? USUAL_MS): Running => ({
  task,
  limitMs: timeout > 0 ? timeout : Infinity,
  attempt: [task.invocations, task.result?.retryCount, task.result?.repeatCount].join(),
})

export const currentTest = async (): Promise<Running | undefined> => inJest() ?? (await inVitest())

/** How many milliseconds of the test's time a call has that begins now. */
export async function testTimeMs(): Promise<number> {
  const now = performance.timeOrigin + performance.now()
  const running = await currentTest()
  return running ? callTimeMs(running, now) : USUAL_MS
}

const beginnings = new WeakMap<Task, { readonly attempt: string; readonly at: number }>()

/** Later calls leave the rest of the test's time alone: each runs a schedule, however little is left. */
const SHARED = 0.9

/** @param now in milliseconds since 1970, as the runners have it */
export function callTimeMs({ task, limitMs, attempt }: Running, now: number): number {
  const known = beginnings.get(task)
  if (known?.attempt === attempt) return Math.max(0, SHARED * limitMs - (now - known.at))
  const passedMs = now - (beganAt(task) ?? now)
  // that includes the hooks before it, which have time-outs of their own: a test that is still running has not had all of its time
  const setUpMs = passedMs > 0 && passedMs < limitMs ? passedMs : 0
  beginnings.set(task, { attempt, at: now - setUpMs })
  return limitMs - setUpMs
}

/** Of the attempt that is under way. */
function beganAt({ startedAt, result }: Task): number | undefined {
  if (!result) return startedAt ?? undefined
  if (!result.retryCount && !result.repeatCount) return result.startTime
  const before = result.attempts?.at(-1)
  return before && before.startTime + before.duration
}

/** A test of jest, or a `describe` with what is in it. */
interface JestEntry extends Task {
  readonly name: string
  readonly concurrent?: boolean
  readonly children?: readonly JestEntry[]
}

interface JestState {
  /** Of concurrent ones the last that began, and none once any has ended. */
  readonly currentlyRunningTest?: Task | null
  readonly rootDescribeBlock?: JestEntry
  readonly testTimeout?: number
}

interface ExpectState {
  readonly currentTestIdentity?: () => Task | undefined
  readonly currentConcurrentTestName?: () => string | undefined
}

/** jest's `expect` knows which test a call comes from; in older releases only by its name. */
function callingTest(root: JestEntry | undefined): Task | undefined {
  const kept = Reflect.get(globalThis, Symbol.for('$$jest-matchers-object')) as { state?: ExpectState } | undefined
  const { currentTestIdentity, currentConcurrentTestName } = kept?.state ?? {}
  if (currentTestIdentity) return currentTestIdentity()
  const name = currentConcurrentTestName?.()
  const named = name === undefined ? [] : concurrentTestsNamed(name, root)
  return named.length === 1 ? named[0] : undefined
}

/** @param whole the names of the blocks below this one and of the test, with spaces between them */
const concurrentTestsNamed = (whole: string, block: JestEntry | undefined): readonly Task[] =>
  (block?.children ?? []).flatMap((entry) => {
    if (!entry.children) return entry.concurrent && entry.name === whole ? [entry] : []
    return whole.startsWith(`${entry.name} `) ? concurrentTestsNamed(whole.slice(entry.name.length + 1), entry) : []
  })

function inJest(): Running | undefined {
  const symbol = Object.getOwnPropertySymbols(globalThis).find(({ description }) => description === 'JEST_STATE_SYMBOL')
  if (symbol === undefined) return undefined
  const state = Reflect.get(globalThis, symbol) as JestState | undefined
  const task = callingTest(state?.rootDescribeBlock) ?? state?.currentlyRunningTest ?? {}
  return runningTest(task, task.timeout || state?.testTimeout || USUAL_MS) // to jest 0 is as good as none given
}

interface Runner {
  readonly getCurrentTest?: () => Task | undefined
}

/** Its modules are there if this runs in it, and no packages of ours: so TypeScript is not told their names. */
async function inVitest(): Promise<Running | undefined> {
  if (!('__vitest_worker__' in globalThis)) return undefined
  const [main, suite] = ['vitest', 'vitest/suite'] as readonly string[] as readonly [string, string]
  const { TestRunner } = (await import(main)) as { TestRunner?: Runner }
  const runner = TestRunner?.getCurrentTest ? TestRunner : ((await import(suite)) as Runner) // before 4.1
  const task = runner.getCurrentTest?.()
  return task && runningTest(task)
}
