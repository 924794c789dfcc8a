// The hands on an engine that is a double: what they refuse, and what they do where a container ends at the wrong moment.

import { describe, expect, test } from '@jest/globals'
import type Dockerode from 'dockerode'
import { CannotDo, type ContainerFault } from '../../../containers/contract.ts'
import { BESIDE_LABEL } from '../cleanup/run-labels.ts'
import { Hands } from './hands.ts'

const RUNS = { Running: true, Restarting: false, Paused: false, StartedAt: 'first', ExitCode: 0 }
const ENDED = { Running: false, ExitCode: 1 }
const RESTARTS = { Restarting: true, ExitCode: 1 }
const RUNS_ANEW = { StartedAt: 'second' }

interface Given {
  readonly state?: object
  readonly host?: object
  readonly ports?: object
  /** Another container that runs. */
  readonly other?: { readonly HostConfig: object; readonly Labels?: object }
  /** Whatever is done to it, the engine answers with this status, and the container is in this state then. */
  readonly fails?: readonly [number, object]
}

/** Hands for one container, `web`. `done` is what the engine did to it, `made` are their own containers that are left. */
function handsOn({ state, host, ports = {}, other, fails }: Given = {}) {
  const State = { ...RUNS, ...state }
  const done: string[] = []
  const made = new Set<object>()
  const failing = async (): Promise<void> => {
    if (!fails) return
    Object.assign(State, fails[1])
    throw Object.assign(new Error('the engine says no'), { statusCode: fails[0] })
  }
  const does = (what: string, change: object) => async () => {
    if (what !== 'start') await failing()
    done.push(what)
    Object.assign(State, change)
  }
  const NetworkSettings = { Networks: {}, Ports: ports }
  const web = {
    inspect: async () => ({ Id: 'w', State: { ...State }, Config: {}, HostConfig: { ...host }, NetworkSettings }),
    ...{ pause: does('pause', { Paused: true }), unpause: does('unpause', { Paused: false }) },
    ...{ kill: does('kill', ENDED), stop: does('stop', ENDED), start: does('start', RUNS), wait: async () => {} },
  }
  const side = { inspect: async () => ({ Id: 's', Name: '/side', ...other }) }
  const docker = {
    getContainer: (id: string) => (id === 'w' ? web : side),
    listContainers: async () => (other ? [{ Id: 's', Names: ['/side'], Labels: {}, ...other, HostConfig: {} }] : []),
    getEvents: async () => ({ on() {}, once() {}, destroy() {} }),
    async createContainer() {
      const container = { attach: failing, remove: async () => void made.delete(container) }
      made.add(container)
      return container
    },
  } as unknown as Dockerode
  const hands = new Hands({ docker, image: 'hands', labels: {} }, [{ service: 'web', id: 'w' }])
  return { hands, done, made, State }
}

const fault = (kind: string, forMs = 60_000): ContainerFault =>
  ({ do: kind, service: 'web', path: '/data', forMs }) as ContainerFault

/** @returns why it is refused, having touched nothing and left nothing */
async function refusal(kind: string, given: Given): Promise<string> {
  const { hands, done, made } = handsOn(given)
  const error: unknown = await hands.begin(fault(kind)).catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(CannotDo)
  expect([...done, ...made]).toEqual([])
  return (error as CannotDo).message
}

describe('a container is not stopped', () => {
  const ports = { '80/tcp': [{ HostIp: '127.0.0.1', HostPort: '32768' }], '81/tcp': null }
  const bound = (HostPort: string): object => ({ PortBindings: { '80/tcp': [{ HostIp: '127.0.0.1', HostPort }] } })

  test.each([bound(''), bound('0'), bound('32768-32770'), { PublishAllPorts: true, PortBindings: null }])(
    'where Docker has chosen its port: %j',
    async (host) => {
      expect(await refusal('restart', { host, ports })).toMatch(/^web would lose port 32768 of the host/)
    },
  )

  test.each([
    ['NetworkMode', /^side uses the network of web/],
    ['PidMode', /^side shares the processes of web/],
    ['IpcMode', /^side shares the memory \(IPC\) of web/],
  ])('where another one has it as its %s', async (mode, why) => {
    expect(await refusal('kill', { other: { HostConfig: { [mode]: 'container:w' } } })).toMatch(why)
  })

  test.each<[string, string, Given]>([
    ['kill', 'a port that was asked for', { host: bound('32768'), ports }],
    ['kill', '-P and no port', { host: { PublishAllPorts: true } }],
    ['hang', 'a port that Docker has chosen', { host: bound(''), ports }],
    ['kill', 'a guest of somebody else', { other: { HostConfig: { PidMode: 'container:x' } } }],
    ['kill', 'a guest of ours', { other: { HostConfig: { PidMode: 'container:w' }, Labels: { [BESIDE_LABEL]: 'w' } } }],
  ])('but %s is done to one with %s', async (kind, _, given) => {
    const { hands, done } = handsOn(given)
    await hands.begin(fault(kind))
    expect(done).toHaveLength(1)
  })
})

describe('a container that ends by itself', () => {
  test.each(['kill', 'restart', 'hang', 'cut', 'fill-disk'])('has no %s while Docker restarts it', async (kind) => {
    expect(await refusal(kind, { state: RESTARTS })).toBe('web has ended, and Docker has not started it again yet')
  })

  test.each([
    ['kill', 409, ENDED],
    ['restart', 304, ENDED],
    ['hang', 409, RESTARTS],
    ['hang', 500, ENDED],
    ['cut', 409, RESTARTS],
    ['cut', 409, ENDED],
    ['cut', 500, RUNS_ANEW],
    ['fill-disk', 409, RESTARTS],
  ])('as %s begins (%d, %j) is left alone', async (kind, status, state) => {
    expect(await refusal(kind, { fails: [status, state] })).toBe('web has ended just as the fault began')
  })

  test.each(['kill', 'hang', 'cut', 'fill-disk'])('is not blamed where %s fails while it runs', async (kind) => {
    await expect(handsOn({ fails: [500, {}] }).hands.begin(fault(kind))).rejects.toThrow('the engine says no')
  })

  test('is not one that a kill has ended before it failed: that is started again', async () => {
    const { hands, done } = handsOn({ fails: [500, ENDED] })
    await expect(hands.begin(fault('kill'))).rejects.toThrow('the engine says no')
    expect(done).toEqual(['start'])
  })
})

describe('what happens to a container during its fault is told', () => {
  const STARTED = { ...RUNS, ...RUNS_ANEW }
  const STOPPED = { ...ENDED, Paused: false }
  const started = 'something else has started web before its time'

  test.each([
    ['kill', {}, 'web runs again', false, ['start']],
    ['hang', {}, 'web goes on', false, ['unpause']],
    ['kill', STARTED, started, true, []],
    ['restart', STARTED, started, true, []],
    ['kill', { ...STARTED, ...ENDED }, started, true, ['start']],
    ['hang', { Paused: false }, 'something else has let web go on before its time', true, []],
    ['hang', STARTED, 'web has ended during its hang, and something else has started it again', true, []],
    ['hang', STOPPED, 'web has ended during its hang, with exit status 1', true, []],
  ])('%s, and then %j', async (kind, meanwhile, says, isCutShort, mending) => {
    const { hands, done, made, State } = handsOn()
    const inForce = await hands.begin(fault(kind))
    Object.assign(State, meanwhile)
    expect([await inForce.mend(), inForce.wasCutShort?.(), done.slice(1)]).toEqual([says, isCutShort, mending])
    expect(await inForce.harm?.()).toBe(meanwhile === STOPPED ? says : undefined)
    expect([...made]).toEqual([])
  })

  test('and so is its end just after a hang', async () => {
    const { hands, State } = handsOn()
    const inForce = await hands.begin(fault('hang'))
    await inForce.mend()
    Object.assign(State, ENDED)
    expect(await inForce.harm?.()).toBe('web went on, and has ended with exit status 1')
  })
})

describe('a fault after another', () => {
  test('begins once that is mended, where they do not overlap as they are written', async () => {
    const { hands, done } = handsOn()
    const hang = await hands.begin(fault('hang', 0))
    await Promise.all([hands.begin(fault('kill')), hang.mend()])
    expect(done).toEqual(['pause', 'unpause', 'kill'])
  })

  test('is refused where they do', async () => {
    const { hands } = handsOn()
    await hands.begin(fault('hang'))
    await expect(hands.begin(fault('kill'))).rejects.toThrow('web has another fault (hang) that is not over')
  })
})
