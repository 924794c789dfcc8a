// A cluster as people write it down: how many machines of which kind, in place of a list of them.

import { z } from 'zod'
import { channelSchema } from '../actions/versions.ts'
import type { Setting } from '../machine/setting.ts'
import { isZone, windowProblem } from '../machine/window.ts'
import { parseTimes, windowWith } from '../machine/window-times.ts'
import { hasFleet, hasUpdates, type MachineSpec, membersOf, STRATEGIES } from '../machine/topology.ts'
import { QUICK, QUICK_UPDATES, REALISTIC, REALISTIC_UPDATES } from '../machine/tuning.ts'
import { durationIn } from './duration-text.ts'
import { fleetTimes } from './fleet-arbitrary.ts'
import { stepsFor } from './own-policy.ts'
import { withTimeForTurns } from './own-times.ts'
import { datesSchema, MOST_MACHINES, type SettingProblem, settingProblems } from './setting-schema.ts'

const durationText = z
  .string()
  .refine((text) => durationIn(text) !== undefined, 'a duration, such as 90s, 2m or 1h30m')
  .describe('A duration, such as 90s, 2m or 1h30m')

const blackoutSchema = z.array(datesSchema).optional()

const groupSchema = z.strictObject({
  machines: z
    .int()
    .min(1)
    .max(MOST_MACHINES)
    .describe('How many. A group of which there is no more to say may be this number alone'),
  etcd: z
    .boolean()
    .optional()
    .describe('They run etcd, which keeps the reboot lock. Absent: only in a group called etcd'),
  apps: z.boolean().optional().describe('They run your apps. Absent: where they do not run etcd'),
  channel: z
    .union([channelSchema, z.literal(false)])
    .optional()
    .describe(
      'Where their updates come from: stable, beta, alpha, one of your own, or false for no updates. Absent: stable',
    ),
  strategy: z
    .enum(STRATEGIES)
    .optional()
    .describe('How they go about a reboot. Absent: etcd-lock, one after the other'),
  max: z
    .int()
    .min(1)
    .max(MOST_MACHINES)
    .optional()
    .describe('How many of them may reboot at once, as a step set-max at the beginning says. Absent: one'),
  window: z
    .string()
    .refine((text) => problemOf(text) === undefined, { error: ({ input }) => problemOf(String(input)) ?? '' })
    .optional()
    .describe(
      'When they may reboot: "04:00 1h" each day, "Mon-Fri 04:00 1h; Sat 22:30 90m" on some days. Absent: at any time',
    ),
  blackout: blackoutSchema.describe('More dates on which they do not reboot'),
  after: z
    .string()
    .optional()
    .describe(
      'The name of a group that comes first: they reboot into a release only once all machines of that one run it',
    ),
  boots: z
    .union([durationText, z.array(durationText).min(1)])
    .optional()
    .describe('How long each of them takes to boot, or a list of times that they have in turn. Absent: as boot says'),
  soak: durationText
    .optional()
    .describe(
      'How long each of them runs well on the new release before the next one may reboot. Absent: it follows at once',
    ),
  timeZone: z
    .string()
    .refine(isZone, 'a time zone, such as Europe/Berlin')
    .optional()
    .describe('What their clocks show, such as Europe/Berlin. Absent: UTC'),
  units: z
    .record(z.string(), z.string())
    .optional()
    .describe('They run fleet, with this metadata: {} for none. Absent: they run no units'),
})

type Group = z.infer<typeof groupSchema>

export const clusterFileSchema = z
  .strictObject({
    $schema: z.string().optional().describe('By which an editor checks this file; it is not read. Absent: none'),
    seatrial: z.literal('cluster').describe('What this file is'),
    version: z.literal(1).describe('Of the format'),
    times: z
      .enum(['realistic', 'quick'])
      .optional()
      .describe('Those of production, or short ones, which suit containers. Absent: realistic'),
    boot: durationText.optional().describe('How long a machine takes to boot. Absent: 15s'),
    startsAt: z
      .string()
      .optional()
      .describe(
        'The date and time when a run begins, such as 2026-03-28T20:00:00Z. Absent: a Monday at midnight, UTC; a hunt draws it',
      ),
    blackout: blackoutSchema.describe(
      'Dates on which no machine reboots by itself, such as 2026-12-24 or 2026-12-20..2027-01-03',
    ),
    groups: z
      .record(z.string().regex(/^[a-z][a-z0-9-]{0,24}$/), z.union([z.int().min(1).max(MOST_MACHINES), groupSchema]))
      .describe('Machines that take turns to reboot, by the name of their group: how many, or more about them'),
    apps: z
      .record(z.string(), z.unknown().meta({ $ref: 'schedule.json#/properties/apps/additionalProperties' }))
      .optional()
      .describe('How the programs of units behave in the simulation, as in a schedule. Absent: all answer at once'),
    steps: z
      .array(z.unknown().meta({ $ref: 'schedule.json#/$defs/step' }))
      .optional()
      .describe('What happens to the cluster, as in a schedule. Absent: nothing'),
  })
  .superRefine(({ groups }, context) => {
    for (const [name, group] of Object.entries(groups)) {
      const { after } = full(group)
      if (after === undefined || Object.hasOwn(groups, after)) continue
      context.addIssue({ code: 'custom', path: ['groups', name, 'after'], message: `there is no group ${after}` })
    }
  })
  .describe('A cluster of machines that update themselves')

type ClusterFile = z.infer<typeof clusterFileSchema>

/** What a schedule says of the same cluster, to be checked as one. */
export function scheduleOf(file: ClusterFile): object {
  const { startsAt, apps, groups, steps = [] } = file
  const limits = Object.entries(groups).flatMap(([name, group]) => {
    const { max } = full(group)
    return max === undefined ? [] : stepsFor({ [name]: max })
  })
  return {
    seatrial: 'schedule',
    version: 1,
    seed: 1,
    ...(startsAt !== undefined && { startsAt }),
    ...(apps && { apps }),
    ...settingOf(file),
    steps: [...steps, ...limits], // behind, so that a message counts steps as the file does
  }
}

function settingOf({ times, boot, blackout = [], groups }: ClusterFile): Setting {
  const machines = Object.entries(groups).flatMap(([name, group]) =>
    machinesOf(name, full(group), blackout, idsIn(groups, full(group).after)),
  )
  const topology = { machines }
  const [plain, withUpdates] = times === 'quick' ? [QUICK, QUICK_UPDATES] : [REALISTIC, REALISTIC_UPDATES]
  const tuning = hasUpdates(topology) ? withUpdates : plain
  const all = hasFleet(topology) ? fleetTimes(tuning) : tuning
  return { topology, tuning: withTimeForTurns(topology, { ...all, bootMs: durationIn(boot ?? '') ?? all.bootMs }) }
}

/** What a schedule would say is wrong with a machine, at the place that this file has for it; undefined: nothing. */
export function wrongGroup(file: ClusterFile): SettingProblem | undefined {
  const counts = Object.values(file.groups).map((group) => full(group).machines)
  const count = counts.reduce((sum, each) => sum + each, 0)
  if (count === 0 || count > MOST_MACHINES) {
    return { path: ['groups'], message: `${count} machines in all, expected 1 to ${MOST_MACHINES}` }
  }
  const setting = settingOf(file)
  const { machines } = setting.topology
  const idle = machines.find(({ roles }) => roles.length === 0)
  if (idle) return { path: ['groups', idle.group], message: 'runs neither etcd nor apps, expected one of them or both' }
  const [first] = settingProblems(setting)
  const [, , index, ...field] = first?.path ?? []
  const group = typeof index === 'number' ? machines[index]?.group : undefined
  if (first === undefined || group === undefined) return undefined
  const remedy = membersOf(setting.topology).length === 0 ? `. This group will do: ${LONE_MEMBER}` : ''
  return { path: ['groups', group, ...field], message: first.message + remedy }
}

/** For a cluster that has no etcd of its own. It takes no updates, so that it is never away. */
const LONE_MEMBER = 'etcd: { machines: 1, channel: false }'

const full = (group: number | Group): Group => (typeof group === 'number' ? { machines: group } : group)

/** The machines of a group. */
function idsIn(groups: ClusterFile['groups'], name = ''): readonly string[] {
  const group = groups[name]
  return group === undefined ? [] : Array.from({ length: full(group).machines }, (_, index) => idOf(name, index))
}

const idOf = (group: string, index: number): string => `${group}-${index + 1}`

function machinesOf(
  name: string,
  group: Group,
  everywhere: readonly string[],
  after: readonly string[],
): readonly MachineSpec[] {
  const { machines, etcd = name === 'etcd', apps = !etcd, channel = 'stable', window, timeZone, soak, units } = group
  const boots = group.boots === undefined ? [] : [group.boots].flat()
  const blackout = [...everywhere, ...(group.blackout ?? [])]
  return Array.from({ length: machines }, (_, index) => ({
    id: idOf(name, index),
    roles: [...(etcd ? (['etcd'] as const) : []), ...(apps ? (['worker'] as const) : [])],
    group: name,
    strategy: group.strategy ?? 'etcd-lock',
    ...(channel !== false && { channel }),
    ...(window !== undefined && { window: windowWith(parseTimes(window)) }),
    ...(blackout.length > 0 && { blackout }),
    ...(after.length > 0 && { after }),
    ...(timeZone !== undefined && { timeZone }),
    ...(soak !== undefined && { soakMs: durationIn(soak) }),
    ...(boots.length > 0 && { bootMs: durationIn(boots[index % boots.length] ?? '') }),
    ...(units && { fleet: { metadata: units } }),
  }))
}

/** What is wrong with such a text; undefined: nothing. */
export function problemOf(text: string): string | undefined {
  const times = parseTimes(text)
  const window = windowWith(times)
  if (window === undefined || times.some(({ time }) => time === '')) {
    return 'expected a start and a length, such as "04:00 1h"'
  }
  return windowProblem(window)
}
