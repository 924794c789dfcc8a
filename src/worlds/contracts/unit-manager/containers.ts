// What is promised of the containers of a unit that is stopped, or whose leave is over. They are not among its processes, and systemd knows nothing of them.

import { CLEARLY_MS, promise, service, type Trial, type UnitMachine } from './bench.ts'

/** The machine's engine starts, and fetches an image. */
const A_PULL_MS = 90_000

export function containerPromises(machine: () => UnitMachine): void {
  promise('a container is killed with its unit, also one that is only just being started', machine, async (on) => {
    await script(on, on.name('pull.service'), `docker pull ${on.machine.image}`)
    for (const afterMs of [50, 100, 200, 400, 800]) {
      const name = on.name(`${afterMs}.service`)
      await on.launch(name, service(`ExecStart=/usr/bin/docker run --rm --name ${name} ${on.machine.image} sleep 600`))
      await on.reaches(name, 'active/running')
      await endsWithItsContainer(on, name, afterMs)
    }
  })

  promise('a container is killed with the unit that has detached it', machine, async (on) => {
    const name = on.name('a.service')
    await script(on, name, `docker run -d --restart always --name ${name} ${on.machine.image} sleep 600`)
    await endsWithItsContainer(on, name, CLEARLY_MS)
  })

  promise('a container is killed with the unit that has started it, whoever made it', machine, async (on) => {
    const name = on.name('a.service')
    await script(on, on.name('make.service'), `docker create --name ${name} ${on.machine.image} sleep 600`)
    await on.launch(name, service(`ExecStart=/usr/bin/docker start -a ${name}`))
    await on.reaches(name, 'active/running')
    await endsWithItsContainer(on, name, CLEARLY_MS)
  })

  promise(
    'a unit has stopped though its container runs on, and no deadline ends that any more',
    machine,
    async (on) => {
      const name = on.name('a.service')
      const command = `ExecStart=/usr/bin/docker run --rm --name ${name} ${on.machine.image} sleep 600`
      await on.launch(name, service(command, 'KillSignal=SIGKILL'))
      await script(on, `up-${name}`, `until docker exec ${name} true; do sleep 0.1; done`)
      await on.until('its container is to be seen', () => on.unit(name)?.answers === undefined)
      await on.stop(name)
      await on.until('it is to have stopped', () => on.unit(name)?.alive === false)
      await on.machine.run(on.machine.manager.allow(new Set([name]), () => 0))
      await script(on, `after-${name}`, `docker run --rm ${on.machine.image} true && docker kill ${name}`)
    },
  )
}

/** Runs it as a unit that stays active, and waits until it has ended well. */
async function script(on: Trial, name: string, text: string): Promise<void> {
  await on.launch(name, service('Type=oneshot', 'RemainAfterExit=yes', `ExecStart=/bin/sh -c "${text}"`))
  await on.reaches(name, 'active/exited', A_PULL_MS)
}

/** Ends the leave of a unit, and waits for the end of the container that has its name. */
async function endsWithItsContainer(on: Trial, name: string, afterMs: number): Promise<void> {
  const until = (await on.now()) + afterMs
  await on.machine.run(on.machine.manager.allow(new Set([name]), () => until))
  await on.until('it is to be killed', () => /^(failed|inactive)/.test(on.shown(name)))
  // a start that was under way is through when a later one is
  const later = `docker run --rm ${on.machine.image} true`
  await script(on, `after-${name}`, `${later}; while docker exec ${name} true; do sleep 0.1; done`)
}
