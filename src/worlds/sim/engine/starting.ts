// The commands of `docker` that run something.

import { FlagRefused, FlagsInvalid } from '../../docker-flags.ts'
import { A_STEP, codeOf, NOWHERE, type Watcher } from '../programs/running.ts'
import { isUnknown } from '../programs/unknown.ts'
import type { DockerClient } from './client.ts'
import type { Container } from './container.ts'
import { imageNotThere } from './images.ts'
import { atLeastOne, finish, flagsOf, notRunning, SAYS } from './replies.ts'
import { type RunRequest, runRequest, variablesGiven } from './run-request.ts'

const NO_TERMINAL = 'the input device is not a TTY'

export function run(client: DockerClient, args: readonly string[]): void {
  const request = runRequest(args, client.order)
  const { engine } = client
  if (request.needsTerminal && !request.isDetached) return client.end(1, NO_TERMINAL)
  if (!request.isDetached) client.prepare()
  make(client, request, `docker: ${SAYS}`, 125, (container) => {
    if (!request.isDetached && request.isProxy) client.attach(container)
    if (!request.isDetached) container.runsAs(client.order)
    engine.start(container, client.starter(request.isDetached), (problem) => {
      if (problem !== undefined) {
        const code = problem.includes('executable file not found') ? 127 : 125
        const end = (): void => client.end(code, `docker: ${SAYS}${problem}`)
        return container.made.removes ? engine.remove(container, true, end) : end()
      }
      if (request.isDetached) client.endWith(container.id)
      else if (!client.isOver) client.follow(container)
    })
  })
}

export function create(client: DockerClient, args: readonly string[]): void {
  const request = runRequest(args, client.order)
  if (request.isDetached) throw new FlagRefused('unknown flag: --detach')
  make(client, request, SAYS, 1, ({ id }) => client.endWith(id))
}

/** Makes a container, and fetches its image before that where the machine has it not. */
function make(
  client: DockerClient,
  { container, pull }: RunRequest,
  says: string,
  failure: number,
  then: (container: Container) => void,
): void {
  const { images } = client.engine
  const goOn = (problem?: string): void => {
    if (client.isOver) return
    if (problem !== undefined) return client.end(failure, `${says}${problem}`)
    const made = client.engine.create(container)
    if (typeof made === 'string') client.end(failure, `${says}${made}`)
    else then(made)
  }
  if (pull === 'always' || (!images.has(container.image) && pull !== 'never')) {
    images.pull(container.image, client.order.unit, goOn)
  } else {
    goOn(images.has(container.image) ? undefined : imageNotThere(container.image))
  }
}

export function startAttached(client: DockerClient, container: Container): void {
  client.attach(container)
  container.runsAs(client.order)
  client.engine.start(container, client.starter(false), (problem) => {
    if (problem !== undefined) client.end(1, `${SAYS}${problem}`)
    else if (!client.isOver) client.follow(container)
  })
}

/** A command inside of a container, whose end is the client's: signals do not reach it. */
export function exec(client: DockerClient, args: readonly string[]): void {
  const { on, rest, values } = flagsOf('exec', args)
  const [name, ...argv] = atLeastOne(rest)
  if (argv.length === 0 && !args.some(isUnknown)) throw new FlagsInvalid('"docker exec" requires at least 2 arguments.')
  const container = client.find(name)
  if (container?.state !== 'running') return finish(client, notRunning(name, container))
  if (on.has('detach')) return client.end(0)
  if (on.has('interactive') && on.has('tty')) return client.end(1, NO_TERMINAL)
  const watcher: Watcher = {
    answers: () => {},
    ended: (exit) => {
      if (exit.isGuess) client.guess()
      if (exit.isGuess && client.order.isMain !== true) client.order.actsUnseen?.() // as `nginx -s quit` does
      client.end(codeOf(exit), exit.says)
    },
  }
  const { environment: own, image } = container.made
  const environment = { ...own, ...variablesGiven(values.get('env') ?? [], client.order.environment) }
  const program = client.launch({ ...client.order, argv, environment, image, ...A_STEP }, NOWHERE, watcher)
  if (!program) return client.end(126, `OCI runtime exec failed: exec failed: ${argv[0] ?? ''}`)
  container.watchers.add({ answers: () => {}, ended: () => program.signal('KILL') })
  program.begin()
}
