// Update servers of somebody else in place of ours. That of docs/PLATFORMS.md, in Python, keeps in memory whom it has given a
// release: once it was started again it gives it to too many, and is found out; with a file it holds. So does go-omaha's own
// server.

import { join } from 'node:path'
import { beforeAll, expect, test } from '@jest/globals'
import realPrograms from '../platforms/real-programs.ts'
import { scenariosIn } from '../properties/scenarios.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrial, type Tried } from '../src/harness/trial.ts'
import type { Platform, UpdatesProgram } from '../src/machine/platform.ts'
import type { Step } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { hasHeld, patiently } from './as-expected.ts'
import { notAssumed } from './not-assumed.ts'
import { goTool, whereGoIs } from './go-tool.ts'
import { PYTHON, pythonImage } from './python-image.ts'

const WITHIN_MS = 300_000
const platformModule = join(import.meta.dirname, '../platforms/real-programs.ts')

beforeAll(pythonImage, WITHIN_MS)

async function tried(name: string, updates: UpdatesProgram, more: readonly Step[] = []): Promise<Tried> {
  const platform: Platform = { ...realPrograms, programs: { updates } }
  const schedule = scenariosIn('updates').find((scenario) => scenario.name === name)
  if (schedule === undefined) throw new Error(`there is no scenario ${name}`)
  await using world = dockerWorld({ platformModule })
  return await runTrial(world, patiently({ ...schedule, steps: [...schedule.steps, ...more] }), platform)
}

/** As the page does it with curl, which not every host has. */
const POST =
  'fetch(process.argv[1], { method: "POST", body: fs.readFileSync(0) }).then(({ ok }) => process.exit(ok ? 0 : 1))'
const toldBy = (path: string): string => `'${process.execPath}' --eval '${POST}' "$SERVER/${path}"`

test(
  'one that forgets whom it gave a release breaks the policy once it was started again; with a file it holds',
  async () => {
    const program = join(import.meta.dirname, '../docs/own-updates/server.py')
    const own = { image: PYTHON, program, port: 8000, tell: toldBy('groups') }
    const [forgot, kept] = await Promise.all([
      tried('restart', own),
      tried('restart', { ...own, env: { FILE: '/var/tmp/given' } }),
    ])
    expect(notAssumed(forgot)).toEqual([])
    expect(violatedBy(forgot.judgement)).toEqual(['rollout-rate'])
    hasHeld(kept)
    expect(kept.judgement.notKnown).toEqual([expect.stringContaining('server.py) keeps is not known')])
  },
  WITHIN_MS,
)

whereGoIs("go-omaha's own server", () => {
  const program = goTool('omaha', 'seatrial/chaos/omaha/server')
  test(
    'updates machines, which reboot in turn; it can be made to hang, and has no store to be cut from',
    async () => {
      const faults = (['cut-off', 'late-writes', 'hung'] as const).map((how, index): Step => ({
        when: { on: 'slot.writing', plusMs: 200 * index },
        do: 'impair-updates',
        how,
        forMs: 2000,
      }))
      const run = await tried('update', { program: program(), port: 8000, tell: toldBy('release') }, faults)
      hasHeld(run)
      const { events } = run.recording
      expect(events.filter((event) => event.kind === 'step.skipped').map(({ why }) => why)).toEqual([
        expect.stringContaining("does not use the cluster's store"),
        expect.stringContaining('has a client of its own'),
      ])
      const seen = events.filter((event) => event.kind === 'step.witnessed')
      expect(seen.map(({ what, verdict }) => `${what} ${verdict}`)).toEqual(['begin seen', 'end seen'])
    },
    WITHIN_MS,
  )
})
