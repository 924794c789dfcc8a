// Starts the real systemd of a machine that runs units. Our program remains the first process of the container, and systemd is the
// first process of a PID namespace below it. So when the container ends, all units end too.

import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { machineFiles } from '../../../../fleet/manager/machine-files.ts'
import type { Tuning } from '../../../../machine/tuning.ts'
import { ENGINE_DATA, type PodConfig } from '../config.ts'
import { abortMachine } from './abort-machine.ts'
import { engineFiles } from './engine-files.ts'
import { containersGroup } from './cgroups.ts'
import { IDLE_TARGETS } from './own-reboots.ts'

/** The process id of `unshare`, whose children are in systemd's PID namespace. */
export type SystemdHandle = number

/** Prepares what systemd expects when it starts, such as its configuration, and starts it. */
export function startSystemd({ spec, tuning, units }: Pick<PodConfig, 'spec' | 'tuning' | 'units'>): SystemdHandle {
  if (!existsSync('/sys/fs/cgroup/freezer')) moveIntoOwnGroup()
  const files = {
    ...machineFiles({ host: spec.id, address: address() }),
    ...engineFiles(containersGroup(), units?.pulls),
    ...IDLE_TARGETS,
  }
  for (const [path, text] of Object.entries(files)) put(path, text)
  put('/etc/systemd/system.conf.d/machine.conf', managerConfig(tuning))
  // Debian has these names in a package of their own
  for (const path of ['/sbin/reboot', '/sbin/shutdown']) if (!existsSync(path)) symlinkSync('/bin/systemctl', path)
  // systemd writes to the journal only while that runs, and may be the only one who knows why a unit did not start
  enable('systemd-journald.service')
  // an engine that has containers is started with the boot; any other on first use
  if (existsSync(join(ENGINE_DATA, 'image'))) enable('docker.service')
  const arguments_ = ['--pid', '--fork', '--mount-proc', '--propagation', 'unchanged', '/lib/systemd/systemd']
  const systemd = spawn('unshare', arguments_, {
    stdio: ['ignore', 'ignore', 'inherit'],
    env: { ...(process.env['PATH'] !== undefined && { PATH: process.env['PATH'] }), container: 'docker' },
  })
  systemd.on('error', (error) => abortMachine(error.message))
  systemd.on('exit', (status, signal) => abortMachine(`systemd has ended: ${signal ?? `exit status ${status}`}`))
  return systemd.pid as number // undefined only after an error, which ends the machine
}

/** The address of this machine on the run's network. */
const address = (): string | undefined => networkInterfaces()['eth0']?.find(({ family }) => family === 'IPv4')?.address

const managerConfig = ({ fleet }: Tuning): string =>
  ['[Manager]', 'ShowStatus=no', ...(fleet ? [`DefaultTimeoutStopSec=${fleet.stopTimeoutMs}ms`] : []), ''].join('\n')

/**
 * With cgroups version 2, a group with child groups must not have processes of its own. So this process moves into a group of its
 * own before systemd creates others. Version 1 does not need that.
 */
function moveIntoOwnGroup(): void {
  const group = '/sys/fs/cgroup/machine'
  mkdirSync(group, { recursive: true })
  writeFileSync(join(group, 'cgroup.procs'), String(process.pid))
}

function put(path: string, text: string): void {
  mkdirSync(join(path, '..'), { recursive: true })
  writeFileSync(path, text)
}

function enable(unit: string): void {
  const folder = '/run/systemd/system/multi-user.target.wants'
  mkdirSync(folder, { recursive: true })
  symlinkSync(`/lib/systemd/system/${unit}`, join(folder, unit))
}
