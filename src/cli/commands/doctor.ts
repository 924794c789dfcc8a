// `seatrial doctor`: what this machine has of what seatrial needs, and the remedy for what is missing.

import { createServer } from 'node:net'
import { EXIT, type ExitCode } from '../exit.ts'
import type { Engine } from '../../worlds/docker/engine/find-engine.ts'
import type { EngineInfo } from '../../worlds/docker/provisioning/unit-host.ts'
import { paint, print } from '../terminal.ts'

interface Finding {
  readonly about: string
  readonly good: boolean
  /** It comes by itself, so that nothing is wrong without it. */
  readonly comes?: true
  readonly says: string
  readonly remedy?: string
}

export async function doctorCommand(options: { readonly json?: boolean }): Promise<ExitCode> {
  const findings = [node(), ...(await docker()), await ports()]
  if (options.json === true) {
    print(JSON.stringify(findings, null, 2))
  } else {
    for (const { about, good, says, remedy } of findings) {
      const mark = good ? paint.green('yes') : paint.yellow('no ')
      print(`${mark}  ${about.padEnd(21)}${says}${remedy === undefined ? '' : `; ${remedy}`}`)
    }
  }
  return findings.every(({ good, comes }) => good || comes) ? EXIT.holds : EXIT['harness-fault']
}

function node(): Finding {
  const good = Number.parseInt(process.versions.node) >= 26
  return { about: 'Node', good, says: process.version, ...(good ? {} : { remedy: 'Node 26 or newer is needed' }) }
}

async function docker(): Promise<readonly Finding[]> {
  const { findEngine, DockerUnavailable } = await import('../../worlds/docker/engine/find-engine.ts')
  const { imageStatus } = await import('../../worlds/docker/images/ensure-images.ts')
  const { unitHostIn } = await import('../../worlds/docker/provisioning/unit-host.ts')
  try {
    const engine = await findEngine()
    const [images, info, ports] = await Promise.all([imageStatus(engine), engine.docker.info(), publishedPorts(engine)])
    const { says, problem } = unitHostIn(info as EngineInfo)
    return [
      { about: 'Docker', good: true, says: `engine ${engine.version} at ${engine.address}` },
      ports,
      problem === undefined
        ? { about: 'units', good: true, says }
        : { about: 'units', good: false, says: problem, remedy: 'an engine that runs as root runs them' },
      ...images.map(({ image, name, present }) => ({
        about: `image ${image}`,
        good: present,
        says: name,
        ...(present ? {} : { comes: true as const, remedy: 'the first run in containers brings it' }),
      })),
    ]
  } catch (error) {
    if (!(error instanceof DockerUnavailable)) throw error
    return [{ about: 'Docker', good: false, says: error.why, remedy: error.remedy }]
  }
}

/** Where the ports of containers are reached from here. */
async function publishedPorts(engine: Engine): Promise<Finding> {
  const { LOOPBACK, portHostOf, PortsOutOfReach } = await import('../../worlds/docker/engine/port-host.ts')
  const about = 'published ports'
  try {
    const found = await portHostOf(engine)
    const open = found.bindTo === LOOPBACK.bindTo ? '' : ', open to whoever reaches that address'
    return { about, good: true, says: `on ${found.host}${open}` }
  } catch (error) {
    if (!(error instanceof PortsOutOfReach)) throw error
    return { about, good: false, says: error.why, remedy: error.remedy }
  }
}

/** Whoever uses the cluster does so on ports that this host picks: can it? */
async function ports(): Promise<Finding> {
  const server = createServer()
  try {
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject)
      server.listen(0, '127.0.0.1', resolve)
    })
    return { about: 'free ports', good: true, says: 'on 127.0.0.1' }
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error)
    return { about: 'free ports', good: false, says: why, remedy: 'free some on 127.0.0.1' }
  } finally {
    server.close()
  }
}
