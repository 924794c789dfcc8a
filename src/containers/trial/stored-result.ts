// A run or a hunt on services of one's own as its result.json has it, read whole to be shown again.

import { z } from 'zod'
import { FaultScheduleInvalid, jsonOf } from './codec.ts'
import { type ContainerResult, replayableOf } from './result.ts'

const text = z.string()
const number = z.number()
const goals = z.array(z.looseObject({ says: text, met: z.boolean() }))
const promises = z.array(
  z.looseObject({ id: text, says: text, verdict: z.enum(['held', 'violated', 'not-tried']), why: text.optional() }),
)
const event = <Kind extends string>(kind: Kind, fields: z.ZodRawShape) =>
  z.looseObject({ kind: z.literal(kind), at: number, ...fields })

/** What reports go by, beyond what a replay takes. */
const shown = z.looseObject({
  id: text,
  environment: z.looseObject({ seatrial: text, node: text, startedAt: text }),
  wallMs: number,
  replay: text,
  hunt: z
    .looseObject({
      ...{ seed: number, runs: number, faults: z.record(text, number), refused: z.record(text, text), goals },
      gone: z.array(text).optional(),
      restarted: z.record(text, number).optional(),
      untried: z.record(text, z.array(text)).optional(),
      promises: promises.optional(),
      found: z.looseObject({ run: number, seen: number, of: number, fromSteps: number, runs: number }).optional(),
    })
    .optional(),
  services: z.array(text),
  judgement: z.looseObject({
    unready: text.optional(),
    unchecked: text.optional(),
    promises,
    goals,
  }),
  gone: z.array(text).optional(),
  restarted: z.record(text, number).optional(),
  logs: z.record(text, text),
  events: z.array(
    z.discriminatedUnion('kind', [
      event('phase', { phase: text }),
      event('command.started', { run: number, command: text }),
      event('command.ended', { run: number, command: text, code: number.optional(), output: text }),
      event('assertion', { assertion: z.looseObject({ message: text }) }),
      event('milestone', { name: text }),
      event('service.down', { service: text, how: text, output: text }),
      event('fault.started', { step: number, seen: text }),
      event('fault.ended', { step: number, seen: text }),
      event('fault.refused', { step: number, why: text }),
    ]),
  ),
})

type Written = Omit<ContainerResult, 'trial'> & ContainerResult['trial']

/** @throws FaultScheduleInvalid with the place that is damaged */
export function parseContainerResult(written: string): ContainerResult {
  const { schedule } = replayableOf(written)
  const raw = jsonOf(written, 'a result')
  const [issue] = shown.safeParse(raw).error?.issues ?? []
  if (issue) throw new FaultScheduleInvalid(`${issue.path.join('.')}: ${issue.message}`)
  // not what zod makes of it, which has the fields in another order
  const { services, events, judgement, gone, restarted, logs, schedule: _, ...head } = raw as Written
  // in the order in which a run has them
  return {
    ...head,
    trial: { schedule, services, events, judgement, logs, ...(gone && { gone }), ...(restarted && { restarted }) },
  }
}
