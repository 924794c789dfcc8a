// The control server of `seatrial up`: one address through which the cluster is used, whichever of its machines is rebooting. It
// takes orders for steps, and forwards requests to the first machine that answers.

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Answered } from '../../actions/action.ts'
import { answeredByAdmin } from '../../actions/operator.ts'
import { answeredBy } from '../../actions/units.ts'
import type { Orders } from '../../harness/orders.ts'
import type { Event, MachineId } from '../../history/event.ts'
import { hasFleet, hasUpdates, type Topology } from '../../machine/topology.ts'
import { describeEvent } from '../../reporting/event-words.ts'
import { printableLine } from '../../reporting/printable.ts'
import { parseOrder, ScheduleInvalid } from '../../schedule/codec.ts'
import { namedBy } from '../../schedule/kinds.ts'
import type { Step } from '../../schedule/schedule.ts'
import { slipsIn } from '../../schedule/slips.ts'
import { refusalOf } from '../../worlds/docker/http/browser-guard.ts'
import { UsageError } from '../exit.ts'
import { adminOrderOf, mayChangeUpdates } from './admin-order.ts'
import { orderOf } from './fleet-order.ts'
import { type Answer, bodyOf, type Change, forward, refuse, sendJson } from './up-forward.ts'
import { appRequest, type UpPorts } from './up-ports.ts'

export interface ControlServerOptions {
  readonly listen: { readonly host: string; readonly port: number }
  readonly topology: Topology
  readonly orders: Orders
  readonly ports: Pick<UpPorts, 'app' | 'all'>
  /** Is told in a line what whoever watches the cluster should know. */
  readonly mind: (line: string) => void
}

/** What came of an order. `done`: false where it was skipped or refused, or was not seen to begin. */
export interface OrderReply {
  readonly step: number
  readonly done: boolean
  readonly says: string
}

type Outcome = OrderReply & { readonly isUnknown?: boolean }

const NO_ANSWER = { outcome: 'unknown', detail: 'no answer' } as const

/** It is answered only by a machine that reaches its store, as it must for a change. */
const FLEET_PROBE = { method: 'GET', path: '/fleet/v1/machines' }

const usageOf = (topology: Topology): string =>
  [
    'POST /steps orders a step',
    'GET /addresses says where everything is',
    ...(hasFleet(topology)
      ? ["/app asks the app, /app/80/what/is/asked another port, /fleet/v1 any machine's fleet"]
      : []),
    ...(hasUpdates(topology) ? ['/admin and /v1/update ask the update server'] : []),
  ].join('; ')

export class ControlServer implements AsyncDisposable {
  readonly #options: ControlServerOptions
  readonly #server: Server
  readonly #outcomes = new Map<number, PromiseWithResolvers<Outcome>>()
  /** The reboot groups of machines whose own configuration differs from the topology. */
  readonly #groups = new Map<MachineId, string | undefined>()
  readonly #off = new Set<MachineId>()

  /** @throws UsageError where nothing can listen there */
  static async open(options: ControlServerOptions): Promise<ControlServer> {
    const server = new ControlServer(options)
    const { host, port } = options.listen
    await new Promise<void>((resolve, reject) => {
      server.#server.once('error', (error) => reject(new UsageError(`cannot listen there: ${error.message}`)))
      server.#server.listen(port, host, resolve)
    })
    return server
  }

  private constructor(options: ControlServerOptions) {
    this.#options = options
    this.#server = createServer((asked, reply) => {
      this.#answer(asked, reply).catch((error: unknown) => refuse(reply, 500, String(error)))
    })
  }

  get url(): string {
    const { address, family, port } = this.#server.address() as AddressInfo
    return `http://${family === 'IPv6' ? `[${address}]` : address}:${port}`
  }

  /** Must get every event of the run: they tell the outcome of the steps that were ordered. */
  observe(event: Event): void {
    if (event.kind === 'machine.configured') this.#groups.set(event.machine, event.group)
    else if (event.kind === 'machine.off') this.#off.add(event.machine)
    else if (event.kind === 'machine.on') this.#off.delete(event.machine)
    else if (event.kind === 'operator.answered' || event.kind === 'step.skipped') {
      const done = event.kind === 'operator.answered' && event.outcome !== 'fail'
      const isUnknown = event.kind === 'operator.answered' && event.outcome === 'unknown'
      this.#outcomeOf(event.step).resolve({ step: event.step, done, says: describeEvent(event), isUnknown })
    } else if (event.kind === 'step.witnessed' && event.what === 'begin') {
      this.#outcomeOf(event.step).resolve({
        step: event.step,
        done: event.verdict !== 'unseen',
        says: describeEvent(event),
      })
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve))
    this.#server.closeAllConnections()
    await closed
  }

  async #answer(asked: IncomingMessage, reply: ServerResponse): Promise<void> {
    const { url = '/' } = asked
    const refused = refusalOf(asked, { names: 'own-here', pages: true }) // an app's pages are of this origin, too
    if (refused) return refuse(reply, refused.status, refused.why)
    if (!url.startsWith('/')) return refuse(reply, 421, 'this is no proxy: ask for a path of its own')
    const pathname = url.replace(/\?.*$/s, '')
    const { ports, topology } = this.#options
    const { machines, updates } = ports.all()
    const app = appRequest(url)
    const isForFleet = pathname.startsWith('/fleet/')
    if (pathname === '/steps') await this.#order(asked, reply)
    else if (pathname === '/addresses') sendJson(reply, 200, ports.all())
    else if ((app || isForFleet) && !hasFleet(topology)) refuse(reply, 502, 'no machine of this cluster runs fleet')
    else if (app) await forward(asked, reply, { servers: await ports.app(app.port), path: app.path })
    else if (isForFleet) {
      const servers = machines.flatMap(({ fleet }) => fleet ?? [])
      await forward(withoutOrigin(asked), reply, { servers, path: url, probe: FLEET_PROBE, via: this.#askFleet })
    } else if (/^\/(?:admin|v1\/update)(?:\/|$)/.test(pathname) && updates !== undefined) {
      await forward(withoutOrigin(asked), reply, { servers: [updates], path: url, via: this.#askUpdates })
    } else reply.writeHead(404, { 'content-type': 'text/plain; charset=utf-8' }).end(`${usageOf(topology)}\n`)
  }

  async #order(asked: IncomingMessage, reply: ServerResponse): Promise<void> {
    if (asked.method !== 'POST') return refuse(reply, 405, 'an order is a POST')
    // Else any page in a browser could post here.
    if (!/^application\/json\b/.test(asked.headers['content-type'] ?? '')) {
      return refuse(reply, 415, 'an order is application/json')
    }
    try {
      const { orders, topology } = this.#options
      const ordered = parseOrder(JSON.parse((await bodyOf(asked)).toString()), topology)
      const slip = slipIn(ordered, this.#options)
      if (slip !== undefined) return refuse(reply, 400, slip)
      const off = namedBy(ordered).filter((machine) => this.#off.has(machine))
      const step = orders.add(ordered)
      if (step === undefined) return refuse(reply, 409, 'the cluster is going down: it takes no more orders')
      const { isUnknown, ...outcome } = await this.#outcomeOf(step).promise
      // a machine that was off all the while has not heard it
      const deaf = off.find((machine) => isUnknown && this.#off.has(machine))
      if (deaf === undefined) sendJson(reply, 200, this.#withRemark(ordered, outcome))
      else sendJson(reply, 200, { step, done: false, says: `${outcome.says}; ${deaf} is off` })
    } catch (error) {
      if (!(error instanceof ScheduleInvalid || error instanceof SyntaxError || error instanceof RangeError))
        throw error
      refuse(reply, 400, error.message)
    }
  }

  /** A limit for a group without machines is set, since one may yet join it; but who means to stop reboots has not. */
  #withRemark(step: Step, outcome: OrderReply): OrderReply {
    if (step.do !== 'set-max' || !outcome.done) return outcome
    const { topology, mind } = this.#options
    const groups = new Set(topology.machines.map(({ id, group }) => this.#groups.get(id) ?? group))
    if (groups.has(step.group)) return outcome
    const names = [...groups].map((group) => (group === '' ? '"" (the default group)' : `"${group}"`)).join(', ')
    const why = `no machine is in "${step.group}", so this set-max holds for none; the groups are: ${names}`
    mind(printableLine(why))
    return { ...outcome, says: `${outcome.says}; but ${why}` }
  }

  /** Records a change through a machine's fleet API as a step with that machine, so that the run can be replayed. */
  readonly #askFleet = (change: Change): Promise<Answer | undefined> => {
    const { asked, body, server } = change
    const { ports, orders, topology } = this.#options
    const machine = ports.all().machines.find(({ fleet }) => fleet === server)
    const contentTypes = asked.headersDistinct['content-type'] ?? []
    const request = { method: asked.method ?? '', target: asked.url ?? '', contentTypes, body: body.toString() }
    const step = machine && orders.open ? orderOf(request, machine.id, { topology, steps: orders.steps }) : undefined
    if (step) return this.#asStep(step, change, answeredBy)
    return ['PUT', 'PATCH', 'DELETE'].includes(request.method) ? this.#unnoted(change) : change.send()
  }

  /** The same for the update server. */
  readonly #askUpdates = (change: Change): Promise<Answer | undefined> => {
    const { orders, topology } = this.#options
    const step = orders.open ? adminOrderOf(change.asked, change.body, topology) : undefined
    if (step && slipIn(step, this.#options) === undefined) {
      return this.#asStep(step, change, (status, says) => answeredByAdmin(status, says.trim()))
    }
    return mayChangeUpdates(change.asked) ? this.#unnoted(change) : change.send()
  }

  /** Sends a change that is no step, and says so unless it was refused: else a replay plays something else, and nobody knows. */
  async #unnoted({ asked: { method, url }, send }: Change): Promise<Answer | undefined> {
    const answer = await send()
    if (!answer || answer.status < 300 || answer.status >= 500) {
      this.#options.mind(printableLine(`${method} ${url} is not noted as a step: a replay will lack it`))
    }
    return answer
  }

  /** Has the request sent in place of the step's own. */
  #asStep(
    step: Step,
    change: Change,
    meaning: (status: number, body: string) => Answered,
  ): Promise<Answer | undefined> {
    const { promise, resolve } = Promise.withResolvers<Answer | undefined>()
    const number = this.#options.orders.add(step, (answered) => {
      resolve(change.send())
      void promise.then((answer) => answered(answer ? meaning(answer.status, answer.body.toString()) : NO_ANSWER))
    })
    return number === undefined ? this.#unnoted(change) : promise
  }

  #outcomeOf(step: number): PromiseWithResolvers<Outcome> {
    return this.#outcomes.getOrInsertComputed(step, () => Promise.withResolvers<Outcome>())
  }
}

/** A name that leads nowhere, next to one that does: `run` would refuse the schedule that has it. */
function slipIn(step: Step, { topology, orders: { steps } }: ControlServerOptions): string | undefined {
  const place = `steps[${steps.length}].`
  return slipsIn({ topology, steps: [...steps, step] })
    .find((slip) => slip.startsWith(place))
    ?.slice(place.length)
}

/** The header was checked here already, and the machines' servers refuse requests that have one. */
function withoutOrigin(asked: IncomingMessage): IncomingMessage {
  delete asked.headers.origin
  return asked
}
