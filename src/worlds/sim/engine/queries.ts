// What the commands of `docker` print that only look at the engine: scripts ask so whether a container, an image or a network is there.

import type { Output } from '../programs/running.ts'
import { commandOf } from './client.ts'
import type { Container } from './container.ts'
import type { Engine } from './engine.ts'
import { FlagsInvalid, type ParsedFlags } from './flags.ts'
import { tagged } from './images.ts'
import { flagsOf } from './replies.ts'

/** One thing that is listed, by the fields that `--format` and `--filter` have for it. */
type Row = Readonly<Record<string, string>>

/** @param argv all its words are known @returns undefined: it is no such command, or asks for something that the model does not keep */
export function printedBy(engine: Engine, argv: readonly string[]): Output | undefined {
  const [name, ...args] = commandOf(argv)
  try {
    return queried(engine, name, flagsOf(name, args))
  } catch (error) {
    if (error instanceof FlagsInvalid) return undefined
    throw error
  }
}

function queried(engine: Engine, name: string, flags: ParsedFlags): Output | undefined {
  const [first = ''] = flags.rest
  switch (name) {
    case 'ps': {
      const all = flags.on.has('all') || flags.values.get('filter')?.some((each) => each.startsWith('status='))
      const shown = engine.containers.filter(({ state }) => all === true || state === 'running')
      return listed(shown.map(rowOf), '{{.ID}} {{.Image}} {{.Status}} {{.Ports}} {{.Names}}', flags)
    }
    case 'images': {
      const rows = engine.images.all.map(imageRow)
      const named = rows.filter(({ ID, Repository }) => first === '' || ID === tagged(first) || Repository === first)
      return listed(named, '{{.Repository}} {{.Tag}}', flags)
    }
    case 'network':
    case 'volume': {
      const names = [...(name === 'network' ? engine.networks : engine.volumes)]
      return first === 'ls'
        ? listed(
            names.map((each) => ({ ID: each, Name: each })),
            '{{.Name}}',
            flags,
          )
        : undefined
    }
    case 'inspect':
    case 'container-inspect':
      return inspected(engine, first, flags)
    default:
      return undefined
  }
}

function rowOf({ id, name, made, state, exitCode, answering }: Container): Row {
  // its image may have a check, for which a script waits
  const running = answering === 'silent' ? 'Up (health: starting)' : 'Up (healthy)'
  const ports = made.publishes.map(
    ({ address, port, inside, protocol }) => `${address}:${port ?? ''}->${inside}/${protocol}`,
  )
  const words = { created: 'Created', running, exited: `Exited (${exitCode})` }
  return {
    ...{ ID: id, Id: id, Names: name, Name: `/${name}`, Image: made.image, Labels: made.labels.join(',') },
    ...{ State: state, Status: words[state], Ports: ports.join(', '), 'State.Status': state },
    ...{ 'State.Running': `${state === 'running'}`, 'State.ExitCode': `${exitCode}` },
  }
}

function imageRow(image: string): Row {
  const [, Repository = image, Tag = ''] = /^(.*):([^/]*)$/.exec(image) ?? []
  return { ID: image, Repository, Tag } // its name does for its id
}

function inspected(engine: Engine, name: string, { values, rest }: ParsedFlags): Output | undefined {
  const [container, format] = [engine.find(name), values.get('format')?.at(-1)]
  if (format === undefined || rest.length !== 1 || engine.images.has(name)) return undefined
  if (container === undefined) return { lines: [], code: 1 }
  return allOf([formatted(rowOf(container), format)])
}

function listed(rows: readonly Row[], columns: string, { on, values }: ParsedFlags): Output | undefined {
  const filters = Map.groupBy(values.get('filter') ?? [], (filter) => filter.replace(/=.*$/s, ''))
  if ([...filters.keys()].some((key) => !FILTERS.has(key))) return undefined
  const isShown = (row: Row): boolean =>
    [...filters].every(([key, given]) => given.some((each) => FILTERS.get(key)?.(row, each.slice(key.length + 1))))
  const format = on.has('quiet') ? '{{.ID}}' : values.get('format')?.at(-1)
  const lines = rows.filter(isShown).map((row) => formatted(row, format ?? columns))
  return allOf(format === undefined ? ['NAMES', ...lines] : lines)
}

/** Of several of one kind any will do. */
const FILTERS: ReadonlyMap<string, (row: Row, value: string) => boolean> = new Map([
  ['name', (row, value) => matches(row['Names'] ?? row['Name'] ?? '', value)],
  ['id', (row, value) => row['ID']?.startsWith(value) === true],
  ['status', (row, value) => row['State'] === value],
  ['ancestor', (row, value) => tagged(row['Image'] ?? '') === tagged(value)],
  ['label', (row, value) => (row['Labels'] ?? '').split(',').some((each) => `${each}=`.startsWith(`${value}=`))],
])

/** It is a regular expression, of which people use the anchors: `^/web$`. */
function matches(name: string, pattern: string): boolean {
  const [, from, part = '', to] = /^(\^?)\/?\??(.*?)(\$?)$/s.exec(pattern) ?? []
  if (from && to) return name === part
  return from ? name.startsWith(part) : to ? name.endsWith(part) : name.includes(part)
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
