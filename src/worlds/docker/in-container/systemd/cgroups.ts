// The processes of a unit or container, by its cgroup. The ids are valid in this process's own PID namespace, so it can inspect and
// kill them without systemd.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { codeOf } from '../../engine/errors.ts'
import type { CommandLine } from './container-of.ts'

const MOUNT = '/sys/fs/cgroup'

/** With version 1 of cgroups systemd has a tree of its own, with version 2 there is one for all. */
const TREE = join(MOUNT, existsSync(join(MOUNT, 'systemd')) ? 'systemd' : '')

/** The trees in which an engine puts its containers. */
const CONTAINER_TREE = join(MOUNT, existsSync(join(MOUNT, 'freezer')) ? 'freezer' : '')

/** @param group a unit's `ControlGroup`; empty: it has none, and no processes */
export const processesOfUnit = (group: string): readonly number[] => (group === '' ? [] : below(join(TREE, group)))

/** @param id a container's of the machine's own engine */
export const processesOfContainer = (id: string): readonly number[] =>
  below(join(CONTAINER_TREE, containersGroup(), id))

export function commandLine(pid: number): CommandLine {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').slice(0, -1)
  } catch {
    return [] // it has ended
  }
}

/** Kills them all at once, whatever state their unit is in. Returns what they ran. */
export function killUnit(group: string): readonly CommandLine[] {
  const pids = processesOfUnit(group)
  const commands = pids.map(commandLine)
  for (const pid of pids) {
    try {
      process.kill(pid, 'SIGKILL')
    } catch (error) {
      if (codeOf(error) !== 'ESRCH') throw error // it has ended
    }
  }
  return commands
}

function below(folder: string): readonly number[] {
  try {
    const own = readFileSync(join(folder, 'cgroup.procs'), 'utf8').split('\n').filter(Boolean).map(Number)
    const groups = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory())
    return [...own, ...groups.flatMap(({ name }) => below(join(folder, name)))]
  } catch (error) {
    if (codeOf(error) === 'ENOENT' || codeOf(error) === 'ENODEV') return [] // it was removed meanwhile
    throw error
  }
}

/** The group in which the machine's own engine puts its containers: below the machine's, so that they are frozen with it. */
export function containersGroup(): string {
  const own = /^\d+:(?:.*,)?freezer(?:,.*)?:(.+)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1]
  return join(own ?? '/', 'docker') // with version 2 the machine sees a tree of its own
}
