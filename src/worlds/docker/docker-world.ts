// The world of containers: real etcd members, Toxiproxy between them, and one container for each machine's programs. The
// conductor runs in this process. Start here. Where to find what:
//
// - `engine/` finds and calls the Docker engine of this host; `images/` makes sure of the images, `cleanup/` removes what a run made
// - `provisioning/` creates a run's containers, and `in-container/` is what then runs inside them
// - `trial/` is one trial: the conductor's ports, probes, and checks that harness and engine do their part
// - `machines/` has the power control, the logs and the links of machines; `observer/` records what the store does
// - `maintenance/` does to etcd members what operators do to them; `etcd/` is the client of etcd
// - `http/` has the servers and clients over HTTP; `updates/` the update server and its releases
// - `fleetlock/` has the FleetLock server of a run, and `theirs/` what servers that are somebody else's have in common
// - `gateway/` leads from this host to the ports of machines; `registry/` serves the host's images to them

import { randomBytes } from 'node:crypto'
import type Dockerode from 'dockerode'
import { reference } from '../../machine/reference.ts'
import { hasFleet, hasUpdates, hasFleetLock } from '../../machine/topology.ts'
import { startOf } from '../../machine/window.ts'
import type { Recording, Trial, World } from '../world.ts'
import type { Addresses } from './trial/addresses.ts'
import { addressesOf } from './trial/pod-addresses.ts'
import { type Engine, findEngine } from './engine/find-engine.ts'
import { reachDirectly } from './engine/direct.ts'
import { portHostOf } from './engine/port-host.ts'
import { engineSocketOf } from './engine/socket.ts'
import { createLockServerPod } from './fleetlock/pod.ts'
import { GatewayContainer } from './gateway/gateway-container.ts'
import { allCredentials } from './images/credentials.ts'
import { ensureImages, ensureOwnImages, type ImageNames } from './images/ensure-images.ts'
import type { Report } from './images/recipe.ts'
import { jobLabel } from './cleanup/jobs.ts'
import { sweepLeftovers, sweepRun } from './cleanup/sweep-runs.ts'
import { raisePriority } from './trial/cpu-priority.ts'
import { platformFiles } from './provisioning/platform-files.ts'
import { unitHostOf } from './provisioning/unit-host.ts'
import type { Plan } from './provisioning/machine-options.ts'
import { type Programs, programsOf } from './provisioning/real-programs.ts'
import { allOf, createNetwork, createPods, createUpdatesPod, type Pods } from './provisioning/pods.ts'
import { newAuthority } from './registry/authority.ts'
import { runLabels } from './cleanup/run-labels.ts'
import type { SupportPods } from './trial/support-servers.ts'
import { TrialRun } from './trial/trial-run.ts'
import { withSignal } from './images/registry.ts'
import { tellPrinted } from './theirs/printed.ts'
import { ensureTheirImage } from './theirs/program.ts'
import { Releases } from './updates/releases.ts'

export interface DockerWorldOptions {
  /** Absolute path of a module whose default export is the platform under trial; absent: the reference. */
  readonly platformModule?: string
  /** Told what is being done before the trial begins, a line at a time. */
  readonly onProgress?: (line: string) => void
  /** Told where everything is reached, once that is known: before the first machine has power. */
  readonly onAddresses?: (addresses: Addresses) => void
  /** Told at the end of a trial what each server in the platform's `programs` printed last. */
  readonly onPrinted?: (program: string, lines: readonly string[]) => void
  /**
   * Told when what a run made could not be taken away, and why: the engine is gone, and has not come back for ten seconds.
   * The next run takes it away; absent: the process warns.
   */
  readonly onLeft?: (why: string) => void
  /** True: a trial ends as soon as it is recorded, and its containers may be there until the world is disposed of. */
  readonly sweepsAfterwards?: boolean
}

/**
 * A world whose trials run on the Docker engine of this host. Each has its own containers, network and volumes, and
 * takes them away at its end. Disposing of the world ends the trials that are under way and waits until they are gone.
 */
export function dockerWorld(options: DockerWorldOptions = {}): World & AsyncDisposable {
  const disposed = new AbortController()
  const underWay = new Set<Promise<Recording>>()
  return {
    name: 'docker',
    run(trial, signal) {
      const either = AbortSignal.any([disposed.signal, ...(signal ? [signal] : [])])
      const recorded = Promise.withResolvers<Recording>()
      const recording = runTrial(trial, options, either, recorded.resolve)
      underWay.add(recording)
      const forget = (): void => void underWay.delete(recording)
      recording.then(forget, forget)
      return options.sweepsAfterwards ? Promise.race([recorded.promise, recording]) : recording
    },
    async [Symbol.asyncDispose]() {
      disposed.abort(new Error('the Docker world was closed'))
      await Promise.allSettled(underWay)
    },
  }
}

const warnOfLeft = (why: string): void =>
  process.emitWarning(`containers of a run are left, until the next one: ${why}`)

/**
 * @throws DockerUnavailable, PortsOutOfReach, ImagesNeedSocket, ImageMissing, PlatformUnfit; what the conductor throws; the
 * signal's reason
 */
async function runTrial(
  trial: Trial,
  { platformModule, onProgress = () => {}, onAddresses, onPrinted, onLeft = warnOfLeft }: DockerWorldOptions,
  signal: AbortSignal,
  onRecorded: (recording: Recording) => void,
): Promise<Recording> {
  signal.throwIfAborted()
  const engine = await findEngine()
  using _calls = engine.calls
  const fleet = hasFleet(trial.topology)
  const portHost = await portHostOf(engine)
  reachDirectly([portHost.host])
  const report: Report = ({ image, stage, detail }) => onProgress(`${image}: ${stage} ${detail}`)
  const own = trial.topology.machines.flatMap(({ image }) => image ?? [])
  const programs = programsOf(trial.platform.programs, platformModule, trial.topology)
  const [images, platform, unitHost] = await Promise.all([
    withSignal(engine, signal, (it) => ensureImages(it, { fleet, etcd: programs.etcd, onProgress: report })),
    platformFiles(trial.platform, platformModule, reference.name),
    fleet ? unitHostOf(engine.docker) : undefined,
    sweepLeftovers(engine),
  ])
  const theirs = theirImages(programs)
  const [ownImages, job] = await Promise.all([
    withSignal(engine, signal, (it) => ensureOwnImages(it, own, report)),
    jobLabel(engine.docker),
    ...[...new Set(Object.values(theirs))].map((image) =>
      withSignal(engine, signal, (it) => ensureTheirImage(it, image, report)),
    ),
  ])
  signal.throwIfAborted()
  const runId = `seatrial-${process.pid}-${randomBytes(4).toString('hex')}`
  const { topology, tuning, seed } = trial
  // locksmithd sees the run's calendar by a time zone, which is exact to the second only
  const epochMs = programs.locksmithd ? Math.floor(Date.now() / 1000) * 1000 : Date.now()
  using _priority = raisePriority()
  try {
    const startsAt = startOf(trial.startsAt)
    const releases = hasUpdates(topology) ? new Releases(platform) : undefined
    const plan = {
      ...{
        runId,
        labels: { ...runLabels(runId), ...job },
        images,
        topology,
        tuning,
        seed,
        epochMs,
        startsAt,
        platform,
        programs,
      },
      publicKey: releases?.publicKey,
      ...{ unitHost, ownImages, portHost, apps: trial.apps },
      gateway: fleet
        ? { engineSocket: engineSocketOf(engine), authority: newAuthority(), credentials: await allCredentials() }
        : undefined,
    }
    const [{ pods, ...servers }, details] = await Promise.all([
      createAll(engine.docker, plan, releases),
      describe(engine, images, theirs),
    ])
    onAddresses?.(addressesOf(pods, servers))
    onProgress(`${pods.size} machines stand ready after ${Date.now() - epochMs} ms`)
    await using run = new TrialRun({ trial, calls: engine.calls, pods, servers, epochMs })
    const recording = { ...(await run.conduct(signal)), details }
    if (onPrinted) await tellPrinted(servers, onPrinted)
    onRecorded(recording)
    return recording
  } finally {
    await sweepRun(engine, runId, onLeft)
  }
}

/** @throws the first failure, after everything else has come to its end */
async function createAll(
  docker: Dockerode,
  plan: Plan,
  releases: Releases | undefined,
): Promise<{ readonly pods: Pods } & SupportPods> {
  await createNetwork(docker, plan)
  const [pods, fleetlock, updates, gateway] = await allOf([
    createPods(docker, plan),
    hasFleetLock(plan.topology) ? createLockServerPod(docker, plan) : undefined,
    releases && createUpdatesPod(docker, plan),
    plan.gateway && GatewayContainer.start(docker, plan, plan.gateway),
  ])
  return { pods, fleetlock, gateway, updates: releases && updates && { pod: updates, releases } }
}

/** The images of servers that are somebody else's, by what they are there for. */
const theirImages = ({ fleetlock, updates }: Programs): Readonly<Record<string, string>> => ({
  ...(fleetlock?.image !== undefined && { fleetlock: fleetlock.image }),
  ...(updates?.image !== undefined && { updates: updates.image }),
})

async function describe(
  engine: Engine,
  { etcd, toxiproxy, machine }: ImageNames,
  theirs: Readonly<Record<string, string>>,
): Promise<Readonly<Record<string, string>>> {
  const named = Object.entries({ etcd, toxiproxy, machine, ...theirs })
  const found = await Promise.all(named.map(([, name]) => engine.docker.getImage(name).inspect()))
  return {
    engine: `Docker ${engine.version} (API ${engine.apiVersion}, ${engine.arch})`,
    ...Object.fromEntries(named.map(([what, name], index) => [what, `${name} ${found[index]?.Id}`])),
  }
}
