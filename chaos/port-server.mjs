// The first process of a container that stands in for the os of a machine: it hands what is posted on to one port of the
// machine, that of its disk, of its unit manager or of its command lines, and answers what that port answers.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { argv, env, kill } from 'node:process'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'

const [, , root, listenPort, kind, publicKey] = argv
const load = (module) => import(`${root}/src/${module}.ts`)
const open = {
  // the machine image's own disk; no boot loader runs that would make anything of what stands there
  async disk() {
    const { diskPort } = await load('worlds/docker/in-container/disk-port')
    return diskPort({ root: `${root}/os`, table: `${root}/slots-table`, publicKey })
  },
  units: unitsPort,
  commands: commandsPort,
}
const port = await open[kind]()

createServer((request, response) => {
  void text(request).then((body) => {
    if (body === '') return response.end() // somebody looks whether it is up
    port(JSON.parse(body), { answer: (value) => response.end(JSON.stringify({ value })), open: true })
  })
}).listen(Number(listenPort), '0.0.0.0')

/** Command lines, each in a process group of its own, as a unit has a cgroup. It is there once the machine's engine answers. */
async function commandsPort() {
  const { startSystemd } = await load('worlds/docker/in-container/systemd/start')
  startSystemd(JSON.parse(env.SEATRIAL_MACHINE))
  const exits = new Map()
  function start([program, ...args]) {
    const child = spawn(program, args, { env: { PATH: env.PATH }, detached: true, stdio: ['ignore', 'ignore', 'pipe'] })
    const ended = ([[code, signal], says]) =>
      signal === null ? { kind: 'exited', code, says } : { kind: 'killed', signal: signal.slice(3), says }
    exits.set(child.pid, Promise.all([once(child, 'exit'), text(child.stderr)]).then(ended))
    return child.pid
  }
  while ((await exits.get(start(['docker', 'version']))).code !== 0) await pause(100)
  const asked = {
    start: (request) => start(request.argv),
    wait: (request) => exits.get(request.process),
    signal: (request) => kill(-request.process, `SIG${request.signal}`),
  }
  return async (request, reply) => reply.answer(await asked[request.kind](request))
}

/** Each answer brings what the manager shows by then; `watch` has one when that has changed. */
async function unitsPort() {
  const config = JSON.parse(env.SEATRIAL_MACHINE)
  const [{ startSystemd }, { SystemdManager }, { UnitRecorder }, { liveRunner }, { receive, ok }] = await Promise.all([
    ...['start', 'manager', 'unit-recorder'].map((module) => load(`worlds/docker/in-container/systemd/${module}`)),
    ...['live', 'operation'].map((module) => load(`runtime/${module}`)),
  ])
  const systemd = startSystemd(config)
  const { kernel } = liveRunner(config.epochMs)
  const facts = []
  const observer = new UnitRecorder({
    ...{ machine: config.spec.id, boot: 1, apps: {}, check: async () => false, lastWords: async () => '' },
    say: (fact) => void facts.push(fact),
    answers: (unit, answers) => manager.answered(unit, answers),
  })
  const lost = (why) => {
    throw new Error(why)
  }
  const manager = new SystemdManager({ kernel, systemd, observer, lost })
  const crashed = (program, error) => lost(`${program}: ${error.stack}`)
  const host = { name: 'm0', ports: { processes: (_, reply) => reply.answer(ok()) }, crashed, frozen: false }
  let version = 1
  let watching = []
  const stopping = () => manager.units().flatMap(({ name }) => (manager.isStopping(name) ? [name] : []))
  const shown = () => ({ version, units: manager.units(), stopping: stopping(), facts })
  function* watch() {
    for (const changes = manager.subscribe(); ;) {
      yield* receive(changes)
      version++
      for (const reply of watching) reply.answer(shown())
      watching = []
    }
  }
  kernel.start('manager', host, manager.run())
  kernel.start('watch', host, watch())
  const until = new Map()
  const asked = {
    watch: ({ seen }, reply) => (seen < version ? reply.answer(shown()) : watching.push(reply)),
    look: (_, reply) => reply.answer(shown()),
    until: ({ deadline, at }, reply) => reply.answer(void until.set(deadline, at)),
    order({ what, deadline, args: [first, ...rest] }, reply) {
      const args = what === 'allow' ? [new Set(first), () => until.get(deadline) ?? Infinity] : [first, ...rest]
      kernel.start(what, host, manager[what](...args), ({ value, error }) => {
        if (error) throw error
        setImmediate(() => setImmediate(() => reply.answer({ ...shown(), outcome: value })))
      })
    },
  }
  return (request, reply) => asked[request.kind](request, reply)
}
