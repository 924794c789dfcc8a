// The update server as Omaha sees it: each app of a request is a machine that reports and asks, and each denial is told in
// the words of its app's status. Source: nebraska, backend/pkg/omaha/omaha.go.
//
// What it does differently: an app that is not known does not end the answer for the apps behind it, and a store that cannot
// be reached is an internal error, not "no update".

import { now, type Program } from '../../runtime/operation.ts'
import { remembered } from '../../runtime/remembered.ts'
import { APP_STATUS, UPDATE_STATUS } from '../omaha/codes.ts'
import {
  PROTOCOL,
  type Request,
  type RequestApp,
  type Response,
  type ResponseApp,
  type UpdateCheck,
} from '../omaha/messages.ts'
import { type Architecture, USUAL } from '../architecture.ts'
import { isSameApplication } from '../names.ts'
import { architectureOf, mirrorIn, traitsOf } from './client.ts'
import type { CheckInRequest } from './evaluation.ts'
import { mirrored, offered, type Serving } from './manifest.ts'
import type { Reply } from './reply.ts'
import type { UpdateServer } from './server.ts'

export interface OmahaServiceConfig extends Omit<Serving, 'architecture'> {
  /** The application that is served: its UUID, its name, or both with a comma between. All others are unknown. */
  readonly appId: string
  /** The server's name in its answers. */
  readonly name: string
  /** The time at which the runner's clock stood at 0, in ms since the epoch. */
  readonly startsAt: number
}

const DAY_MS = 86_400_000

/** Its machines reboot into an update; those of any other application run it as soon as it is installed. */
const FLATCAR = 'e96281a6-d1af-4bde-9a0a-97b76e56dc57'

/** Answers a request: for each of its apps the events first, then the ping, then the check. */
export function* answerOmaha(server: UpdateServer, config: OmahaServiceConfig, request: Request): Program<Response> {
  const apps: ResponseApp[] = []
  for (const app of request.apps) apps.push(yield* answerApp(server, config, request, app))
  const elapsedSeconds = Math.floor(((config.startsAt + (yield* now())) % DAY_MS) / 1000) // the server's day is UTC's
  return { protocol: PROTOCOL, server: config.name, daystart: { elapsedSeconds }, apps }
}

function* answerApp(
  server: UpdateServer,
  config: OmahaServiceConfig,
  request: Request,
  app: RequestApp,
): Program<ResponseApp> {
  const { appId, events, updateCheck } = app
  if (!serves(config, appId)) {
    return { appId, status: APP_STATUS.unknownApplication, events: [] }
  }
  const architecture = architectureOf(request, app)
  const needsReboot = serves(config, FLATCAR)
  const reply: Reply =
    architecture === undefined
      ? { kind: 'denied', reason: 'error-noPackageFound' }
      : yield* server.checkIn(checkInOf(request, app, architecture, needsReboot))
  return {
    appId,
    // An event is acknowledged whatever it came to: a machine has nothing to do about one that was ignored.
    events: events.map(() => ({ status: APP_STATUS.ok })),
    status: statusOf(reply),
    ...(app.ping && { ping: { status: APP_STATUS.ok } }),
    ...(updateCheck && { updateCheck: checkOf(reply, config, architecture) }),
  }
}

const namesIn = remembered((appId): readonly string[] => appId.split(','))

const serves = ({ appId }: OmahaServiceConfig, application: string): boolean =>
  namesIn(appId).some((name) => isSameApplication(name, application))

function checkInOf(
  request: Request,
  app: RequestApp,
  architecture: Architecture,
  needsReboot: boolean,
): CheckInRequest {
  const { machineId, track, version, bootId, events, updateCheck } = app
  const mirror = updateCheck && mirrorIn(request, app)
  return {
    architecture,
    machine: machineId ?? '',
    track,
    version,
    traits: traitsOf(app),
    events: events.map(({ type, result, previousVersion, nextVersion, errorCode }) => ({
      type,
      result,
      ...(previousVersion === undefined ? {} : { previousVersion }),
      ...(nextVersion === undefined ? {} : { nextVersion }),
      ...(errorCode === undefined ? {} : { errorCode }),
      ...(needsReboot ? {} : { needsNoReboot: true }),
    })),
    wantsUpdate: updateCheck !== undefined,
    ...(bootId === undefined ? {} : { boot: bootId }),
    ...(mirror && { mirror }),
  }
}

function statusOf(reply: Reply): string {
  switch (reply.kind) {
    case 'update':
    case 'releases':
    case 'no-update':
      return APP_STATUS.ok
    case 'denied':
      return reply.reason
    case 'unavailable':
      return APP_STATUS.internal
  }
}

function checkOf(reply: Reply, config: OmahaServiceConfig, architecture: Architecture = USUAL): UpdateCheck {
  const serving = { ...config, architecture }
  const nothing = { urls: [], manifests: [] }
  switch (reply.kind) {
    case 'update':
      return offered(reply.package, serving)
    case 'releases':
      return mirrored(reply.packages, serving)
    case 'no-update':
      return { status: UPDATE_STATUS.noUpdate, ...nothing }
    case 'denied':
    case 'unavailable':
      return { status: UPDATE_STATUS.internal, ...nothing }
  }
}
