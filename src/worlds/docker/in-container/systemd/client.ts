// A client of the machine's systemd. It uses systemd's private socket, which needs no D-Bus daemon, and on which systemd reports every
// change of every unit, so that no state is missed, however short.
//
// Source: org.freedesktop.systemd1(5).

import { Duplex } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import type { UnitName } from '../../../../fleet/unit.ts'
import { DbusConnection, type Signal } from '../dbus/connection.ts'
import { type Argument, textOf, type Value } from '../dbus/values.ts'
import { listensAt } from './listening-ports.ts'
import { spawnInside } from './nsenter.ts'
import type { SystemdHandle } from './start.ts'

export type Properties = Readonly<Record<string, Value>>

/** The path of a systemd job. */
export type Job = string

export interface ClientOptions {
  readonly systemd: SystemdHandle
  /** Some properties of a unit are now these. */
  readonly changed: (unit: UnitName, properties: Properties) => void
  /** A job of a unit is over: `done`, `failed`, `dependency`, … */
  readonly jobEnded: (unit: UnitName, result: string, job: Job) => void
  /** The connection to systemd has ended. */
  readonly lost: (why: string) => void
}

const SOCKET = '/run/systemd/private'
const MANAGER = { path: '/org/freedesktop/systemd1', interface: 'org.freedesktop.systemd1.Manager' }
const PROPERTIES = 'org.freedesktop.DBus.Properties'
const UNIT_PATHS = `${MANAGER.path}/unit/`
const LOOK_AGAIN_MS = 5

export class SystemdClient {
  readonly #options: ClientOptions
  readonly #dbus: DbusConnection

  private constructor(options: ClientOptions) {
    this.#options = options
    // systemd only answers processes that it can see, so a process in its own PID namespace forwards the connection
    const bridge = spawnInside(options.systemd, ['systemd-stdio-bridge', '-p', `unix:path=${SOCKET}`])
    // @ts-expect-error Node takes a pair of its own streams, its types only one of web streams
    const stream = Duplex.from({ readable: bridge.stdout, writable: bridge.stdin })
    this.#dbus = new DbusConnection(stream, (signal) => tell(signal, options), options.lost)
  }

  /** Resolves once systemd answers. */
  static async connect(options: ClientOptions): Promise<SystemdClient> {
    while (!listensAt(SOCKET)) await pause(LOOK_AGAIN_MS)
    const client = new SystemdClient(options)
    await client.#logToJournal()
    return client
  }

  /** systemd starts before its journal, so it must be told to log there. */
  async #logToJournal(): Promise<void> {
    const call = { path: MANAGER.path, interface: PROPERTIES, member: 'Set' }
    const value = ['v', ['s', 'journal']] as const
    await this.#dbus.call({ ...call, body: [['s', MANAGER.interface], ['s', 'LogTarget'], value] })
  }

  /** Reads all properties of a unit. systemd loads the unit's file if it has not done so. */
  async look(unit: UnitName): Promise<void> {
    const call = { path: pathOf(unit), interface: PROPERTIES, member: 'GetAll' }
    // no interface: the properties of all of them
    await this.#dbus.call({ ...call, body: [['s', '']] }, ([all]) => this.#options.changed(unit, all as Properties))
  }

  /**
   * @param taken called with the job before it can end
   * @throws DbusRefusal
   */
  async start(unit: UnitName, taken: (job: Job) => void): Promise<void> {
    const call = { ...MANAGER, member: 'StartUnit' }
    await this.#dbus.call(
      {
        ...call,
        body: [
          ['s', unit],
          ['s', 'replace'],
        ],
      },
      ([job]) => taken(textOf(job)),
    )
  }

  /** @throws DbusRefusal */
  async stop(unit: UnitName): Promise<void> {
    await this.#order('StopUnit', ['s', unit], ['s', 'replace'])
  }

  /** Kills all processes of a unit. @throws DbusRefusal, also where there are none */
  async kill(unit: UnitName): Promise<void> {
    await this.#order('KillUnit', ['s', unit], ['s', 'all'], ['i', 9])
  }

  /** Forgets that a unit has failed, and how often it was started. @throws DbusRefusal */
  async resetFailed(unit: UnitName): Promise<void> {
    await this.#order('ResetFailedUnit', ['s', unit])
  }

  /** Reads all files of units again. */
  async reload(): Promise<void> {
    await this.#order('Reload')
  }

  async #order(member: string, ...body: readonly Argument[]): Promise<void> {
    await this.#dbus.call({ ...MANAGER, member, body })
  }
}

function tell({ path, member, body }: Signal, { changed, jobEnded }: ClientOptions): void {
  if (member === 'PropertiesChanged' && path.startsWith(UNIT_PATHS)) changed(nameOf(path), body[1] as Properties)
  else if (member === 'JobRemoved') jobEnded(textOf(body[2]), textOf(body[3]), textOf(body[1]))
}

/** Where a unit is found: every character but letters and digits stands there as a number. */
export const pathOf = (unit: UnitName): string =>
  UNIT_PATHS +
  [...Buffer.from(unit)]
    .map((byte, at) => {
      const char = String.fromCharCode(byte)
      const isPlain = /[A-Za-z]/.test(char) || (/[0-9]/.test(char) && at > 0)
      return isPlain ? char : `_${byte.toString(16).padStart(2, '0')}`
    })
    .join('')

export const nameOf = (path: string): UnitName =>
  Buffer.from(
    path
      .slice(UNIT_PATHS.length)
      .replace(/_([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))),
    'latin1',
  ).toString('utf8')
