// `seatrial up`: a cluster in containers that runs until Ctrl-C, for manual use. Its events are printed as they happen. At the end
// the run is judged like any other, and the steps that were ordered are written as a schedule that replays it.

import { type Command, Option } from 'commander'
import { violatedBy } from '../../harness/judge.ts'
import { Orders } from '../../harness/orders.ts'
import type { Event } from '../../history/event.ts'
import { semaphoreConsistent } from '../../invariants/locks/semaphore-consistent.ts'
import { describeEvent } from '../../reporting/event-words.ts'
import { clock } from '../../reporting/time-words.ts'
import type { Addresses } from '../../worlds/docker/trial/addresses.ts'
import type { ExitCode } from '../exit.ts'
import { Interrupt } from '../interrupt.ts'
import { notice } from '../notice.ts'
import { loadPlatform } from '../platforms.ts'
import { recordRun } from '../record-run.ts'
import { show } from '../show.ts'
import { progress } from '../progress.ts'
import { paint, print } from '../terminal.ts'
import { listenOf } from './serving.ts'
import { PACES, upCluster } from './up-cluster.ts'
import { ControlServer } from './up-control-server.ts'
import { UpPorts } from './up-ports.ts'
import { settling, UP_PORT, welcome } from './up-words.ts'

const PAST_ORDERS =
  "what locksmithctl or etcdctl has written to the lock cannot be told from a machine's mistake: order it with seatrial play set-max, or unlock"

interface UpOptions {
  readonly topology: string
  readonly pace: string
  readonly listen: { readonly host: string; readonly port: number }
  readonly platform?: string
  readonly out?: string
}

export const upOptions = (command: Command): Command =>
  command
    .option('--topology <topology>', 'tripledouble, 5-2, or a schedule with machines of your own', 'tripledouble')
    .addOption(
      new Option('--pace <name>', 'how fast: leisurely is for people, realistic has the times of production')
        .choices(Object.keys(PACES))
        .default('leisurely'),
    )
    .addOption(
      new Option('--listen <address>', 'where to take orders; port 0: any that is free')
        .argParser(listenOf)
        .default({ host: '127.0.0.1', port: UP_PORT }, `127.0.0.1:${UP_PORT}`),
    )

export async function upCommand(options: UpOptions): Promise<ExitCode> {
  const { listen, platform: platformPath, out } = options
  const platform = await loadPlatform(platformPath)
  const { schedule, first, leftOut, shut } = await upCluster(options.topology, options.pace)
  for (const what of leftOut) notice('left out', what)
  if (shut !== undefined) mind(shut)
  const orders = new Orders()
  for (const step of first) orders.add(step)
  using interrupt = new Interrupt({ makesContainers: true })
  const line = progress('bringing the cluster up', false)
  let addresses: Addresses = { machines: [] }
  await using ports = new UpPorts(() => addresses)
  await using server = await ControlServer.open({ listen, topology: schedule.topology, orders, ports, mind })

  let isUp = false
  // an interrupt gives up a cluster that is still starting; one that is up ends in good order, and is judged
  const aborted = new AbortController()
  interrupt.signal.addEventListener('abort', () => (isUp ? orders.close() : aborted.abort(interrupt.signal.reason)))
  const onEvent = (event: Event): void => {
    server.observe(event)
    if (event.kind === 'phase' && event.phase === 'storm') {
      line.stop()
      isUp = true
      if (interrupt.signal.aborted) orders.close()
      else for (const text of welcome(server.url, addresses)) print(text)
    } else if (isUp && event.kind === 'unit.answers') {
      void ports.describeAnswer(event).then((text) => print(lineOf(event, text)))
    } else if (isUp && SHOWN.has(event.kind)) print(lineOf(event))
    if (event.kind === 'phase' && event.phase === 'settle') print(lineOf(event, settling(schedule.tuning.settleMs)))
  }
  try {
    const { result, written } = await recordRun({
      ...{ schedule, world: 'docker', platform, platformPath, out, called: 'up' },
      ...{ signal: aborted.signal, onEvent, orders },
      onProgress: (text) => line.say(text),
      onAddresses: (all) => (addresses = all),
    })
    const code = show(result, written, false)
    if (violatedBy(result.judgement).includes(semaphoreConsistent.id)) mind(PAST_ORDERS)
    return code
  } finally {
    line.stop()
  }
}

const mind = (text: string): void => notice('mind', text)

const lineOf = (event: Event, text = describeEvent(event)): string => `${paint.dim(clock(event.at))}  ${text}`

/** The events that are printed. The history has all of them. */
const SHOWN: ReadonlySet<Event['kind']> = new Set([
  ...(['machine.off', 'boot.started', 'boot.slot', 'boot.good', 'boot.unhealthy', 'reboot.asked'] as const),
  ...(['reboot.started', 'lock.granted', 'lock.released', 'rollout.granted', 'update.installed'] as const),
  ...(['update.refused', 'update.failed', 'update.rolled-back', 'engine.leads', 'unit.placed', 'unit.up'] as const),
  ...(['unit.silent', 'unit.failed', 'unit.detached-ended'] as const),
  ...(['unit.down', 'store.leader', 'store.quorum', 'step.applied', 'step.witnessed', 'step.mended'] as const),
  ...(['step.skipped', 'operator.answered', 'harness.fault', 'phase', 'quiet'] as const),
])
