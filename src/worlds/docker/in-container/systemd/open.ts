// Creates the unit manager of a boot, and the recorder of its units.

import type { OpenManager } from '../../../../fleet/manager/manager.ts'
import type { Fact } from '../../../../history/event.ts'
import type { Kernel } from '../../../../runtime/kernel.ts'
import type { PodConfig } from '../config.ts'
import { abortMachine } from './abort-machine.ts'
import { runInside } from './nsenter.ts'
import { lastWords } from './journal.ts'
import { SystemdManager } from './manager.ts'
import type { SystemdHandle } from './start.ts'
import { UnitRecorder } from './unit-recorder.ts'

export interface OpenOptions {
  readonly config: Pick<PodConfig, 'spec' | 'units' | 'epochMs'>
  readonly boot: number
  readonly kernel: Kernel
  /** @param at when it happened, in milliseconds since the run began */
  readonly record: (fact: Fact, at: number) => void
  readonly systemd: SystemdHandle
}

/** How long a user's check of an app may take. */
const CHECK_WITHIN_MS = 2_000

export const openUnits =
  ({ config: { spec, units, epochMs }, boot, kernel, record, systemd }: OpenOptions): OpenManager =>
  ({ reboot }) => {
    const observer = new UnitRecorder({
      ...{ machine: spec.id, boot, apps: units?.apps ?? {} },
      say: (fact, at) => record(fact, at - epochMs),
      lastWords: (unit, since) => lastWords(systemd, unit, since),
      check: async (command) => (await runInside(systemd, ['/bin/sh', '-c', command], CHECK_WITHIN_MS)).status === 0,
      answers: (unit, answers) => manager.answered(unit, answers),
    })
    const manager = new SystemdManager({ kernel, systemd, observer, reboot, lost: abortMachine })
    return manager
  }
