// Whether what the simulation finds shows in containers: the smallest schedule of each seeded bug is played there once. Where it
// does not, either the schedule hangs on who is faster, or a judge does not see in a real history what it sees in a simulated one.

import { notAssumed } from '../../chaos/not-assumed.ts'
import { playInContainers, smallestOf } from '../../chaos/seeded-trial.ts'
import type { SeededBug } from '../../platforms/seeded-bugs/seeded-bug.ts'
import { violatedBy } from '../../src/harness/judge.ts'
import { ofEachBug } from './shares.ts'

/** Containers take as long as the cluster does. */
const LONGEST_MS = 60_000

type Outcome = 'shown' | 'not shown' | 'harness fault' | 'too long'

async function outcomeOf(bug: SeededBug): Promise<Outcome> {
  const { schedule, recording } = smallestOf(bug)
  if (recording.endedAt > LONGEST_MS) return 'too long'
  const played = await playInContainers(bug, schedule)
  const { judgement } = played
  if (judgement.verdict !== 'harness-fault') return violatedBy(judgement).includes(bug.caughtBy) ? 'shown' : 'not shown'
  console.error(notAssumed(played).join('\n')) // it cannot be played again
  return 'harness fault'
}

/** The section of the track record. */
export async function playedInContainers(): Promise<string> {
  const played = await ofEachBug(async (bug) => {
    const [name, outcome] = [bug.platform.name, await outcomeOf(bug)]
    console.error(`${name}: ${outcome}`)
    return { name, outcome }
  })
  const those = (which: Outcome): readonly string[] =>
    played.flatMap(({ name, outcome }) => (outcome === which ? name : []))
  const listed = (which: Outcome, words: string): string =>
    those(which).length === 0 ? '' : `- **${words}:** ${those(which).join(', ')}\n`
  const judged = those('shown').length + those('not shown').length
  return `## In containers

The smallest schedule of each seeded bug, from seed 1, is played once on real etcd and containers. Of ${judged} that were judged,
${those('shown').length} broke the same promise there. A smallest schedule only just breaks its promise, so some do in one run and not in the next.
Written by \`npm run track-record -- --containers\`.

${listed('not shown', 'Did not break it')}${listed('harness fault', 'Ended in a fault of the harness')}${listed('too long', `Not played, since they take more than ${LONGEST_MS / 1000} s`)}`
}
