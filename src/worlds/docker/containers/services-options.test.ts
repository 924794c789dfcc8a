import { expect, test } from '@jest/globals'
import type Dockerode from 'dockerode'
import { read } from '../../../containers/compose/compose-fixture.ts'
import { LOOPBACK } from '../engine/port-host.ts'
import { createNetworks } from './services-networks.ts'
import { containerOptions, copiesOf, networkOptions, type Run } from './services-options.ts'

function told(fields: string, more = '') {
  const project = read({ '/shop/compose.yaml': `services: { web: { image: i, ${fields} } }\n${more}` })
  const run: Run = { runId: 'r', networksOf: 'r', labels: {}, project, portHost: LOOPBACK }
  const [container] = project.services.flatMap(copiesOf).map((copy) => containerOptions(run, copy, 'i', []))
  return { ...container, run, networks: project.networks.map((network) => networkOptions(run, network)) }
}

test('a path that is not to be made is mounted so that the engine does not make it', () => {
  const volumes = [
    '{ type: bind, source: a, target: /a, read_only: true, bind: { create_host_path: false, propagation: rslave } }',
    '{ type: bind, source: b, target: /b }',
  ]
  expect(told(`volumes: [${volumes.join()}]`).HostConfig).toMatchObject({
    Binds: ['/shop/b:/b:rw'],
    Mounts: [{ Type: 'bind', Source: '/shop/a', Target: '/a', ReadOnly: true, BindOptions: { Propagation: 'rslave' } }],
  })
})

test.each([
  ['', '', ['shop-web-1', 'web.shop_default', 'shop-web-1.shop_default']],
  ['networks: { back: { aliases: [api] } }', 'networks: { back: { name: ours } }', ['web.ours', 'api.ours']],
  ['networks: [back], container_name: c', 'networks: { back: { external: true } }', ['web.back', 'c.back']],
])('a service has the names that Compose gives it: %s', (fields, more, names) => {
  const [first] = Object.values(told(fields, more).NetworkingConfig?.EndpointsConfig ?? {})
  expect(first?.Aliases).toEqual(expect.arrayContaining(names))
})

test('a network has the addresses of the file, also where no service has a fixed one', () => {
  const config = '{ subnet: 10.9.0.0/16, ip_range: 10.9.1.0/24, aux_addresses: { kept: 10.9.1.2 } }'
  expect(told('', `networks: { default: { ipam: { config: [${config}] } } }`).networks[0]?.IPAM?.Config).toEqual([
    { Subnet: '10.9.0.0/16', IPRange: '10.9.1.0/24', AuxiliaryAddresses: { kept: '10.9.1.2' } },
  ])
})

test('a subnet that is taken is done without and told, unless a service needs it', async () => {
  const [made, lines]: [string[], string[]] = [[], []]
  const createNetwork = async ({ Name, IPAM }: Dockerode.NetworkCreateOptions) => {
    if (IPAM) throw new Error('Pool overlaps with other one on this address space')
    made.push(Name)
  }
  const create = (fields: string) =>
    createNetworks(
      { createNetwork } as unknown as Dockerode,
      told(fields, 'networks: { default: { ipam: { config: [{ subnet: 10.9.0.0/16 }] } } }').run,
      (line) => void lines.push(line),
    )
  await create('')
  await expect(create('networks: { default: { ipv4_address: 10.9.0.7 } }')).rejects.toThrow('overlaps')
  expect([made, lines]).toEqual([
    ['r-default'],
    ['the network default has other addresses, since 10.9.0.0/16 is taken'],
  ])
})

test('systempaths=unconfined is no option of the engine, and hides no path', () => {
  expect(told('security_opt: ["systempaths=unconfined"]').HostConfig).toMatchObject({
    ...{ SecurityOpt: [], MaskedPaths: [], ReadonlyPaths: [] },
  })
})
