// What the commands of `docker` print that only look at the engine: scripts ask so whether a container, an image or a network is there.

import type { UnitName } from '../../../fleet/unit.ts'
import { FlagsInvalid, type ParsedFlags } from '../../docker-flags.ts'
import type { Output } from '../programs/running.ts'
import { isPrinted, nameIn, nameSeenBy } from '../programs/unknown.ts'
import { commandOf } from './client.ts'
import type { Container } from './container.ts'
import type { Engine } from './engine.ts'
import { filtered, type Row } from './filters.ts'
import { tagged } from './images.ts'
import { flagsOf } from './replies.ts'

/** @param unit whose script asks @returns undefined: it is no such command, or asks for something that the model does not keep */
export function printedBy(engine: Engine, argv: readonly string[], unit: UnitName): Output | undefined {
  const [name, ...args] = commandOf(argv)
  try {
    return queried(engine, name, flagsOf(name, args), unit)
  } catch (error) {
    if (error instanceof FlagsInvalid) return undefined
    throw error
  }
}

function queried(engine: Engine, name: string, flags: ParsedFlags, unit: UnitName): Output | undefined {
  const [first = ''] = flags.rest
  const filters = flags.values.get('filter') ?? []
  switch (name) {
    case 'ps': {
      const isLatest = flags.on.has('latest')
      const all = isLatest || flags.on.has('all') || filters.some((each) => each.startsWith('status='))
      const rows = filtered(
        engine.containers.toReversed().map((each) => rowOf(each, unit)),
        filters,
      )
      const shown = rows?.filter(({ State }) => all || State === 'running').slice(0, isLatest ? 1 : undefined)
      return listed(shown, '{{.ID}} {{.Image}} {{.Status}} {{.Ports}} {{.Names}}', flags)
    }
    case 'images': {
      const rows = engine.images.all.map(imageRow)
      const named = rows.filter(({ ID, Repository }) => first === '' || ID === tagged(first) || Repository === first)
      return listed(filtered(named, filters), '{{.Repository}} {{.Tag}}', flags)
    }
    case 'network':
    case 'volume': {
      const rows = (name === 'network' ? engine.networks : engine.volumes).all.map((ID) => ({ ID, Name: ID }))
      return first === 'ls' ? listed(filtered(rows, filters), '{{.Name}}', flags) : undefined
    }
    case 'inspect':
    case 'container-inspect':
      return inspected(engine, unit, flags)
    default:
      return undefined
  }
}

function rowOf({ id, name: kept, made, networks, state, exitCode, answering }: Container, unit: UnitName): Row {
  const name = nameSeenBy(unit, kept)
  // its image may have a check, for which a script waits
  const running = answering === 'silent' ? 'Up (health: starting)' : 'Up (healthy)'
  const ports = made.publishes.map(
    ({ address, port, inside, protocol }) => `${address}:${port ?? ''}->${inside}/${protocol}`,
  )
  const words = { created: 'Created', running, exited: `Exited (${exitCode})` }
  return {
    ...{ ID: id, Id: id, Names: name, Name: `/${name}`, Image: made.image, Labels: made.labels.join(',') },
    ...{ State: state, Status: words[state], Ports: ports.join(', '), 'State.Status': state },
    ...{ Networks: [...networks].join(','), Mounts: made.volumes.join(',') },
    ...{ 'State.Running': `${state === 'running'}`, 'State.ExitCode': `${exitCode}` },
  }
}

function imageRow(image: string): Row {
  const [, Repository = image, Tag = ''] = /^(.*):([^/]*)$/.exec(image) ?? []
  return { ID: image, Repository, Tag } // its name does for its id
}

function inspected(engine: Engine, unit: UnitName, { values, rest }: ParsedFlags): Output | undefined {
  const [name = ''] = rest
  const [container, format] = [engine.find(nameIn(unit, name)), values.get('format')?.at(-1)]
  if (format === undefined || rest.length !== 1 || engine.images.has(name)) return undefined
  if (container === undefined) return isPrinted(name) ? undefined : { lines: [], code: 1 }
  return allOf([formatted(rowOf(container, unit), format)])
}

function listed(rows: readonly Row[] | undefined, columns: string, { on, values }: ParsedFlags): Output | undefined {
  const format = on.has('quiet') ? '{{.ID}}' : values.get('format')?.at(-1)
  const lines = rows?.map((row) => formatted(row, format ?? columns))
  return lines && allOf(format === undefined ? ['NAMES', ...lines] : lines)
}

/** Undefined: the format asks for more. */
function formatted(row: Row, format: string): string | undefined {
  const text = format.replace(/\{\{\s*\.([\w.]+)\s*\}\}/g, (all, field: string) =>
    Object.hasOwn(row, field) ? (row[field] as string) : all,
  )
  return text.includes('{{') ? undefined : text
}

const allOf = (lines: readonly (string | undefined)[]): Output | undefined =>
  lines.every((line) => line !== undefined) ? { lines, code: 0 } : undefined
