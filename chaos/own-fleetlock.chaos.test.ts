// The FleetLock server of docs/PLATFORMS.md, in Python, in place of ours. One that keeps the holders in memory grants a
// second slot once it was started again, and is found out; with a file it holds, whatever is done to it.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test } from '@jest/globals'
import realPrograms from '../platforms/real-programs.ts'
import { scenariosIn } from '../properties/scenarios.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrial, type Tried } from '../src/harness/trial.ts'
import type { FleetLockProgram, Platform } from '../src/machine/platform.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { hasHeld } from './as-expected.ts'
import { notAssumed } from './not-assumed.ts'
import { PYTHON, pythonImage } from './python-image.ts'

const WITHIN_MS = 300_000
const platformModule = join(import.meta.dirname, '../platforms/real-programs.ts')
const program = join(import.meta.dirname, '../docs/own-fleetlock/server.py')

beforeAll(pythonImage, WITHIN_MS)

type Named = (store: readonly string[]) => FleetLockProgram

const own = { image: PYTHON, program, port: 8080 }
const env = { FILE: '/var/tmp/holders' }

/** Fails where no member answers, as a server does that needs its store to start. */
const asks = ([member]: readonly string[]): string =>
  `from urllib.request import urlopen; urlopen('${member}/health', timeout=1)`

async function tried(name: string, server: FleetLockProgram | Named): Promise<Tried> {
  const fleetlock = typeof server === 'function' ? server : () => server
  const platform: Platform = { ...realPrograms, programs: { fleetlock } }
  const schedule = scenariosIn('fleetlock').find((scenario) => scenario.name === name)
  if (schedule === undefined) throw new Error(`there is no scenario ${name}`)
  await using world = dockerWorld({ platformModule })
  return await runTrial(world, schedule, platform)
}

test(
  'one that forgets who holds the lock when it starts again lets two machines reboot at once',
  async () => {
    const forgot = await tried('restart', own)
    expect(notAssumed(forgot)).toEqual([])
    expect(violatedBy(forgot.judgement)).toContain('reboot-limit')
  },
  WITHIN_MS,
)

test(
  'one that keeps it in a file holds, killed, hung, slow and cut off; and so does one that does not start without its store',
  async () => {
    const faults = await tried('faults', { ...own, env })
    hasHeld(faults)
    expect(faults.judgement.notKnown).toEqual([expect.stringContaining('server.py) keeps is not known')])
    const path = '/srv/server.py'
    const files = { [path]: readFileSync(program, 'utf8') }
    const args = ['sh', '-c', `python3 -c "$ASKS" && exec python3 ${path}`]
    const fromImage = { image: PYTHON, args, files, port: 8080, ready: '/', needsStore: true }
    hasHeld(await tried('restart', (store) => ({ ...fromImage, env: { ...env, ASKS: asks(store) } })))
  },
  WITHIN_MS,
)
