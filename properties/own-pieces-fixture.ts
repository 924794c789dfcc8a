// Small fixed trials for pieces of one's own: one member of the store, and one machine that has the piece.

import { unrecorded } from '../platforms/seeded-bugs/installs-unrecorded.ts'
import {
  type MachineSpec,
  type Platform,
  QUICK_UPDATES,
  reference,
  runTrialNow,
  simWorld,
  type Step,
} from '../src/index.ts'
import { withFleetTimes } from '../src/schedule/fleet-arbitrary.ts'

export const WITH_UNITS = { fleet: { metadata: {} } }
export const WITH_UPDATES = { channel: 'alpha' }

export const PUBLISH = { when: { at: 2_000 }, do: 'publish', version: '1.1.0', channel: 'alpha' } as const

export const start = (at: number, unit: string, ...xFleet: readonly string[]): Step => ({
  ...{ when: { at }, do: 'start-unit', machine: 'm1', unit },
  file: ['[Service]', 'ExecStart=/usr/bin/app', '[X-Fleet]', ...xFleet].join('\n'),
})

export function tried(platform: Platform, spec: Partial<MachineSpec>, steps: readonly Step[], tuning = QUICK_UPDATES) {
  const machines: MachineSpec[] = [
    { id: 'm0', roles: ['etcd'], group: 'store', strategy: 'off' },
    { id: 'm1', roles: ['worker'], group: '', strategy: 'etcd-lock', ...spec },
  ]
  const setting = { topology: { machines }, tuning }
  return runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 0, ...(spec.fleet ? withFleetTimes(setting) : setting), steps },
    platform,
  )
}

export function judged(...trial: Parameters<typeof tried>) {
  const { judgement } = tried(...trial)
  if (judgement.verdict === 'harness-fault') throw new Error(JSON.stringify(judgement.assumptions))
  return judgement
}

/** What is said of each promise that does not hold. */
export function complaints(...trial: Parameters<typeof judged>): readonly string[] {
  return judged(...trial).invariants.flatMap(({ id, verdict }) =>
    verdict.kind === 'holds' ? [] : `${id}: ${verdict.kind === 'violated' ? verdict.violation.says : verdict.why}`,
  )
}

const { updateEngine, fleet } = reference

/** The reference, whose pieces record no events of this kind. */
export const without = (kind: string): Platform => ({
  ...reference,
  updateEngine: (context, handle) => unrecorded(kind, updateEngine(context, handle)),
  fleet: {
    ...fleet,
    engine: (parts) => unrecorded(kind, fleet.engine(parts)),
    agent: (parts) => unrecorded(kind, fleet.agent(parts)),
    answerApi: (request, parts) => unrecorded(kind, fleet.answerApi(request, parts)),
    openSession(config, memory) {
      const session = fleet.openSession(config, memory)
      const run = session.run.bind(session)
      return Object.assign(session, { run: () => unrecorded(kind, run()) })
    },
  },
})
