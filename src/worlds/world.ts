// What the harness sees of a world: the operations that a conductor program yields to it, and how a trial is run in it.
// The conductor is a program like any other, so that one text conducts the simulation and the containers. Our words
// only: nothing of Docker, nothing of the simulation.

import type { Event, MachineId } from '../history/event.ts'
import type { Trigger } from '../history/triggers.ts'
import type { WritesProbe } from '../machine/late-writes.ts'
import type { LostAnswers } from '../machine/lost-answers.ts'
import type { Platform } from '../machine/platform.ts'
import type { Setting } from '../machine/setting.ts'
import type { FLEETLOCK_HOST, UPDATES_HOST } from '../machine/topology.ts'
import type { Host } from '../runtime/host.ts'
import { Call, type Program } from '../runtime/operation.ts'

/** The name of the world's port on the conductor's host. */
export const WORLD_PORT = 'world'

/** Both ways: nothing passes. Answers: requests arrive, their answers do not. */
export type CutDirection = 'both' | 'answers'

/** What a probe saw. `down`: the far end does not run, so that its silence proves nothing. */
export type Probe = 'answers' | 'silent' | 'down'

/**
 * What a release does. It boots and is well; it never boots; it boots from the second try on; it boots and is not healthy;
 * or what is served for it is not what was declared: other bytes, too few, a size that is wrong, a SHA-256 or a signature that
 * is; or there is no signature. Or it cannot be installed: the server does not have its file, or that is no archive.
 */
export const BEHAVIOURS = [
  ...(['boots', 'never-boots', 'boots-second-try', 'unhealthy', 'hangs'] as const),
  ...(['corrupt', 'truncated', 'wrong-size', 'wrong-hash', 'bad-signature', 'unsigned'] as const),
  ...(['missing', 'no-archive'] as const),
] as const
/** With these, what is served is what was declared, and can be installed. */
export const SOUND: readonly Behaviour[] = BEHAVIOURS.slice(0, 5)
/** With these, no boot of it is ever healthy. */
export const ILL: readonly Behaviour[] = ['never-boots', 'unhealthy', 'hangs']
/** With these, nothing shows that the payload comes from whoever is trusted to build releases. */
export const UNTRUSTED: readonly Behaviour[] = ['bad-signature', 'unsigned']
/** With these, there is nothing to install. */
export const UNINSTALLABLE: readonly Behaviour[] = ['missing', 'no-archive']
export type Behaviour = (typeof BEHAVIOURS)[number]

/** What is declared of a payload to whoever publishes it: bytes, and base64 of 32 bytes and of the signature over them. */
export interface DeclaredRelease {
  readonly version: string
  readonly size: number
  readonly sha256: string
  readonly signature?: string
}

/** What is wrong with the update server: nothing answers, everything takes long, payloads end early, payloads are altered. */
export const IMPAIRMENTS = ['down', 'slow', 'truncated', 'corrupted'] as const
export type Impairment = (typeof IMPAIRMENTS)[number]

/**
 * What is wrong with the update server's host: it stands still; it is cut from the store; the store does what it is asked, and its
 * answers are lost.
 */
export const HOST_IMPAIRMENTS = ['hung', 'cut-off', 'unanswered'] as const
export type HostImpairment = (typeof HOST_IMPAIRMENTS)[number]

/** What is wrong with the FleetLock server: it was killed, it stands still, each of its answers is late. */
export const LOCK_SERVER_FAULTS = ['down', 'hung', 'slow'] as const
export type LockServerFault = (typeof LOCK_SERVER_FAULTS)[number]

/** The servers that stand beside the machines. */
export type ServerHost = typeof UPDATES_HOST | typeof FLEETLOCK_HOST

/** What a client saw of the update server: whether it answers, how long that took, and whether a known payload came whole. */
export interface UpdatesProbe {
  readonly answers: boolean
  readonly ms: number
  readonly payload: 'whole' | 'truncated' | 'corrupted' | 'none'
}

/** How much longer each message takes, in one direction: `delayMs`, and up to `jitterMs` more. */
export interface Slowness {
  readonly delayMs: number
  readonly jitterMs: number
}

/** A fault in force; handed back to be mended. */
export type CutId = number

export type WorldRequest =
  | { readonly kind: 'power-cut'; readonly machine: MachineId }
  | { readonly kind: 'power-on'; readonly machine: MachineId }
  | { readonly kind: 'replace-disk'; readonly machine: MachineId }
  | { readonly kind: 'freeze'; readonly machine: MachineId }
  | { readonly kind: 'thaw'; readonly machine: MachineId }
  | { readonly kind: 'kill-member'; readonly machine: MachineId }
  | { readonly kind: 'start-member'; readonly machine: MachineId }
  | { readonly kind: 'lose-member'; readonly machine: MachineId }
  | { readonly kind: 'replace-member'; readonly machine: MachineId }
  | { readonly kind: 'stall-fsync'; readonly machine: MachineId }
  | { readonly kind: 'resume-fsync'; readonly machine: MachineId }
  | { readonly kind: 'defragment'; readonly machine: MachineId }
  | { readonly kind: 'end-defragment'; readonly machine: MachineId }
  | { readonly kind: 'cut'; readonly machine: MachineId; readonly member: MachineId; readonly direction: CutDirection }
  | { readonly kind: 'slow-link'; readonly machine: MachineId; readonly member: MachineId; readonly how: Slowness }
  | { readonly kind: 'time-link'; readonly machine: MachineId; readonly member: MachineId; readonly withinMs: number }
  | { readonly kind: 'cut-peers'; readonly machine: MachineId; readonly peer: MachineId }
  | { readonly kind: 'slow-peers'; readonly machine: MachineId; readonly peer: MachineId; readonly how: Slowness }
  | { readonly kind: 'time-peers'; readonly machine: MachineId; readonly peer: MachineId; readonly withinMs: number }
  | { readonly kind: 'mend'; readonly cut: CutId }
  | { readonly kind: 'probe-machine'; readonly machine: MachineId }
  | { readonly kind: 'is-held-up'; readonly machine: MachineId }
  | { readonly kind: 'probe-member'; readonly machine: MachineId }
  | { readonly kind: 'probe-link'; readonly machine: MachineId; readonly member: MachineId }
  | { readonly kind: 'probe-peers'; readonly machine: MachineId; readonly peer: MachineId }
  | { readonly kind: 'build-release'; readonly version: string; readonly behaviour: Behaviour }
  | { readonly kind: 'impair-updates'; readonly how: Impairment }
  | { readonly kind: 'impair-updates-host'; readonly how: HostImpairment }
  | { readonly kind: 'probe-updates' }
  | { readonly kind: 'impair-fleetlock'; readonly how: LockServerFault }
  | { readonly kind: 'time-fleetlock'; readonly withinMs: number }
  | { readonly kind: 'hold-writes' | 'probe-writes'; readonly host: ServerHost }
  | { readonly kind: 'fill-disk'; readonly machine: MachineId }
  | { readonly kind: 'free-disk'; readonly machine: MachineId }
  | { readonly kind: 'probe-disk'; readonly machine: MachineId }
  | { readonly kind: 'fill-store' }
  | { readonly kind: 'free-store' }
  | { readonly kind: 'set-clock'; readonly machine: MachineId; readonly skewMs: number }
  | { readonly kind: 'refuse-jobs'; readonly machine: MachineId; readonly why: string | undefined }
  | { readonly kind: 'slow-watches'; readonly machine: MachineId; readonly delayMs: number }
  | { readonly kind: 'lose-answers'; readonly machine: MachineId; readonly how: LostAnswers | undefined }
  | AwaitRequest

export interface AwaitRequest {
  readonly kind: 'await'
  readonly until: (event: Event) => boolean
  /** Only events of this kind are considered. */
  readonly of?: Trigger['on'] | undefined
  /** And of those, only the ones about this machine. */
  readonly about?: MachineId | undefined
}

type WorldCall<Answer> = Call<Answer>

const call = <Answer>(request: WorldRequest): WorldCall<Answer> => new Call(WORLD_PORT, request)

/** The machine loses power at once: its programs and its etcd member stop without a word, its disk stays. */
export const powerCut = (machine: MachineId): WorldCall<void> => call({ kind: 'power-cut', machine })
/** Power returns: the machine boots. Nothing happens if it has power. */
export const powerOn = (machine: MachineId): WorldCall<void> => call({ kind: 'power-on', machine })
/**
 * The machine, which must have no power, gets a new disk: what it runs, its configuration, its images and containers are as they were
 * delivered. Its etcd member has a disk of its own, see `loseMember`.
 */
export const replaceDisk = (machine: MachineId): WorldCall<void> => call({ kind: 'replace-disk', machine })
/** Everything on the machine stands still until it is thawed; freezes add up. A boot waits for the thaw too. */
export const freeze = (machine: MachineId): WorldCall<void> => call({ kind: 'freeze', machine })
export const thaw = (machine: MachineId): WorldCall<void> => call({ kind: 'thaw', machine })
/** Kills the etcd member's process and keeps it from starting, until `startMember`. The machine runs on. */
export const killMember = (machine: MachineId): WorldCall<void> => call({ kind: 'kill-member', machine })
export const startMember = (machine: MachineId): WorldCall<void> => call({ kind: 'start-member', machine })
/** Kills the etcd member's process, and what it had on disk is gone. The machine runs on. */
export const loseMember = (machine: MachineId): WorldCall<void> => call({ kind: 'lose-member', machine })
/**
 * Removes the member that was lost from its cluster and adds it as a new one, which starts with an empty disk. Without a
 * majority the replacement waits; the call does not.
 */
export const replaceMember = (machine: MachineId): WorldCall<void> => call({ kind: 'replace-member', machine })
/**
 * From now on no fsync of the machine's etcd member returns, until `resumeFsync` or the member's end. Only the simulation can do
 * that: other worlds say why they cannot.
 */
export const stallFsync = (machine: MachineId): WorldCall<string | undefined> => call({ kind: 'stall-fsync', machine })
export const resumeFsync = (machine: MachineId): WorldCall<void> => call({ kind: 'resume-fsync', machine })
/**
 * Begins a defragmentation of the machine's etcd member, which lasts until `endDefragment` or the member's end. Nothing happens
 * where the member does not run.
 */
export const defragment = (machine: MachineId): WorldCall<void> => call({ kind: 'defragment', machine })
export const endDefragment = (machine: MachineId): WorldCall<void> => call({ kind: 'end-defragment', machine })
/**
 * Cuts the machine from one member of the store. Cuts add up; each is mended by its own id. The FleetLock server has such links
 * too, under its host's name.
 */
export const cut = (machine: MachineId, member: MachineId, direction: CutDirection): WorldCall<CutId> =>
  call({ kind: 'cut', machine, member, direction })
/** Slows the machine's link to one member of the store, both ways. Mended like any cut. */
export const slowLink = (machine: MachineId, member: MachineId, how: Slowness): WorldCall<CutId> =>
  call({ kind: 'slow-link', machine, member, how })
/** How long the member takes to answer over the machine's own link to it, in milliseconds; undefined: longer than `withinMs`. */
export const timeLink = (machine: MachineId, member: MachineId, withinMs: number): WorldCall<number | undefined> =>
  call({ kind: 'time-link', machine, member, withinMs })
/** Cuts two members of the store from each other, both ways; their clients reach both. Mended like any cut. */
export const cutPeers = (machine: MachineId, peer: MachineId): WorldCall<CutId> =>
  call({ kind: 'cut-peers', machine, peer })
/** Slows the links between two members of the store, both ways; their clients notice it only by what members have to agree on. */
export const slowPeers = (machine: MachineId, peer: MachineId, how: Slowness): WorldCall<CutId> =>
  call({ kind: 'slow-peers', machine, peer, how })
/** How long the one member takes to answer the other, in milliseconds; undefined: longer than `withinMs`. */
export const timePeers = (machine: MachineId, peer: MachineId, withinMs: number): WorldCall<number | undefined> =>
  call({ kind: 'time-peers', machine, peer, withinMs })
export const mend = (id: CutId): WorldCall<void> => call({ kind: 'mend', cut: id })
/** Does the machine's own program answer on the network? `down`: it has no power or is between two boots. */
export const probeMachine = (machine: MachineId): WorldCall<Probe> => call({ kind: 'probe-machine', machine })
/** Should the machine answer, on a host that is too busy to let it do so in time? */
export const isHeldUp = (machine: MachineId): WorldCall<boolean> => call({ kind: 'is-held-up', machine })
/** Does the etcd member answer? Asked directly, past every cut. `down`: its machine does not run. */
export const probeMember = (machine: MachineId): WorldCall<Probe> => call({ kind: 'probe-member', machine })
/** Does the member answer through the machine's own link to it? `down`: it would not answer without the cut either. */
export const probeLink = (machine: MachineId, member: MachineId): WorldCall<Probe> =>
  call({ kind: 'probe-link', machine, member })
/** Does the one member answer the other? `down`: it would not without the cut either. */
export const probePeers = (machine: MachineId, peer: MachineId): WorldCall<Probe> =>
  call({ kind: 'probe-peers', machine, peer })
/** Builds a release and puts its payload where the update server serves it. The same version has the same bytes again. */
export const buildRelease = (version: string, behaviour: Behaviour): WorldCall<DeclaredRelease> =>
  call({ kind: 'build-release', version, behaviour })
/** Impairs the update server, for every machine. Impairments of different kinds add up; each is mended by its own id. */
export const impairUpdates = (how: Impairment): WorldCall<CutId> => call({ kind: 'impair-updates', how })
/** Impairs the update server's host, until that is mended. A text says why that cannot be done to this server. */
export const impairUpdatesHost = (how: HostImpairment): WorldCall<CutId | string> =>
  call({ kind: 'impair-updates-host', how })
/** Asks the update server as a machine would, from outside of all machines. */
export const probeUpdates = (): WorldCall<UpdatesProbe> => call({ kind: 'probe-updates' })
/** Impairs the FleetLock server, for every machine, until it is mended by its id: then one that was killed starts anew. */
export const impairFleetLock = (how: LockServerFault): WorldCall<CutId> => call({ kind: 'impair-fleetlock', how })
/** How long the FleetLock server takes to answer anything at all, in milliseconds; undefined: longer than `withinMs`. */
export const timeFleetLock = (withinMs: number): WorldCall<number | undefined> =>
  call({ kind: 'time-fleetlock', withinMs })
/** A server's writes reach the store after it has given them up, until that is mended. A text says why not. */
export const holdWrites = (host: ServerHost): WorldCall<CutId | string> => call({ kind: 'hold-writes', host })
export const probeWrites = (host: ServerHost): WorldCall<WritesProbe> => call({ kind: 'probe-writes', host })
/** Leaves no room on the machine's disk, until `freeDisk`. What is there stays. */
export const fillDisk = (machine: MachineId): WorldCall<void> => call({ kind: 'fill-disk', machine })
export const freeDisk = (machine: MachineId): WorldCall<void> => call({ kind: 'free-disk', machine })
/** Is there room for a payload? */
export const probeDisk = (machine: MachineId): WorldCall<'full' | 'has-room'> => call({ kind: 'probe-disk', machine })
/** The store's database is at its quota: whatever would take room is refused, until `freeStore`. */
export const fillStore = (): WorldCall<void> => call({ kind: 'fill-store' })
/** Defragments every member and disarms the alarm; what was compacted before makes room. */
export const freeStore = (): WorldCall<void> => call({ kind: 'free-store' })
/** Sets the machine's wall clock so many milliseconds ahead of the run's, for this boot and all that follow. */
export const setClock = (machine: MachineId, skewMs: number): WorldCall<void> =>
  call({ kind: 'set-clock', machine, skewMs })
/**
 * From now on the machine's unit manager refuses to start units, in this boot and all that follow; what runs, runs on.
 * @param why what it says then; undefined: it starts them again
 */
export const refuseJobs = (machine: MachineId, why: string | undefined): WorldCall<void> =>
  call({ kind: 'refuse-jobs', machine, why })
/** From now on all that the machine's watches are told comes so much later, in this boot and all that follow. */
export const slowWatches = (machine: MachineId, delayMs: number): WorldCall<void> =>
  call({ kind: 'slow-watches', machine, delayMs })
/** From now on such calls of the machine end in `unknown`, in this boot and all that follow; undefined: none does any more. */
export const loseAnswers = (machine: MachineId, how: LostAnswers | undefined): WorldCall<void> =>
  call({ kind: 'lose-answers', machine, how })
/**
 * Waits for the first event from now on for which the predicate is true. It is shown every event, in order.
 * @param of if given, only events of this kind are considered: that is cheaper where many wait
 * @param about if given, only those of them that are about this machine
 */
export const awaitEvent = (until: (event: Event) => boolean, of?: Trigger['on'], about?: MachineId): WorldCall<Event> =>
  call({ kind: 'await', until, of, about })

/** Everything a world needs to run one trial. */
export interface Trial extends Setting {
  readonly seed: number
  readonly platform: Platform
  /** Conducts the trial: starts before the first machine has power, and the trial is over when it returns. */
  readonly conductor: Program<void>
  /** What the conductor may call beside the world, the store and the wire. */
  readonly ports?: Host['ports']
  /** Told of each event as it is recorded: a run that is killed leaves what it had. */
  readonly onEvent?: (event: Event) => void
  /**
   * Runs a part of a simulated trial, and stops it if it never returns. Then the result says where it was, as a line of a stack
   * trace, if that is known. Absent: nothing stops a program that computes for ever.
   */
  readonly within?: (stretch: () => void) => { readonly at: string | undefined } | undefined
  /** How often it was begun before, and ended in `HeldUp`. Absent: it cannot be begun again. */
  readonly heldUp?: number
  /** What `run` of the simulation waits for after each such part, so that its signal can be heard. Absent: it never waits. */
  readonly between?: () => Promise<void>
}

/** What a trial leaves behind. */
export interface Recording {
  readonly events: readonly Event[]
  /** The clock at its end, in milliseconds since it began. */
  readonly endedAt: number
  /** What the world is made of: versions, images, digests. */
  readonly details: Readonly<Record<string, string>>
}

export interface World {
  readonly name: 'sim' | 'docker'
  /** Runs one trial, and removes whatever it has started for it. */
  run(trial: Trial, signal?: AbortSignal): Promise<Recording>
}

/** A world that needs no waiting, and so can be searched. */
export interface InstantWorld extends World {
  runNow(trial: Trial): Recording
}
