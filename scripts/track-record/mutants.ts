// What became of the small mistakes that `npm run mutants` has put into the reference.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Tried } from '../mutants.ts'

const root = join(import.meta.dirname, '..', '..')

function fateOf({ fate, invariant, run, difference }: Tried): string {
  if (fate === 'found') return `${invariant}, in schedule ${run}`
  if (difference === undefined) return 'not found; its runs did not end'
  const { changed, runs } = difference
  return changed === 0 ? `not found; ${runs} schedules went as without it` : `not found; changed ${changed} of ${runs}`
}

/** @throws when none were drawn yet */
export function drawnMutants(): string {
  const all = JSON.parse(readFileSync(join(root, 'reports', 'mutants.json'), 'utf8')) as readonly Tried[]
  const tried = all.filter(({ fate }) => fate === 'found' || fate === 'survived')
  const found = tried.filter(({ fate }) => fate === 'found')
  const changeless = tried.filter(({ difference }) => difference?.changed === 0)
  const rows = tried.map((each) => {
    const where = `${each.file}:${each.line}`
    return `| ${where} | ${each.mistake.replaceAll('|', '\\|')} | ${fateOf(each)} |`
  })
  return `## Small mistakes

\`npm run mutants\` puts a small mistake into the reference, at a place that is drawn blindly among those where hunts go, and hunts it
on one core. Of ${tried.length} that started ${found.length} were found. ${changeless.length} of the others changed nothing in the first schedules: such a mistake is
harmless, or its moment is not drawn. Written by \`npm run track-record -- --mutants\`.

| place | mistake | found by |
| --- | --- | --- |
${rows.toSorted().join('\n')}
`
}
