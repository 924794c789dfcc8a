// What operators ask for in a story, step by step, as a schedule has it.

import { judge } from '../../harness/judge.ts'
import type { Judgement } from '../verdict.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { Story } from './update-story-fixture.ts'

/** Operators ask one after the other. */
export class Desk {
  readonly story = new Story()
  readonly #steps: Step[] = []

  ask(step: Step, outcome: 'ok' | 'fail' | 'unknown' | 'refused', meanwhile: (story: Story) => void = () => {}): this {
    const about = { step: this.#steps.push(step), does: `${step.do} it` }
    this.story.say('conductor', { kind: 'step.applied', ...about })
    const how = outcome === 'refused' ? ({ outcome: 'fail', refused: true } as const) : { outcome }
    meanwhile(this.story)
    this.story.say('conductor', { kind: 'operator.answered', ...about, ...how, detail: 'No.' })
    this.story.wait(1_000)
    return this
  }

  then(happens: (story: Story) => void): this {
    happens(this.story)
    this.story.wait(1_000)
    return this
  }

  judged(): Judgement {
    const schedule: Schedule = { seatrial: 'schedule', version: 1, seed: 1, ...this.story.setting, steps: this.#steps }
    return judge(schedule, this.story.events)
  }
}
