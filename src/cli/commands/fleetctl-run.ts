// What `seatrial fleetctl` does once its arguments are known: runs a verb on the live runner, against an endpoint. Names
// come from a server and from files, so whatever is shown to people is made printable.

import { CTL_EXIT, type CtlExit, type LocalFile, type Terminal } from '../../fleet/ctl/terminal.ts'
import { perform, type Verb, type VerbOptions } from '../../fleet/ctl/verbs.ts'
import { printable, printableLine } from '../../reporting/printable.ts'
import { liveRunner } from '../../runtime/live.ts'
import { bytesOf, TooLong } from '../read-bytes.ts'
import { textOf, TextUnreadable } from '../text.ts'
import { API_PORT, apiClient, apiEndpointOf, httpApi } from './fleetctl-http.ts'
import { operatorRunner } from './operator-runner.ts'

export interface FleetctlArguments {
  readonly verb: Verb
  readonly given: readonly string[]
  readonly options: VerbOptions
  readonly endpoint: string
  /** How long one request may take. */
  readonly requestTimeoutMs: number
}

export interface FleetctlTerminal {
  /** Texts for standard output, with their newlines. */
  readonly write: (text: string) => void
  readonly err: (line: string) => void
  /** Whether a person sees standard output: then a unit's file is made printable too, and is exact elsewhere. */
  readonly watched: boolean
}

/** @throws UsageError where the endpoint is none */
export async function fleetctl(args: FleetctlArguments, terminal: FleetctlTerminal): Promise<CtlExit> {
  const { verb, given, options, endpoint, requestTimeoutMs } = args
  using runner = liveRunner(Date.now())
  const ports = { [API_PORT]: httpApi(apiEndpointOf(endpoint), requestTimeoutMs) }
  // Awaited here: the runner's timers end with this function.
  return await operatorRunner(runner.kernel, ports, () => {})(perform(terminalOf(terminal), verb, given, options))
}

const terminalOf = ({ write, err, watched }: FleetctlTerminal): Terminal => ({
  api: apiClient,
  readFile: readLocalFile,
  out: (line) => write(`${printable(line.replaceAll('\n', '\u240a'))}\n`),
  err: (line) => err(printableLine(line)),
  verbatim: (text) => write(watched ? printable(text) : text),
})

export function readLocalFile(path: string): LocalFile {
  try {
    return { kind: 'text', text: textOf(bytesOf(path)) }
  } catch (error) {
    if (error instanceof TextUnreadable) return { kind: 'garbled', why: error.message }
    if (error instanceof TooLong) return { kind: 'unreadable', why: error.message }
    const { code = String(error) } = error as NodeJS.ErrnoException
    if (['ENOENT', 'ENOTDIR', 'EISDIR'].includes(code)) return { kind: 'absent' }
    return { kind: 'unreadable', why: code === 'EACCES' ? 'may not be read' : code }
  }
}

/** As fleetctl does, it exits with 1 where the command is unknown, and not with 2 as for wrong usage. */
export function unknownCommand(name: string, terminal: FleetctlTerminal): CtlExit {
  terminal.err(printableLine(`fleetctl: unknown command "${name}"; seatrial fleetctl --help lists them`))
  return CTL_EXIT.failed
}
