// Nearly all drawn units are a process that runs until it is stopped, and code that knows no other kind gets by with them. Here the same
// stories are told of units that are active without a process, of jobs that end, and of services that need long to stop.

import { below, scattered } from './chance.ts'
import { excusing } from './fleet-arbitrary.ts'
import { fleetRestarted } from './late-units-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'

/** Each kind is that of one schedule in so many. */
const ONE_IN = 16

export function asOtherKinds(schedule: Schedule): Schedule {
  const rewrite = [asSwitches, behindTimers, asJobs, slowToStop][below(ONE_IN, scattered(schedule.seed), 160)]
  return rewrite && schedule.tuning.fleet ? rewrite(schedule) : schedule
}

/** A [Service] with nothing in it but an app that runs until it is stopped, and serves no port. */
const PLAIN = /^\[Service\]\nExecStart=\/usr\/bin\/app(?: --stop-ms \d+)?\n(?!\w)/m

/** As one that takes an address or mounts a volume. Its stop is within the time limit of any pace. */
const SWITCH = '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/usr/bin/true\nExecStop=/usr/bin/sleep 0.4\n'

const asSwitches = (schedule: Schedule): Schedule => withService(schedule, SWITCH)

/** A job works for so many calls' time: most faults come and go meanwhile. */
const JOB_CALLS = 8

/** Every second time fleet is started anew meanwhile, and must not take them for never started. */
function asJobs(schedule: Schedule): Schedule {
  const worksMs = JOB_CALLS * schedule.tuning.callTimeoutMs
  const jobs = withService(schedule, `[Service]\nExecStart=/usr/bin/app --exit 0 --after-ms ${worksMs}\n`)
  const chance = scattered(schedule.seed)
  return below(2, chance, 189) === 0 ? jobs : { ...jobs, steps: [...jobs.steps, ...fleetRestarted(schedule, chance)] }
}

/** It has a time limit of its own, and at a quick pace it needs more than the usual one. */
const slowToStop = (schedule: Schedule): Schedule =>
  withService(schedule, '[Service]\nExecStart=/usr/bin/app --stop-ms 800\nTimeoutStopSec=2\n')

function withService(schedule: Schedule, section: string): Schedule {
  const rewritten = (step: Step): Step =>
    'file' in step && step.file !== undefined ? { ...step, file: step.file.replace(PLAIN, section) } : step
  return { ...schedule, steps: schedule.steps.map(rewritten) }
}

/** The operator only loads a service, and starts a timer that follows it to its machine. */
function behindTimers(schedule: Schedule): Schedule {
  const excused = new Set(schedule.expect?.notRunning)
  const steps = schedule.steps.flatMap((step): readonly Step[] => {
    if (step.do !== 'start-unit' || !PLAIN.test(step.file ?? '') || step.file?.includes('Global=')) return [step]
    const { when, machine, unit: service } = step
    const unit = service.replace(/service$/, 'timer')
    excused.add(unit)
    const file = `[Timer]\nOnActiveSec=1\nAccuracySec=1ms\n\n[X-Fleet]\nMachineOf=${service}\n`
    return [
      { ...step, do: 'load-unit' },
      { when, do: 'start-unit', machine, unit, file },
    ]
  })
  return excusing({ ...schedule, steps }, excused)
}
