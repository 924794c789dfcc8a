// `seatrial init compose.yaml`: writes the first commands of a workload for the services of a compose file. They ask each published
// port for a connection: a trial can begin with that, and whoever knows the services says more in them.

import { chmodSync, existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Project } from '../../containers/compose/project.ts'
import { readProject } from '../../containers/compose/read.ts'
import { isAwaitedJob } from '../../containers/compose/roles.ts'
import { portsOf, unusualVariables, variableOf } from '../../containers/workload/addresses.ts'
import { hostFiles } from '../containers/host-files.ts'
import { ownVariables, toldPlainly } from '../containers/services.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { makeFolder } from '../make-folder.ts'
import { reasonOf } from '../replace-file.ts'
import { typed } from '../results.ts'
import { print, warn } from '../terminal.ts'

const HELPER = 'helper_ports.mjs'

/** @param folder to write */
export async function initWorkload(
  compose: readonly [string, ...string[]],
  folder: string,
  force: boolean,
): Promise<ExitCode> {
  if (existsSync(folder) && !force) throw new UsageError(`${folder} is there already: --force writes into it`)
  const [first, ...others] = compose
  const inFull = (path: string): string => hostFiles.resolve('.', path)
  const project = await toldPlainly(undefined, () =>
    readProject({ paths: [inFull(first), ...others.map(inFull)], files: hostFiles, variables: ownVariables() }),
  )
  const ports = variablesOf(project)
  if (ports.length === 0) {
    throw new UsageError(
      `${compose.join(', ')}: no service has published TCP ports, by which commands of this host could ask it; expected some, such as ports: [80]`,
    )
  }
  try {
    makeFolder(folder)
    for (const [name, text] of Object.entries(commandsFor(ports))) {
      writeFileSync(join(folder, name), text)
      chmodSync(join(folder, name), name === HELPER ? 0o644 : 0o755) // also of one that was there
    }
  } catch (cause) {
    throw new UsageError(`${folder}: cannot be written (${reasonOf(cause)})`, { cause })
  }
  for (const line of unusualVariables(portsOf(project.services))) warn(line)
  const given = `${compose.map((path) => `--compose ${typed(path)}`).join(' ')} --workload ${typed(folder)}`
  print(`${folder} is written: two commands that ask ${ports.join(', ')}. Change them as you like. Next:`)
  print(`  npx seatrial run ${given}    do your services work at all?`)
  print(`  npx seatrial hunt ${given}   what breaks them?`)
  return EXIT.holds
}

/** The names under which commands find the ports. A service that others wait to see ended has none by then. */
function variablesOf({ services }: Project): readonly string[] {
  const all = portsOf(services)
  const asked = portsOf(services.filter((each) => !isAwaitedJob(each, services)))
  return [...new Set(asked.filter(({ protocol }) => protocol === 'tcp').map((port) => variableOf(port, all)))]
}

const commandsFor = (ports: readonly string[]): Readonly<Record<string, string>> => ({
  parallel_driver_ask: `#!/usr/bin/env node
// Runs again and again while things happen to the services. Ask them for what their users ask them for, and note what they
// promised. That one is out of reach just now is no mistake of it, so this ends well.
import { isServed, ports } from './${HELPER}'

await Promise.all(ports.map(isServed))
`,
  eventually_serves: `#!/usr/bin/env node
// Runs once nothing is done to the services any more. Whatever code but 0 it ends with, a promise is broken. This one: half a minute
// later each port is served again. Add yours: nothing that was promised is lost.
import { setTimeout } from 'node:timers/promises'
import { isServed, ports } from './${HELPER}'

let silent = ports
for (let tries = 0; tries < 30 && silent.length > 0; tries++) {
  if (tries > 0) await setTimeout(1000)
  const served = await Promise.all(silent.map(isServed))
  silent = silent.filter((_, index) => !served[index])
}
if (silent.length > 0) {
  console.log(\`nobody serves \${silent.join(', ')}\`)
  process.exit(1)
}
`,
  [HELPER]: `// What the commands share.
import { connect } from 'node:net'

/** The ports of the services. The environment says where each is, such as 127.0.0.1:49153. */
export const ports = ${JSON.stringify(ports).replaceAll('"', "'").replaceAll(',', ', ')}

/** Docker takes a connection also where nobody listens, and closes it at once. So one that stays open, or says something, counts. */
export const isServed = (port) =>
  new Promise((resolve) => {
    // a service that does not run has no address
    if (!process.env[port]) return resolve(false)
    const [, host, number] = /^(.*):(\\d+)$/.exec(process.env[port])
    const socket = connect({ host, port: Number(number) })
    const over = (served) => {
      resolve(served)
      socket.destroy()
    }
    socket.on('connect', () => setTimeout(() => over(true), 500))
    socket.on('data', () => over(true))
    socket.on('error', () => over(false))
    socket.on('close', () => over(false))
  })
`,
})
