import { describe, expect, test } from '@jest/globals'
import type { ServiceFact, UnitFact } from '../../../../history/event.ts'
import { nameOf, pathOf, type Properties } from './client.ts'
import { containerOf, detaches, startsContainer } from './container-of.ts'
import type { RunningContainer } from './engine.ts'
import { Failures } from './failures.ts'
import { tellingWords } from './journal.ts'
import { listeningIn, listensAt } from './listening-ports.ts'
import { MainProcesses } from './main-processes.ts'

const A = 'a.service'

test('a unit has a path by its name, whatever stands in that', () => {
  expect(pathOf('my-app@1.service')).toBe('/org/freedesktop/systemd1/unit/my_2dapp_401_2eservice')
  expect(pathOf('1.timer')).toBe('/org/freedesktop/systemd1/unit/_31_2etimer')
  for (const name of ['my-app@1.service', 'a\\x2db_c.mount', '1é.service']) expect(nameOf(pathOf(name))).toBe(name)
})

test('a socket takes connections once it listens, and not once it has its file', () => {
  const table = (flags: string): string =>
    [
      'Num       RefCount Protocol Flags    Type St Inode Path',
      '0000000079d2b105: 00000002 00000000 00010000 0001 01 1045896 /run/systemd/journal/stdout',
      `0000000079d2b106: 00000002 00000000 ${flags} 0001 01 1045897 /run/systemd/private`,
      '0000000079d2b107: 00000002 00000000 00010000 0001 01 1045898',
    ].join('\n')
  expect(listensAt('/run/systemd/private', table('00000000'))).toBe(false)
  expect(listensAt('/run/systemd/private', table('00010000'))).toBe(true)
})

describe('main processes', () => {
  function bench() {
    const told: string[] = []
    const processes = new MainProcesses('m0', 3, (fact: UnitFact | ServiceFact, at) => {
      const how = fact.kind === 'unit.down' ? `${fact.how} ${fact.asked ? 'as asked' : ''}` : ''
      told.push(`${at} ${fact.kind} ${'process' in fact ? fact.process : ''} ${how}`.trim())
    })
    const hear = (start: number, exit = 0, code = 0, status = 0): void =>
      processes.hear(A, 'h', {
        ...{ ExecMainStartTimestamp: start, ExecMainExitTimestamp: exit },
        ...{ ExecMainCode: code, ExecMainStatus: status },
      })
    return { processes, told, hear }
  }

  test('each is told once when it starts and once when it ends, with the times of systemd', () => {
    const { processes, told, hear } = bench()
    hear(0)
    hear(1_000)
    hear(1_000)
    expect(processes.running(A)?.id).toBe('3.1')
    hear(1_000, 4_000, 1, 2)
    hear(1_000, 4_000, 1, 2)
    expect(processes.running(A)).toBeUndefined()
    hear(5_000, 4_000, 1, 2) // the new one has not ended: systemd shows the end of the one before
    hear(5_000, 9_000, 2, 15)
    expect(told).toEqual([
      ...['1 unit.up 3.1', '4 unit.down 3.1 exited with 2'],
      ...['5 unit.up 3.2', '9 unit.down 3.2 killed by SIGTERM'],
    ])
  })

  test('one whose end is not told has ended when the next one starts', () => {
    const { told, hear } = bench()
    hear(1_000)
    hear(3_000, 4_000, 1)
    expect(told).toEqual([
      '1 unit.up 3.1',
      '3 unit.down 3.1 exited with 0',
      '3 unit.up 3.2',
      '4 unit.down 3.2 exited with 0',
    ])
  })

  describe('of a forking service', () => {
    function forked(...changes: readonly (string | Properties)[]) {
      const { processes, told } = bench()
      for (const [index, change] of ['start', ...changes].entries()) {
        const state = { SubState: change, StateChangeTimestamp: 1_000 * (index + 1) }
        processes.hear(A, 'h', typeof change === 'string' ? state : change, 'forking')
      }
      return told
    }

    test.each(['dead', 'exited', 'stop', 'auto-restart'])(
      'its command stands in, where that has left nothing: %s',
      (sub) => expect(forked(sub)).toEqual(['1 unit.up 3.1', '2 unit.down 3.1 exited with 0']),
    )

    test('and for as long as the unit runs, where it has left several', () =>
      expect(forked('start-post', 'running', 'reload', 'running', 'stop-sigterm', 'dead')).toEqual([
        ...['1 unit.up 3.1', '7 unit.down 3.1 exited with 0 as asked'],
      ]))

    test('not for the daemon that systemd has found', () =>
      expect(forked({ ExecMainStartTimestamp: 2_000, ExecMainExitTimestamp: 0 }, 'running')).toEqual(['2 unit.up 3.1']))

    test('nor where the start has failed, or was broken off', () =>
      expect([forked({ Result: 'exit-code' }, 'auto-restart'), forked('stop-sigterm', 'dead')]).toEqual([[], []]))
  })

  test('one that is seen only after its end has started and ended', () => {
    const { told, hear } = bench()
    hear(1_000, 2_000, 1)
    expect(told).toEqual(['1 unit.up 3.1', '2 unit.down 3.1 exited with 0'])
  })

  test.each(['stop', 'stop-sigterm'])(
    'one was asked to end if %s came before its end, and not if after',
    (SubState) => {
      const { processes, told, hear } = bench()
      hear(1_000)
      processes.hear(A, 'h', { SubState })
      hear(1_000, 2_000, 1)
      hear(3_000, 2_000, 1)
      hear(3_000, 4_000, 1)
      processes.hear(A, 'h', { SubState })
      hear(5_000, 4_000, 1)
      processes.hear(A, 'h', {
        ...{ SubState, ExecMainStartTimestamp: 5_000, ExecMainExitTimestamp: 6_000 },
        ...{ ExecMainCode: 1, ExecMainStatus: 0 },
      })
      expect(told.filter((line) => line.includes('unit.down'))).toEqual([
        '2 unit.down 3.1 exited with 0 as asked',
        '4 unit.down 3.2 exited with 0',
        '6 unit.down 3.3 exited with 0',
      ])
    },
  )
})

test('a failure is told once for each start, with the last words of that run', async () => {
  const told: string[] = []
  const failures = new Failures({
    machine: 'm0',
    lastWords: async (unit, since) => `${unit} since ${since === 0 ? 'ever' : 'then'}`,
    say: (fact) => void told.push(fact.kind === 'unit.failed' ? `${fact.result}: ${fact.says}` : fact.kind),
  })
  const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 5))
  failures.hear(A, { Result: 'success' })
  failures.hear(A, { Result: 'exit-code' })
  await settled()
  failures.hear(A, { Result: 'exit-code' })
  failures.hear(A, { Result: 'success' })
  failures.hear(A, { Result: 'exit-code' })
  failures.jobEnded(A, 'done')
  failures.jobEnded(A, 'dependency')
  await settled()
  expect(told).toEqual([
    `exit-code: ${A} since ever`,
    'dependency: a unit that it requires did not start',
    `exit-code: ${A} since then`,
  ])
})

describe('what a failed unit has said', () => {
  const entry = (who: string, MESSAGE: string, at = 5): string =>
    JSON.stringify({ SYSLOG_IDENTIFIER: who, MESSAGE, __REALTIME_TIMESTAMP: String(at * 1_000) })

  test("is its own words, without the engine's advice", () => {
    const layer = '9bf7f7955a30: Pull complete'
    const docker = ['docker: Error response from daemon: Conflict.', layer, "See 'docker run --help'."]
    const before = entry('docker', 'of another run', 4)
    const entries = [before, entry('systemd', 'Started a.'), ...docker.map((line) => entry('docker', line))]
    expect(tellingWords(entries, 4)).toBe(docker[0])
  })

  test("or systemd's where it has said nothing, and not without end", () => {
    const lines = [
      'Stopped a.',
      'Starting a...',
      'Started a.',
      'Main process exited.',
      "a: Failed with result 'exit-code'.",
    ]
    const entries = lines.map((line) => entry('systemd', line))
    expect(tellingWords(entries, 0)).toBe('Main process exited.')
    expect(tellingWords(Array(9).fill(entry('a', 'x'.repeat(500))), 0).length).toBeLessThan(1_000)
    expect(tellingWords([], 0)).toBe('')
  })
})

test('ports are read from the table of the kernel, and who hears only itself is known', () => {
  const row = (address: string, state: string, inode: number): string =>
    `   0: ${address} 00000000:0000 ${state} 00000000:00000000 00:00000000 00000000     0        0 ${inode} 1 0 100 0`
  const table = [
    '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode',
    ...[row('00000000:1F90', '0A', 11), row('0100007F:0050', '0A', 12), row('0100007F:1F90', '01', 13)],
    row('00000000000000000000000001000000:0051', '0A', 14),
    row('0000000000000000FFFF00000100007F:0052', '0A', 15),
    row('00000000000000000000000000000000:0053', '0A', 16),
  ]
  expect(listeningIn(table.join('\n')).map(({ port, local, inode }) => `${port} ${local} ${inode}`)).toEqual([
    ...['8080 false 11', '80 true 12', '81 true 14', '82 true 15', '83 false 16'],
  ])
})

describe('the container of a unit', () => {
  const container = (name: string, image: string, createdAt: number): RunningContainer => ({
    ...{ id: `${name}0123456789abcdef`, name, image, createdAt, health: 'none', onHost: false },
    ...{ published: [], reached: [] },
  })
  const all = [container('web', 'shop/web', 10), container('angry_bell', 'shop/web', 20), container('db', 'pg', 5)]
  const found = (line: string, since = 0): string | undefined =>
    containerOf([['/bin/sh', '-c', 'x'], line.split(' ')], all, since)?.name

  test('is named in its command, or is of the image that is, and younger', () => {
    expect(found('/usr/bin/docker run --rm --name web -p 80:8080 shop/web')).toBe('web')
    expect(found('docker run --name=db pg')).toBe('db')
    expect(found('/usr/bin/docker start -a db')).toBe('db')
    expect(found('/usr/bin/docker run shop/web', 15_500)).toBe('angry_bell')
    expect(found('/usr/bin/docker run shop/web', 21_000)).toBeUndefined()
    expect(found('/usr/bin/web db')).toBeUndefined()
  })

  test.each([
    ['is of the same image', 'docker run --name other shop/web', undefined],
    ['is linked to it', 'docker run --link web --name db pg', 'db'],
    ['lends it volumes', 'docker run --volumes-from=web --volumes-from web pg', 'db'],
    ['is named to its app', 'docker -D container run --a-flag-to-come 1 --name db pg --backend web', 'db'],
    ['is called as its image is', 'docker run db', undefined],
    ['is named to the command that it runs', 'docker exec -it -u web db backup --to web', 'db'],
    ['is called as a value is', 'docker logs -f --since web db', 'db'],
    ['is called as the keys are', 'docker attach --no-stdin --detach-keys web --sig-proxy db', 'db'],
    ['is only looked at', 'docker events --filter container web', undefined],
  ])('is not another one that %s', (_, line, name) => {
    expect(found(line)).toBe(name)
  })

  test('is on its way from a run or a start on, and is left alone where it is detached', () => {
    const says = (line: string): readonly boolean[] => {
      const command = line.split(' ')
      return [startsContainer(command), detaches(command)]
    }
    expect(says('docker run -p 80:8080 shop/web -d')).toEqual([true, false])
    expect(says('docker run --publish=80:8080 -itd shop/web')).toEqual([true, true])
    expect(says('docker run --detach --name web shop/web')).toEqual([true, true])
    expect(says('/usr/bin/docker start -a web')).toEqual([true, false])
    expect(says('docker run --detach=true shop/web')).toEqual([true, true])
    expect(says('docker run -uadmin shop/web')).toEqual([true, false])
    expect(says('docker start web')).toEqual([true, true])
    expect(says('docker exec web npm start')).toEqual([false, false])
    expect(says('docker compose -p shop up')).toEqual([false, false])
    expect(says('/usr/bin/web run')).toEqual([false, false])
  })
})
