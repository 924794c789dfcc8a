// What is in force on the network of one container. The rules are kept here and put into the network as a whole each time that they
// change, and again when a container has restarted: it then has a new network, and perhaps another address.

import { CannotDo, HostCannotDo, type Target } from '../../../containers/contract.ts'
import { BESIDE_LABEL } from '../cleanup/run-labels.ts'
import { Helper, HelperGone, type Making, type Said } from './hands-helper.ts'
import {
  asEver,
  type Direction,
  type Drop,
  familyOf,
  type Hook,
  type Leaving,
  leaving,
  ruleset,
  undoAll,
} from './hands-rules.ts'
import { addressesOf, hasEndedSince, type Inspected, look, refuseSharedNetwork, runs } from './hands-target.ts'

export type Rule = { readonly id: number } & (
  | { readonly kind: 'cut'; readonly peer: Target | undefined; readonly direction: Direction }
  | { readonly kind: 'lose'; readonly share: number }
  | ({ readonly kind: 'leaving' } & Leaving)
)

const SILENT: Said = { code: 1, output: '' }

export class TargetNetwork {
  readonly target: Target
  readonly table: string
  /** How often the helper has ended while the container went on. It takes the rules with it. */
  lapses = 0
  readonly #making: Making
  readonly #rules = new Map<number, Rule>()
  /** Of containers that are down: they may come back with the same. */
  readonly #addresses = new Map<string, readonly string[]>()
  #helper: { readonly shell: Helper; readonly startedAt: string; readonly hook: Hook; inForce: string } | undefined
  /** Helpers that have nothing to do any more: nobody waits for them before the end. */
  #closing: Promise<unknown> = Promise.resolve()
  #last: Promise<unknown> = Promise.resolve()

  constructor(making: Making, target: Target, table: string) {
    this.#making = making
    this.target = target
    this.table = table
  }

  get isFree(): boolean {
    return this.#rules.size === 0
  }

  /** Whether the container runs, as far as its faults know. */
  get isUp(): boolean {
    return this.#helper?.shell.isGone === false
  }

  concerns(id: string): boolean {
    return (
      this.target.id === id || [...this.#rules.values()].some((rule) => rule.kind === 'cut' && rule.peer?.id === id)
    )
  }

  /** @throws CannotDo, and then it is as before */
  async add(rule: Rule): Promise<void> {
    this.#rules.set(rule.id, rule)
    try {
      await this.apply()
    } catch (error) {
      await this.remove(rule.id).catch(() => {}) // the first error says more
      throw error
    }
  }

  remove(id: number): Promise<void> {
    this.#rules.delete(id)
    return this.apply()
  }

  /** Makes the network what the rules say. Does nothing if it is, or while the container does not run. */
  apply(): Promise<void> {
    const applied = this.#last.then(() => this.#apply())
    this.#last = applied.catch(() => {})
    return applied
  }

  /** Returns once no helper is left. */
  async close(): Promise<void> {
    await this.#last
    await this.#closing
  }

  /** Runs a command in the network. One that cannot be run has failed: the container is down. */
  async ask(command: string): Promise<Said> {
    for (const last of [false, true]) {
      try {
        return (await this.#helper?.shell.run(command)) ?? SILENT
      } catch (error) {
        if (!(error instanceof HelperGone)) throw error
        if (!last) await this.apply()
      }
    }
    return SILENT
  }

  async #apply(): Promise<void> {
    const { docker } = this.#making
    const found = await look(docker, this.target)
    const startedAt = found && runs(found) ? found.State.StartedAt : undefined
    const isSameStart = this.#helper !== undefined && this.#helper.startedAt === startedAt
    const fits = isSameStart && this.isUp
    if (isSameStart && !fits) this.lapses++
    if (this.#helper && (this.isFree || !fits)) {
      const { shell } = this.#helper
      this.#helper = undefined
      if (fits) await shell.run(undoAll(this.table)).catch(() => {}) // it has ended, and so has what it did
      this.#closing = Promise.all([this.#closing, shell.close()])
      this.#closing.catch(() => {}) // `close` tells
    }
    if (this.isFree || !found || startedAt === undefined) return
    if (!this.#helper) {
      refuseSharedNetwork(this.target, found)
      const shell = await this.#start(found)
      if (!shell) return
      await this.#closing.catch(() => {}) // until it has ended, the one before takes back what is called as ours
      this.#helper = { shell, startedAt, hook: await hookOf(shell, this.table), inForce: '' }
    }
    const helper = this.#helper
    const script = await this.#script(helper)
    if (script === helper.inForce) return
    const { code, output } = await helper.shell.run(script)
    if (code === 0) helper.inForce = script
    else if (!(await hasEndedSince(docker, found))) throw refusal(this.target.service, output) // its devices go with it
  }

  /** @returns undefined: the container has just ended */
  async #start(found: Inspected): Promise<Helper | undefined> {
    const { id } = this.target
    const making = { ...this.#making, labels: { ...this.#making.labels, [BESIDE_LABEL]: id } }
    const host = { NetworkMode: `container:${id}`, CapAdd: ['NET_ADMIN', 'NET_RAW'] }
    try {
      return await Helper.start(making, { host, undo: undoAll(this.table) })
    } catch (error) {
      if (!(await hasEndedSince(this.#making.docker, found))) throw error
      return undefined
    }
  }

  async #script({ shell, hook }: { readonly shell: Helper; readonly hook: Hook }): Promise<string> {
    const devices = (await shell.run('ls /sys/class/net')).output.split('\n').filter((name) => name !== 'lo')
    const rules = [...this.#rules.values()]
    const drops: Drop[] = []
    for (const rule of rules) {
      if (rule.kind === 'lose') drops.push(rule)
      else if (rule.kind === 'cut') drops.push({ ...rule, peer: rule.peer && (await this.#addressesOf(rule.peer)) })
    }
    const slowest = together(rules.filter((rule) => rule.kind === 'leaving'))
    return [
      drops.length === 0
        ? `nft delete table ${familyOf(hook)} ${this.table} 2>/dev/null`
        : `nft -f - <<'END' &&\n${ruleset(this.table, hook, devices, drops)}\nEND`,
      ...devices.map(
        (device) => `{ ${[asEver(device), ['true', ...leaving(device, slowest)].join(' && ')].join('; ')}; } &&`,
      ),
      'true',
    ].join('\n')
  }

  async #addressesOf(peer: Target): Promise<readonly string[]> {
    const found = await look(this.#making.docker, peer)
    const now = found ? addressesOf(found) : []
    if (now.length > 0) this.#addresses.set(peer.id, now)
    return this.#addresses.get(peer.id) ?? []
  }
}

/** Two that slow one container down: the slower one counts. */
function together(all: readonly Leaving[]): Leaving {
  const delays = all.flatMap(({ delayMs }) => delayMs ?? [])
  const rates = all.flatMap(({ kbits }) => kbits ?? [])
  return {
    delayMs: delays.length > 0 ? Math.max(...delays) : undefined,
    kbits: rates.length > 0 ? Math.min(...rates) : undefined,
  }
}

/** Which hooks the kernel has. */
async function hookOf(shell: Helper, table: string): Promise<Hook> {
  const cut = { id: 0, kind: 'cut', peer: undefined, direction: 'both' } as const
  const { code } = await shell.run(`nft -c -f - <<'END'\n${ruleset(table, 'device', ['lo'], [cut])}\nEND`)
  return code === 0 ? 'device' : 'protocol'
}

/** What stands in the way, from what nft and tc print. */
function refusal(service: string, output: string): CannotDo {
  if (/Exclusivity flag|File exists/.test(output)) {
    return new CannotDo(`${service}: its network has a queueing discipline (tc qdisc) of its own`)
  }
  const lack = lackOfHost(output)
  if (lack !== undefined) return new HostCannotDo(`${service}: ${lack}`)
  return new CannotDo(`${service}: ${output.replaceAll(/\s+/g, ' ').trim()}`)
}

function lackOfHost(output: string): string | undefined {
  if (/qdisc kind is unknown/.test(output)) {
    return (
      "the kernel of Docker's host cannot delay packets or limit their rate: load the module there " +
      '(modprobe sch_netem sch_tbf; on Ubuntu and Debian it may be in the package linux-modules-extra)'
    )
  }
  if (/not supported|netlink/i.test(output))
    return "the kernel of Docker's host has no nftables: modprobe nf_tables there"
  if (/not permitted/i.test(output)) return 'Docker may not change networks here: a rootless engine, perhaps'
  return undefined
}
