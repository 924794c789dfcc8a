import { describe, expect, test } from '@jest/globals'
import { actionOf, type ActionStep } from '../../actions/index.ts'
import type { ApiRequest } from '../../fleet/api/message.ts'
import { TOPOLOGIES } from '../../machine/topologies.ts'
import type { Topology } from '../../machine/topology.ts'
import { LEISURELY } from '../../machine/tuning.ts'
import type { Call } from '../../runtime/operation.ts'
import type { WireRequest } from '../../runtime/wire.ts'
import type { Step } from '../../schedule/schedule.ts'
import { orderOf } from './fleet-order.ts'

const topology = TOPOLOGIES.tripledouble as Topology
const NOW = { when: { at: 0 } } as const

/** What the action of a step sends, and to whom. */
function sentBy(step: ActionStep): { readonly host: string; readonly request: ApiRequest } {
  const { value } = actionOf(step).apply(step, { topology, tuning: LEISURELY }).next()
  const { host, body } = (value as Call<unknown>).request as Extract<WireRequest, { readonly kind: 'request' }>
  return { host, request: body as unknown as ApiRequest }
}

const machine = 'm1'
const unit = 'my-app@1.service'
const file = '[Service]\nExecStart=/usr/bin/app\n\n[X-Fleet]\nConflicts=my-app@*.service\n'

test.each<[ActionStep]>([
  [{ do: 'submit-unit', machine, unit, file }],
  [{ do: 'load-unit', machine, unit, file }],
  [{ do: 'start-unit', machine, unit, file }],
  [{ do: 'submit-unit', machine, unit, file: '' }],
  [{ do: 'load-unit', machine, unit }],
  [{ do: 'start-unit', machine, unit }],
  [{ do: 'unload-unit', machine, unit }],
  [{ do: 'destroy-unit', machine, unit }],
  [{ do: 'set-metadata', machine, key: 'zone', value: 'a' }],
  [{ do: 'set-metadata', machine, key: 'zone', value: null }],
  [{ do: 'set-metadata', machine, through: 'm0', key: 'zone', value: 'a' }],
])('the request of %j is that step again', (step) => {
  const { host, request } = sentBy(step)
  expect(orderOf(request, host, { topology, steps: [] })).toEqual({ ...NOW, ...step })
})

const asked = (method: string, target: string, body?: object, steps: readonly Step[] = []): Step | undefined => {
  const request = { method, target, contentTypes: ['application/json'], body: JSON.stringify(body) ?? '' }
  return orderOf(request, 'm0', { topology, steps })
}

const UNIT = `/fleet/v1/units/${unit}`
const option = { section: 'Service', name: 'ExecStart', value: '/usr/bin/app' }

test('a unit that was started is stopped, though the request is that of a load', () => {
  const started: Step = { ...NOW, do: 'start-unit', machine: 'm2', unit }
  expect(asked('PUT', UNIT, { desiredState: 'loaded' }, [started])).toMatchObject({ do: 'stop-unit', machine: 'm0' })
})

test("a unit of CoreOS's own fleetctl is submitted, which says nothing of its state", () =>
  expect(asked('PUT', UNIT, { name: unit, options: [option] })).toMatchObject({ do: 'submit-unit', unit }))

const patch = (id: string) => ({ op: 'add', path: `/${id}/metadata/zone`, value: 'a' })

describe('there is no step for', () => {
  test.each<[string, string, string, object?]>([
    ['a question', 'GET', UNIT],
    ['what fleet does not know', 'POST', UNIT, {}],
    ['a path that is none', 'DELETE', '/fleet/v1/units/%zz'],
    ['a state that is none', 'PUT', UNIT, { desiredState: 'bogus' }],
    ['a wish for nothing', 'PUT', UNIT, { name: unit }],
    ['the name of another unit', 'PUT', UNIT, { name: 'other.service', desiredState: 'launched' }],
    ['an option that no file can hold', 'PUT', UNIT, { options: [{ ...option, value: 'a\nb' }] }],
    ['two changes at once', 'PATCH', '/fleet/v1/machines', [patch('m0'), patch('m1')]],
    ['a machine that is not of the cluster', 'PATCH', '/fleet/v1/machines', [patch('m9')]],
  ])('%s', (_, ...request) => expect(asked(...request)).toBeUndefined())
})
