// `seatrial check-config FILE…`: what the daemons of a real machine make of its configuration, and where that is not what was meant.

import { type Command, Option } from 'commander'
import { checkConfig, type KnownFile } from '../../machine/conf/check.ts'
import { type Checked, isFault } from '../../machine/conf/checked.ts'
import { CONF_KINDS, confKind, type ConfKind } from '../../machine/conf/kind.ts'
import { MARK } from '../../machine/conf/written.ts'
import { isZone } from '../../machine/window.ts'
import { escapedInJson } from '../../reporting/printable.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { readWithBytes } from '../read-text.ts'
import { print } from '../terminal.ts'
import { type Provisioned, provisionedBy, together } from '../provisioning/embedded.ts'
import { configText } from './check-config-text.ts'

export interface CheckConfigOptions {
  readonly as?: ConfKind
  readonly zone?: string
  readonly format: 'terminal' | 'json'
}

export const checkConfigOptions = (command: Command): Command =>
  command
    .argument('<file...>', 'later files are laid over earlier ones: the one in /etc last; - is standard input')
    .addOption(new Option('--as <kind>', 'what the files are, where their names do not tell').choices(CONF_KINDS))
    .option('--zone <name>', 'the time zone of the machine, such as Europe/Berlin')
    .addOption(new Option('--format <name>', 'how to show it').choices(['terminal', 'json']).default('terminal'))
    .addHelpText('after', HELP)

const HELP = `
Files: update.conf, drop-ins of locksmithd.service, fleet.conf, TOML of zincati, and what holds them:
Butane, Ignition, cloud-config, Container Linux Config.
Exit codes: 0 all is as written, 1 something is not, 2 usage.

  seatrial check-config /usr/share/flatcar/update.conf /etc/flatcar/update.conf
  ssh node1 cat /etc/flatcar/update.conf | seatrial check-config --as update.conf -`

export async function checkConfigCommand(paths: readonly string[], options: CheckConfigOptions): Promise<ExitCode> {
  const { as, zone, format } = options
  if (zone !== undefined && !isZone(zone)) throw new UsageError(`--zone: there is no time zone "${zone}"`)
  const machine = together(paths.map((path) => read(path, as)))
  const checks = checkConfig(machine.files, zone ?? machine.zone)
  const good = !checks.some(({ remarks }) => remarks.some(isFault))
  if (format === 'json') print(escapedInJson(JSON.stringify(asJson(checks, good), null, 2)))
  else print(checks.map(configText).join('\n\n'))
  return good ? EXIT.holds : EXIT.violated
}

const asJson = (checks: readonly Checked[], good: boolean): object => ({
  seatrial: 'config-check',
  version: 1,
  good,
  checks,
})

function read(path: string, as: ConfKind | undefined): Provisioned<KnownFile> {
  const given = { name: path, text: textAsRead(path) }
  if (as !== undefined) return { files: [{ ...given, kind: as }] }
  const { files, zone } = provisionedBy(given, true)
  const known = files.map((file) => {
    const kind = confKind(file)
    if (kind === undefined) throw new UsageError(`${path}: not clear what it is, say --as ${CONF_KINDS.join(', or ')}`)
    return { ...file, kind }
  })
  return { files: known, zone }
}

/** With its byte-order mark, which the daemons read as well. */
function textAsRead(path: string): string {
  const { text, bytes } = readWithBytes(path === '-' ? '/dev/stdin' : path)
  const start = bytes.subarray(0, 3)
  if (start.length > 1 && [0xfffe, 0xfeff].includes(start.readUInt16BE())) {
    throw new UsageError(`${path}: saved as UTF-16, of which the daemons read nothing: save it as UTF-8`)
  }
  return start.equals(Buffer.from(MARK)) ? `${MARK}${text}` : text
}
