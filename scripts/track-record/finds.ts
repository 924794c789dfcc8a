// After how many schedules and how long a hunt finds each seeded bug, and how small it makes what it found.

import { hash } from 'node:crypto'
import { huntFor, huntToTheEnd } from '../../properties/hunts.ts'
import { seededBugs } from '../../platforms/seeded-bugs/index.ts'
import type { SeededBug } from '../../platforms/seeded-bugs/seeded-bug.ts'
import { ofEachBug } from './shares.ts'

const SEEDS = [1, 2, 3]

interface Find {
  readonly runs: number
  /** Until the find; then until it was small. */
  readonly seconds: number
  readonly shrunkIn: number
  readonly steps: number
  /** The same for finds that end in the same schedule, byte for byte. */
  readonly minimum: string
}

/** Null: not found within the schedules that the tests give it. */
function find(bug: SeededBug, seed: number) {
  const found = huntToTheEnd(huntFor(bug, seed))
  if (found.kind !== 'found') return null
  const { run, tally, shrink, minimal } = found
  return {
    runs: run,
    seconds: tally.ms / 1000,
    shrunkIn: shrink.ms / 1000,
    steps: minimal.schedule.steps.length,
    minimum: hash('sha256', JSON.stringify(minimal.schedule)),
  }
}

type Finds = readonly (Find | null)[]

function findsOf(bug: SeededBug): Finds {
  const finds = SEEDS.map((seed) => find(bug, seed))
  console.error(`${bug.platform.name}: ${cells(finds, ({ runs }) => String(runs))}`)
  return finds
}

const cells = (finds: Finds, show: (found: Find) => string): string =>
  finds.map((found) => (found ? show(found) : 'not found')).join(', ')

const minimaOf = (finds: Finds): number => new Set(finds.flatMap((found) => found?.minimum ?? [])).size

const seconds = (value: number): string => (value < 10 ? value.toFixed(1) : String(Math.round(value)))

/** The top of the page. */
export async function measuredFinds(): Promise<string> {
  const found = await ofEachBug(findsOf)
  const rows = seededBugs.map((bug, index) => {
    const finds = found[index] ?? []
    const columns = [
      ...[bug.platform.name, bug.caughtBy, bug.seenIn, cells(finds, ({ runs }) => String(runs))],
      cells(finds, (each) => seconds(each.seconds)),
      cells(finds, (each) => seconds(each.shrunkIn)),
      cells(finds, ({ steps }) => String(steps)),
      minimaOf(finds),
    ]
    return `| ${columns.join(' | ')} |`
  })
  const all = found.flat()
  const times = all.flatMap((each) => (each ? [each.seconds] : []))
  const within = (limit: number): string => `${times.filter((time) => time <= limit).length} within ${limit} s`
  return `# Track record

Each of ${seededBugs.length} seeded bugs (\`platforms/seeded-bugs\`) is hunted from the seeds ${SEEDS.join(', ')}, the first by its test, on one core each.
In each cell: the three seeds. Of ${all.length} hunts ${times.length} found their bug, ${within(1)}, ${within(10)}, ${within(60)}.
The finds of ${found.filter((finds) => minimaOf(finds) === 1).length} bugs end in one schedule, byte for byte; \`-- --minima\` measures that from more seeds.
Written by \`npm run track-record\` on Node ${process.version}.

| seeded bug | caught by | seen in | found in schedule | after seconds | shrunk in seconds | steps then | different schedules |
| --- | --- | --- | --- | --- | --- | --- | --- |
${rows.join('\n')}
`
}
