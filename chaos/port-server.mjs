// The first process of a container that stands in for the os of a machine: it hands what is posted on to one port of the
// machine, the one of its disk or the one of its unit manager, and answers what that port answers.

import { createServer } from 'node:http'
import { argv, env } from 'node:process'
import { text } from 'node:stream/consumers'

const [, , root, listenPort, kind, publicKey] = argv
const load = (module) => import(`${root}/src/${module}.ts`)
const open = {
  // the machine image's own disk; no boot loader runs that would make anything of what stands there
  async disk() {
    const { diskPort } = await load('worlds/docker/in-container/disk-port')
    return diskPort({ root: `${root}/os`, table: `${root}/slots-table`, publicKey })
  },
  units: unitsPort,
}
const port = await open[kind]()

createServer((request, response) => {
  void text(request).then((body) => {
    if (body === '') return response.end() // somebody looks whether it is up
    port(JSON.parse(body), { answer: (value) => response.end(JSON.stringify({ value })), open: true })
  })
}).listen(Number(listenPort), '0.0.0.0')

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
