import type { Tried } from '../src/harness/trial.ts'

/** Why the ground was not solid, with the last words of whatever failed in the harness. */
export function notAssumed({ judgement, recording }: Tried): readonly string[] {
  return judgement.assumptions.flatMap(({ id, broken }) => {
    if (!broken) return []
    const evidence = recording.events.flatMap((event) =>
      event.kind === 'harness.fault' && broken.events.includes(event.id) ? event.evidence : [],
    )
    return [`${id}: ${broken.why}`, ...evidence].join('\n')
  })
}
