// How long the test may take that is running. Neither jest nor vitest tells its tests, but both keep it where it can be read.

import { performance } from 'node:perf_hooks' // the global one stands still under fake timers

/** What both give a test by default. */
export const USUAL_MS = 5_000

/** A test as jest or vitest keeps it. */
interface Task {
  readonly timeout?: number | undefined
  readonly invocations?: number
  readonly result?: { readonly retryCount?: number; readonly repeatCount?: number }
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

/** How many milliseconds of the test's time a call has that begins now. */
export async function testTimeMs(): Promise<number> {
  const now = performance.now()
  const running = inJest() ?? (await inVitest())
  return running ? callTimeMs(running, now) : USUAL_MS
}

const firstCalls = new WeakMap<Task, { readonly attempt: string; readonly at: number }>()

/** Later calls leave the rest of the test's time alone: each runs a schedule, however little is left. */
const SHARED = 0.9

export function callTimeMs({ task, limitMs, attempt }: Running, now: number): number {
  const first = firstCalls.get(task)
  if (first?.attempt === attempt) return Math.max(0, SHARED * limitMs - (now - first.at))
  firstCalls.set(task, { attempt, at: now })
  return limitMs
}

function inJest(): Running | undefined {
  const symbol = Object.getOwnPropertySymbols(globalThis).find(({ description }) => description === 'JEST_STATE_SYMBOL')
  if (symbol === undefined) return undefined
  const state = Reflect.get(globalThis, symbol) as
    | { currentlyRunningTest?: Task | null; testTimeout?: number }
    | undefined
  const task = state?.currentlyRunningTest ?? {}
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
