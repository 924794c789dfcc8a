// A simulated machine for the contract of a unit manager: the model of systemd over simulated processes.

import { simulatedFiles } from '../../fleet/manager/machine-files.ts'
import { PROCESS_PORT, type ProcessRequest } from '../../fleet/manager/processes.ts'
import { openUnitManager } from '../../fleet/manager/unit-manager.ts'
import type { Host, Port } from '../../runtime/host.ts'
import type { Ending, Program } from '../../runtime/operation.ts'
import { RandomStream } from '../../runtime/random.ts'
import { virtualRunner } from '../../runtime/virtual.ts'
import { type Failure, STOP_TIMEOUT_MS, type UnitMachine } from '../contracts/unit-manager.ts'
import { PowerTimers } from './power-timers.ts'
import { SimProcesses } from './processes.ts'

const ENOUGH_MS = 3_600_000

/** @param lateMs how much longer than usual a process takes to start, as on a machine that has much to do */
export function modelMachine(seed = 1, lateMs = 0): UnitMachine {
  const { kernel, timers } = virtualRunner()
  const processes = new SimProcesses('m0', seed, new PowerTimers(timers), { up: () => {}, down: () => {} })
  const late: Port = (raw, reply) => {
    const request = raw as ProcessRequest // the port is called through fleet/manager/processes.ts alone
    if (request.kind !== 'start') return processes.port(raw, reply)
    const command = { ...request.command, argv: compared(request.command.argv) }
    timers.callAt(timers.now() + lateMs, () => processes.port({ ...request, command }, reply))
  }
  const failures: Failure[] = []
  const crashes: unknown[] = []
  const host: Host = {
    name: 'm0',
    random: new RandomStream(seed, 'm0'),
    ports: { [PROCESS_PORT]: late },
    record: (event) => {
      const { kind, unit, result } = event as { kind: string } & Failure // a manager records nothing else that fails
      if (kind === 'unit.failed') failures.push({ unit, result })
    },
    crashed: (_program, error) => void crashes.push(error),
    frozen: false,
  }
  const manager = openUnitManager({ stopTimeoutMs: STOP_TIMEOUT_MS, machine: 'm0', files: simulatedFiles('m0', 1) })
  processes.systemctl = (call) => void kernel.start('systemctl', host, manager.systemctl(call))
  kernel.start('manager', host, manager.run())
  return {
    manager,
    hostName: 'm0',
    image: 'debian',
    run: async <T>(program: Program<T>): Promise<T> => {
      const endings: Ending<T>[] = []
      kernel.start('test', host, program, (ending) => void endings.push(ending))
      timers.advance(timers.now() + ENOUGH_MS, () => endings.length > 0)
      if (crashes.length > 0) throw crashes[0]
      const [ending] = endings
      if (ending?.kind === 'returned') return ending.value
      throw ending?.kind === 'threw' ? ending.error : new Error('the program did not end')
    },
    serves: async (port) => processes.serving(port) !== undefined,
    failures: async () => failures,
    close: async () => {},
  }
}

/** What test(1) comes to where it compares texts: programs are not on trial here. */
function compared(argv: readonly string[]): readonly string[] {
  const [program, first = '', second, third] = argv
  if (program !== '/usr/bin/test') return argv
  const holds = argv.length === 3 ? (first === '-n') === (second !== '') : (second === '=') === (first === third)
  return [holds ? '/bin/true' : '/bin/false']
}
