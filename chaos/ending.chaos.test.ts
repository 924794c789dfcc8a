// How a run ends when one of its containers dies: nothing stays behind, and nothing is told as a pass.

import { expect, test } from '@jest/globals'
import { runTrial } from '../src/harness/trial.ts'
import type { Event } from '../src/history/event.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { left, running } from './left-behind.ts'

const schedule: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 1,
  topology: cluster({ both: 1 }),
  tuning: QUICK,
  steps: [{ when: { at: 5_000 }, do: 'ask-reboot', machine: 'm0' }],
}

test.each([
  ['etcd', 'the etcd member of m0 ended by itself', /^exit status 137\n./],
  ['os', 'the program of m0 ended by itself', /^exit status 137\n./],
  ['nic', 'the network of m0 ended by itself', /^exit status 137$/],
])(
  'an %s container that dies on its own is a harness fault, with its last log lines',
  async (part, what, evidence) => {
    const booted = Promise.withResolvers<void>()
    const onEvent = (event: Event): void => {
      if (event.kind === 'boot.good') booted.resolve()
    }
    await using world = dockerWorld()
    const trial = runTrial(world, schedule, reference, { onEvent })
    await booted.promise
    await (await running(process.pid)).find(({ name }) => name.endsWith(`-${part}`))?.container.kill()
    const { judgement, recording } = await trial
    expect(judgement.verdict).toBe('harness-fault')
    const fault = recording.events.find((event) => event.kind === 'harness.fault')
    expect(fault).toMatchObject({ what, evidence: expect.stringMatching(evidence) })
    expect(await left(process.pid)).toBe(0)
  },
  60_000,
)
