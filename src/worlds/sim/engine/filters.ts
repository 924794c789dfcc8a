// The `--filter` of the commands that list something.
//
// Source: docker-ps(1), docker-images(1).

import { tagged } from './images.ts'

/** One thing that is listed, by the fields that `--format` and `--filter` have for it. */
export type Row = Readonly<Record<string, string>>

/** @param all every one of its kind, the newest first */
type Filter = (row: Row, value: string, all: readonly Row[]) => boolean

const has = (list: string | undefined, value: string): boolean => list?.split(',').includes(value) === true

/** @param wanted `key` or `key=value` */
export const hasLabel = (labels: readonly string[], wanted: string): boolean =>
  labels.some((each) => `${each}=`.startsWith(`${wanted}=`))

const indexOf = (all: readonly Row[], name: string): number =>
  all.findIndex(({ ID, Names }) => Names === name || ID === name)

const FILTERS: ReadonlyMap<string, Filter> = new Map<string, Filter>([
  ['name', (row, value) => matches(row['Names'] ?? row['Name'] ?? '', value)],
  ['id', (row, value) => row['ID']?.startsWith(value) === true],
  ['status', (row, value) => row['State'] === value],
  ['exited', (row, value) => row['State'] === 'exited' && row['State.ExitCode'] === value],
  ['health', (row, value) => row['Status']?.includes(value === 'starting' ? value : `(${value})`) === true],
  ['ancestor', (row, value) => tagged(row['Image'] ?? '') === tagged(value)],
  ['label', (row, value) => hasLabel((row['Labels'] ?? '').split(','), value)],
  ['network', (row, value) => has(row['Networks'], value)],
  ['volume', (row, value) => has(row['Mounts'], value)],
  ['publish', (row, value) => row['Ports']?.includes(`:${value.replace(/\/.*/, '')}->`) === true],
  ['before', (row, value, all) => indexOf(all, value) >= 0 && all.indexOf(row) > indexOf(all, value)],
  ['since', (row, value, all) => all.indexOf(row) < indexOf(all, value)],
])

/** Of several filters of one kind any will do, but for labels. Undefined: one asks for what the model does not keep. */
export function filtered(rows: readonly Row[], filters: readonly string[]): readonly Row[] | undefined {
  const kinds = [...Map.groupBy(filters, (filter) => filter.replace(/=.*$/s, ''))]
  if (kinds.some(([kind]) => !FILTERS.has(kind))) return undefined
  return rows.filter((row) =>
    kinds.every(([kind, given]) => {
      const passes = (each: string): boolean => FILTERS.get(kind)?.(row, each.slice(kind.length + 1), rows) === true
      return kind === 'label' ? given.every(passes) : given.some(passes)
    }),
  )
}

/** It is a regular expression, of which people use the anchors: `^/web$`. */
function matches(name: string, pattern: string): boolean {
  const [, from, part = '', to] = /^(\^?)\/?\??(.*?)(\$?)$/s.exec(pattern) ?? []
  if (from && to) return name === part
  return from ? name.startsWith(part) : to ? name.endsWith(part) : name.includes(part)
}
