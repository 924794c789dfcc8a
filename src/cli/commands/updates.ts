// `seatrial updates`: an update server in front of any etcd v3. Machines ask it in Omaha, operators publish and promote in
// JSON. It has no state of its own; any number may run, for one application.

import { type Command, InvalidArgumentError } from 'commander'
import { isWebUrl } from '../../updates/rollout/package.ts'
import { ClaimingService } from '../../updates/server/application.ts'
import { APPLICATION_KEY } from '../../updates/server/keys.ts'
import type { UpdateService } from '../../updates/server/service.ts'
import type { HttpOptions } from '../../worlds/docker/http/program-server.ts'
import { type ExitCode, UsageError } from '../exit.ts'
import { type AdminAccess, adminAccessOf, type AdminFlags, adminFlags } from './admin-access.ts'
import type { Run } from './operator-runner.ts'
import { serve, type Served, type ServingOptions, servingOptions } from './serving.ts'

/** CoreOS's application, which Flatcar kept. */
const APP_ID = '{e96281a6-d1af-4bde-9a0a-97b76e56dc57}'

interface UpdatesOptions extends ServingOptions, AdminFlags {
  readonly app: string
  readonly codebase: string
}

interface ServedUpdates extends Served {
  /** Where operators are served. */
  readonly adminUrl: string
}

export const updatesOptions = (command: Command): Command =>
  adminFlags(servingOptions(command, 3334))
    .option('--app <id>', 'the application: its id, its name, or both with a comma between', applicationOf, APP_ID)
    .requiredOption('--codebase <url>', 'where the payloads are, as <version>.tgz below it', codebaseOf)
    .addHelpText(
      'after',
      '\nMachines: POST /v1/update/ (Omaha 3). Operators: POST /admin/publish, promote, withdraw, policy, floor, blacklist,' +
        '\nchannel, group, instances, activity, catalogue, with a JSON object, and where there is a token with' +
        '\nAuthorization: Bearer <token>. Off the loopback /admin needs a token, or an address of its own on the loopback.',
    )

function applicationOf(text: string): string {
  if (text.split(',').every((name) => name.trim() !== '')) return text
  throw new InvalidArgumentError('expected an id or a name, like com.example.app')
}

function codebaseOf(text: string): string {
  if (isWebUrl(text)) return text
  throw new InvalidArgumentError('expected a URL that begins with http:// or https://')
}

export async function updatesCommand(options: UpdatesOptions): Promise<ExitCode> {
  const { app: appId, codebase } = options
  const access = adminAccessOf(options, options.listen)
  const { openUpdateService } = await import('../../updates/server/service.ts')
  const config = { appId, codebase, name: 'seatrial', startsAt: Date.now() }
  const service = new ClaimingService(appId, () => openUpdateService(config))
  return serve(options, {
    what: 'Updates',
    admit: (run) => admit(run, service, appId),
    open: (http) => open(http, service, access),
    lines: ({ adminUrl }) => [
      `application ${appId}`,
      `operators at ${adminUrl}/admin/, ${access.token === undefined ? 'without a token' : 'with the token'}`,
    ],
  })
}

async function admit(run: Run, service: ClaimingService, appId: string): Promise<string | undefined> {
  const claim = await run(service.claim())
  if (claim.kind !== 'taken') return claim.kind === 'unsure' ? claim.why : undefined
  throw new UsageError(
    `--app ${appId}: this etcd has the releases of ${claim.by}, expected an etcd for each application ` +
      `(to give that one another name: stop its servers, then etcdctl del ${APPLICATION_KEY})`,
  )
}

async function open(http: HttpOptions, service: UpdateService, { listen, token }: AdminAccess): Promise<ServedUpdates> {
  const { openUpdates } = await import('../../worlds/docker/http/updates.ts')
  const forOperators = token === undefined ? {} : { adminToken: token }
  await using opening = new AsyncDisposableStack()
  const machines = opening.use(
    await openUpdates({ ...http, service, ...(listen ? { only: 'machines' } : forOperators) }),
  )
  const operators = listen
    ? opening.use(
        await openUpdates({ ...http, listen, seed: http.seed + 1, service, only: 'operators', ...forOperators }),
      )
    : machines
  const servers = opening.move()
  return { url: machines.url, adminUrl: operators.url, [Symbol.asyncDispose]: () => servers.disposeAsync() }
}
