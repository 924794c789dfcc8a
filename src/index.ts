// The public surface: what a test of one's own needs to put a platform through trials, by name.
// Its types need `AsyncDisposable`, which those of Node bring whatever a project's target is.
/// <reference types="node" preserve="true" />

export type { Action, Answered } from './actions/action.ts'
export type { Applied, Fault, Observation } from './faults/fault.ts'
export * as agent from './fleet/agent/checked-agent.ts'
export type { Claim } from './fleet/agent/memory.ts'
export type { ApiReply, ApiRequest } from './fleet/api/message.ts'
export type { FleetParts } from './fleet/daemon.ts'
export { ENGINE_RULES as FLEET_ENGINE_RULES, type EngineRules as FleetEngineRules } from './fleet/engine/rules.ts'
export type { FleetPieces } from './fleet/fleetd.ts'
export type { ManagedUnit } from './fleet/manager/manager.ts'
export type { Desired, DesiredUnit } from './fleet/placement/desired.ts'
export type { Decision as Placement } from './fleet/placement/decision.ts'
export * as registry from './fleet/registry/checked-keys.ts'
export type { Snapshot } from './fleet/snapshot.ts'
export type { Unit } from './fleet/unit.ts'
export { matchesGlob } from './fleet/x-fleet/glob.ts'
export { type OwnPromises, violatedBy } from './harness/judge.ts'
export type { HuntOutcome } from './harness/hunt.ts'
export type { HuntTally } from './harness/hunt-tally.ts'
export { type FindSoFar, minimise, type Minimised, type MinimiseOptions } from './harness/minimise/minimise.ts'
export {
  awaitEvent,
  cut,
  cutPeers,
  fillDisk,
  freeDisk,
  freeze,
  killMember,
  mend,
  powerCut,
  powerOn,
  probeDisk,
  probeLink,
  probeMachine,
  probeMember,
  probePeers,
  setClock,
  startMember,
  thaw,
} from './harness/own/operations.ts'
export { fleetEngine, openUpdateService, updateEngine } from './harness/own/rules.ts'
export { parseSchedule } from './harness/own/schedules.ts'
export type { Tried } from './harness/trial.ts'
export type {
  Event,
  EventOf,
  Fact,
  FleetFact,
  LockFact,
  MachineFact,
  RolloutFact,
  UpdateFact,
} from './history/event.ts'
export { formatHistory, type History, HistoryInvalid, parseHistory } from './history/codec.ts'
export { type OwnEvent, ownEvents, record } from './history/own-events.ts'
export { invariants } from './invariants/index.ts'
export { both, type Counted, each, held, type Invariant, undecided, violated } from './invariants/invariant.ts'
export type { View } from './invariants/history/view.ts'
export type { Judgement, Verdict, Violation } from './invariants/verdict.ts'
export { goals, type Goal } from './invariants/goals.ts'
export type { LocksmithConfig, Notice } from './locksmith/daemon.ts'
export type { FleetLockReply, FleetLockRequest } from './locksmith/fleetlock/protocol.ts'
export { type Attempt, recorded } from './locksmith/lock.ts'
export { acquired, decode, encode, released, resized, type Semaphore, semaphoreKey } from './locksmith/semaphore.ts'
export type { FleetLockProgram, MachineContext, Platform, RealPrograms, RunningOs } from './machine/platform.ts'
export { keepingTurns } from './machine/platform.ts'
export { engineConfig, locksmithConfig, proveBoot, reference } from './machine/reference.ts'
export type { MachineSpec, Role, Strategy, Topology, WindowSpec } from './machine/topology.ts'
export { QUICK, QUICK_UPDATES, REALISTIC, REALISTIC_UPDATES, type Tuning, type UpdateTuning } from './machine/tuning.ts'
export { cancel, firstOf, join, random, receive, send, spawn } from './runtime/checked-operations.ts'
export { Mailbox } from './runtime/mailbox.ts'
export {
  Call,
  type Ending,
  fail,
  now,
  ok,
  Operation,
  type Outcome,
  type Program,
  type Received,
  sleep,
  sleepUntil,
  unknown,
  wallClock,
} from './runtime/operation.ts'
export type { DrawnFleet, DrawnUpdates, Pace } from './schedule/arbitrary.ts'
export { formatSchedule, ScheduleInvalid } from './schedule/codec.ts'
export { defineAction, defineFault, type OwnAction, type OwnFault, type OwnKinds } from './schedule/own-kinds.ts'
export type { Schedule, Step, When } from './schedule/schedule.ts'
export {
  cancelWatch,
  compact,
  leaseGrant,
  leaseKeepAlive,
  leaseRevoke,
  leaseTimeToLive,
  prefixEnd,
  put,
  range,
  remove,
  requestProgress,
  txn,
  watch,
} from './store/checked-calls.ts'
export {
  type Compare,
  FAILURES as STORE_FAILURES,
  type KeyValue,
  type Txn,
  type WatchMessage,
} from './store/contract.ts'
export { type NextBoot, nextBoot, type SlotTable } from './updates/boot/slots.ts'
export * as disk from './updates/engine/checked-disk.ts'
export * as omaha from './updates/engine/checked-omaha.ts'
export type { EngineHandle, EngineHandle as EngineDesk } from './updates/engine/handle.ts'
export { ENGINE_RULES, type EngineConfig, type EngineRules } from './updates/engine/engine.ts'
export type { PayloadVerdict } from './updates/engine/payload-verdict.ts'
export type { Offer } from './updates/omaha/accept.ts'
export type { RequestEvent as OmahaEvent } from './updates/omaha/messages.ts'
export type { Decision, Question } from './updates/rollout/decision.ts'
export type { OmahaServiceConfig } from './updates/server/omaha-service.ts'
export { SERVER_RULES, type ServerRules } from './updates/server/rules.ts'
export type { UpdateService } from './updates/server/service.ts'
export { isNewer } from './updates/version.ts'
export type { DockerWorldOptions } from './worlds/docker/docker-world.ts'
export { dockerWorld } from './worlds/docker/on-demand.ts'
export {
  acquire,
  acquireInWindow,
  acquireUntilHeld,
  attempt,
  bootGood,
  lockDaemon,
  reboot,
  release,
  releaseUntilSure,
  setMax,
  status,
  unlock,
  untilOpen,
} from './testing/checked-lock.ts'
export { cluster, type ScheduleOptions } from './testing/drawing.ts'
export { expectTrial, type ToHoldOptions, type TrialExpectation, TrialFailed } from './testing/expect-trial.ts'
export { scheduleArbitrary } from './testing/schedules.ts'
export { hunt, type HuntOptions, judge, runTrial, runTrialNow } from './testing/trials.ts'
export { simWorld } from './worlds/sim/sim-world.ts'
export type { InstantWorld, Probe, Recording, World } from './worlds/world.ts'
