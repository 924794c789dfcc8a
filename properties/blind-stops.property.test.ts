// A unit whose start or stop is a script of its owner's is not blamed for what the simulation cannot see; one whose stop surely
// misses its app still is.

import { expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { assumptionWords } from '../src/reporting/fleet-words.ts'
import { order, said, start, tried } from './units-said-fixture.ts'

const SCRIPT = '/opt/bin/run.sh'
const CONTAINER = '/usr/bin/docker run --rm --name web example/web'
const DOCKER_STOP = '/usr/bin/docker stop web'

function stopped(main: string, lines: readonly string[]) {
  const steps = [start('web.service', `ExecStart=${main}`, ...lines), order('stop-unit', 'web.service', 120_000)]
  const { judgement, recording } = tried(steps)
  return {
    broken: violatedBy(judgement),
    failures: recording.events.flatMap((event) => (event.kind === 'unit.failed' ? event.says : [])),
    assumed: recording.events.flatMap((event) =>
      event.kind === 'unit.assumed' && event.isStop ? assumptionWords(event) : [],
    ),
  }
}

const alone = (...stops: readonly string[]) => ['KillMode=none', ...stops.map((stop) => `ExecStop=${stop}`)]

test.each([
  [SCRIPT, '/opt/bin/stop.sh'],
  [SCRIPT, DOCKER_STOP],
  [SCRIPT, '/usr/bin/pkill -f web'],
  [SCRIPT, "/bin/sh -c 'docker stop web || true'"],
  [SCRIPT, "/bin/sh -c 'kill $(cat /run/web.pid)'"],
  [SCRIPT, "/bin/sh -c 'pgrep web | xargs kill'"],
  [CONTAINER, '/opt/bin/stop.sh'],
  [CONTAINER, '/usr/bin/docker exec web nginx -s quit'],
  [CONTAINER, "/bin/sh -c 'docker stop $(cat /run/web.cid)'"],
  ['/usr/bin/docker compose up', '/usr/bin/docker compose down'],
])('with KillMode=none, %s is taken to be ended by %s, and the history says so', (main, stop) => {
  expect(stopped(main, alone(stop, '/usr/bin/etcdctl rm /web'))).toEqual({
    broken: [],
    failures: [],
    assumed: [`taken to be ended by its ExecStop=: ${stop.replaceAll("'", '')}`],
  })
})

test.each([
  [SCRIPT, '/usr/bin/etcdctl rm /web'],
  [CONTAINER, '/usr/bin/docker stop wbe'],
  [CONTAINER, "/bin/sh -c 'docker stop $(docker ps -q -f name=wbe); etcdctl rm /web'"],
  [CONTAINER, '/usr/bin/docker exec web true'],
  [`/usr/bin/flock /run/web.lock ${CONTAINER}`, '/usr/bin/docker stop wbe'],
])('%s outlives %s', (main, stop) => {
  expect(stopped(main, alone(stop))).toMatchObject({ broken: expect.arrayContaining(['fleet-settles']), assumed: [] })
})

test.each([
  [CONTAINER, alone('/opt/bin/deregister.sh', DOCKER_STOP)],
  [`/usr/bin/flock /run/web.lock ${CONTAINER}`, alone(DOCKER_STOP)],
  [SCRIPT, [`ExecStop=${DOCKER_STOP}`, 'ExecStopPost=/usr/bin/docker rm web']],
])('the end of %s needs no guess with %j', (main, lines) => {
  expect(stopped(main, lines)).toEqual({ broken: [], failures: [], assumed: [] })
})

test('a start that misses a container names the script that may have made it, where there is one', () => {
  const attach = 'ExecStart=/usr/bin/docker start -a web'
  expect(said([start('web.service', 'ExecStartPre=/opt/bin/create.sh', attach)])).toMatch(
    /No such container: web \(if \/opt\/bin\/create.sh makes it, only containers can show that\)$/,
  )
  expect(said([start('web.service', 'ExecStartPre=/usr/bin/mkdir -p /srv', attach)])).toMatch(/No such container: web$/)
})
