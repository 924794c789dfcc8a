// The cluster of a schedule and its times, as they are checked when they come from outside.

import { z } from 'zod'
import { channelSchema } from '../actions/versions.ts'
import { windowsSchema } from '../actions/window-schema.ts'
import type { AppSpecs } from '../machine/app-spec.ts'
import { isGroupName } from '../machine/fleetlock.ts'
import { isZone } from '../machine/window.ts'
import { datesProblem } from '../machine/window-dates.ts'
import type { Setting } from '../machine/setting.ts'
import { FLEETLOCK_HOST, STRATEGIES, strategyOf, UPDATES_HOST } from '../machine/topology.ts'

const machineId = z.string().regex(/^[a-z][a-z0-9-]{0,31}$/, 'a machine id: lower-case letters, digits and dashes')

/** A key of a machine's metadata, as fleet's API has it. */
const METADATA_KEY = /^[A-Za-z0-9_.-]{1,128}$/

export const MOST_MACHINES = 1_000

export const datesSchema = z
  .string()
  .refine((text) => datesProblem(text) === undefined, { error: ({ input }) => datesProblem(String(input)) ?? '' })

const ms = z.int().positive()

export const topologySchema = z.strictObject({
  machines: z
    .array(
      z.strictObject({
        id: machineId.describe('Its name'),
        roles: z
          .array(z.enum(['etcd', 'worker']))
          .min(1)
          .describe('`etcd`: it runs a member of the store. `worker`: it runs apps. One of them or both'),
        group: z.string().max(100).describe('Its reboot group: machines that share one lock. Empty: the default group'),
        strategy: z
          .enum(STRATEGIES)
          .describe(
            'How it reboots: `etcd-lock` takes turns by the lock in etcd, `fleetlock` by a FleetLock server, `reboot` with nobody, `best-effort` by the lock if it runs etcd, `off` not by itself',
          ),
        window: windowsSchema.optional().describe('When it may reboot by itself. Absent: at any time'),
        blackout: z
          .array(datesSchema)
          .max(1_000)
          .optional()
          .describe(
            'Dates on which it does not reboot by itself, as its clock shows them, such as 2026-12-24 or 2026-12-31..2027-01-02. Absent: none',
          ),
        timeZone: z
          .string()
          .refine(isZone, 'a time zone, such as Europe/Berlin')
          .optional()
          .describe('What its clock shows, for windows without a zone, such as Europe/Berlin. Absent: UTC'),
        channel: channelSchema
          .optional()
          .describe(
            'The update channel that it follows: alpha, beta, stable or one of your own. Absent: it does not update itself',
          ),
        after: z
          .array(machineId)
          .min(1)
          .optional()
          .describe('Machines that come first: it reboots into a release only once they have run it. Absent: none'),
        bootMs: ms.optional().describe('How long it takes to boot. Absent: as long as the times say'),
        soakMs: ms
          .optional()
          .describe('How long it soaks after a reboot, and keeps its slot of the lock. Absent: not at all'),
        fleet: z
          .strictObject({
            metadata: z
              .record(z.string().regex(METADATA_KEY), z.string().min(1).max(256))
              .describe('By which units choose machines, such as `{ "zone": "a" }`'),
            engine: z.boolean().optional().describe('Whether it may schedule units for the cluster. Absent: it may'),
            id: machineId.optional().describe('The id under which it registers. Absent: its name'),
          })
          .optional()
          .describe('What its fleet daemon is told. Absent: it runs no units'),
        image: z
          .string()
          .min(1)
          .max(256)
          .optional()
          .describe('In containers: an image of your own that it is made from. Absent: ours'),
        spare: z
          .literal(true)
          .optional()
          .describe(
            'It stands by without power until a step adds it, and nothing waits for it before. Absent: it is there from the start',
          ),
      }),
    )
    .min(1)
    .max(MOST_MACHINES)
    .describe('Each of them'),
})

export const tuningSchema = z.strictObject({
  bootMs: ms.describe('From the end of a run of the machine to its boot loader: firmware and kernel'),
  goodAfterMs: ms.describe('How long a boot must have lasted before it is marked good'),
  callTimeoutMs: ms.describe('How long a client waits for the store before it takes the outcome as unknown'),
  lockBackoffMs: ms.describe('The first wait between two attempts at the lock; it doubles from one to the next'),
  lockBackoffMaxMs: ms.describe('The longest wait between two attempts at the lock'),
  reconcileMs: ms.describe('How often an idle machine makes sure that it holds no slot of the lock'),
  heartbeatMs: ms.describe('The interval at which the leader of etcd shows that it is there'),
  electionMs: ms.describe(
    'How long the members of etcd wait for a heartbeat before they elect another leader: at least 5 heartbeats, at most 50 s',
  ),
  stormMs: ms.describe('How long steps may take; the storm ends earlier once all are done'),
  settleMs: ms.describe('How long the cluster has to come to rest once every fault is repaired'),
  updates: z
    .strictObject({
      initialMs: ms.describe('From the start of the update engine to its first question for an update'),
      fuzzMs: ms.describe('A regular wait is longer or shorter by up to half of this, by chance'),
      periodicMs: ms.describe('How often it asks for updates'),
      quickMs: ms.describe('How soon it asks when somebody has it ask now'),
      maxBackoffMs: ms.describe(
        'The longest wait between two questions, whatever the server says; it doubles while the server is in trouble',
      ),
      payloadBackoffMs: ms.describe('The unit of the wait after a download that failed; a day in production'),
      fetchStallMs: ms.describe('A download is given up when nothing has come for so long'),
      bootTries: z.int().min(1).max(15).describe('How many boots a new release has to prove itself'),
      healthWithinMs: ms.describe('A release that is not healthy by then, counted from goodAfterMs on, is reset'),
    })
    .optional()
    .describe('The times of updates, needed where a machine has a channel. Absent: there are none'),
  fleet: z
    .strictObject({
      ttlSeconds: z.int().min(1).max(3600).describe('How long a machine that says nothing counts as present'),
      engineTtlSeconds: z.int().min(1).max(3600).describe('How long an engine that says nothing leads'),
      engineIntervalMs: ms.describe('How often the engine looks for units that need a machine'),
      agentIntervalMs: ms.describe('How often a machine compares what runs with what the registry says'),
      stopTimeoutMs: ms.describe('How long a unit may take to stop before it is killed'),
      fenceMs: ms.describe(
        'How long before its lease can end a machine that is cut off kills what may run only once. The longer it is, the shorter an outage of the store that machines ride out',
      ),
      drainMs: ms.describe('How long a machine that reboots may take to stop its units'),
      pageKeys: z
        .int()
        .min(1)
        .max(500)
        .optional()
        .describe(
          'How many keys a daemon reads in one call when it fills its copy of the registry, 500 unless it is given',
        ),
      orderMs: z
        .int()
        .min(1)
        .max(10_000)
        .optional()
        .describe(
          'How long an order to load, start or stop a unit takes to reach systemd, and its answer to come back. Absent: no time is added',
        ),
    })
    .optional()
    .describe('The times of fleet, needed where a machine runs units. Absent: there are none'),
})

/** By an image, a program's path or a unit's name. */
export const appsSchema: z.ZodType<AppSpecs> = z.record(
  z.string().min(1).max(256),
  z.strictObject({
    answersAfterMs: z.int().nonnegative().optional().describe('How long after its start it answers. Absent: at once'),
    port: z
      .int()
      .min(1)
      .max(65_535)
      .optional()
      .describe('Where it listens, inside its container. Absent: on the port that its unit publishes'),
    stopMs: z.int().nonnegative().optional().describe('How long it takes to end on SIGTERM. Absent: no time'),
    ends: z
      .strictObject({
        afterMs: z.int().nonnegative().describe('How long after its start'),
        code: z.int().min(0).max(255).describe('Its exit code'),
      })
      .optional()
      .describe('It ends by itself. Absent: it does not'),
    check: z
      .string()
      .min(1)
      .optional()
      .describe('A command on its machine that exits with 0 when it answers, where nothing listens. Absent: none'),
    missing: z
      .boolean()
      .optional()
      .describe('No registry has its image; of a program: no machine has it. Absent: it can be had'),
    pullMs: z.int().nonnegative().optional().describe('How long a machine takes to fetch its image. Absent: no time'),
  }),
)

/** A place in the setting, and what is wrong there. */
export interface SettingProblem {
  readonly path: readonly (string | number)[]
  readonly message: string
}

/** What the machines must be together. */
export function settingProblems({ topology: { machines }, tuning }: Setting): readonly SettingProblem[] {
  const found: SettingProblem[] = []
  const hasStore = machines.some(({ roles }) => roles.includes('etcd'))
  if (new Set(machines.map(({ id }) => id)).size < machines.length) {
    found.push({ path: ['topology', 'machines'], message: 'two machines have the same id' })
  }
  const ids = new Set(machines.map(({ id }) => id))
  const forEver = waitingForEver(machines)
  for (const [index, { after = [], ...machine }] of machines.entries()) {
    if (after.length === 0) continue
    const wrong = (message: string) => found.push({ path: ['topology', 'machines', index, 'after'], message })
    const stranger = after.find((first) => !ids.has(first))
    if (stranger !== undefined) wrong(`there is no machine ${stranger}`)
    if (machine.channel === undefined || strategyOf(machine) !== 'etcd-lock') {
      wrong('a machine that comes after others needs a channel and the strategy etcd-lock')
    }
    const still = machines.find(({ id, channel }) => channel === undefined && after.includes(id))
    if (still !== undefined) wrong(`it would wait for ever: ${still.id} comes first, and takes no updates`)
    if (forEver.has(machine.id)) wrong('it would wait for ever: machines come after each other')
  }
  for (const [index, { id, roles, strategy, group, channel, fleet, spare, soakMs }] of machines.entries()) {
    const wrong = (message: string) => found.push({ path: ['topology', 'machines', index], message })
    const server = SERVERS.get(id)
    if (server !== undefined) wrong(`the name "${id}" is that of the ${server}`)
    if (strategy === 'fleetlock' && !isGroupName(group)) {
      wrong('with the strategy fleetlock a machine needs a group of A-Z a-z 0-9 . -')
    }
    if (soakMs !== undefined && strategy === 'reboot')
      wrong('with the strategy reboot it takes no lock, and so none soaks')
    if (channel !== undefined && tuning.updates === undefined) wrong('with a channel a machine needs tuning.updates')
    if (channel !== undefined && !hasStore) {
      wrong('with a channel it needs a machine that runs an etcd member: the update server keeps its state there')
    }
    if (spare === true && roles.includes('etcd')) wrong('a spare machine cannot run a member: etcd would wait for it')
    if (fleet !== undefined && tuning.fleet === undefined) wrong('with fleet a machine needs tuning.fleet')
    if (fleet !== undefined && !hasStore) wrong('with fleet it needs a machine that runs an etcd member: its registry')
  }
  if (tuning.fleet && tuning.fleet.fenceMs >= tuning.fleet.ttlSeconds * 1000) {
    found.push({ path: ['tuning', 'fleet', 'fenceMs'], message: 'the fence must be shorter than the lease' })
  }
  return found
}

/** Machines that wait for each other, and those that wait for them. */
function waitingForEver(machines: Setting['topology']['machines']): ReadonlySet<string> {
  let left = machines
  for (;;) {
    const waiting = new Set(left.map(({ id }) => id))
    const still = left.filter(({ after = [] }) => after.some((first) => waiting.has(first)))
    if (still.length === left.length) return waiting
    left = still
  }
}

const SERVERS: ReadonlyMap<string, string> = new Map([
  [FLEETLOCK_HOST, 'FleetLock server'],
  [UPDATES_HOST, 'update server'],
])
