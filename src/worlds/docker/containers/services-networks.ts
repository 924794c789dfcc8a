// Makes the networks of a compose file. Only one network of an engine can have a subnet, and the user's own services may have it.

import type Dockerode from 'dockerode'
import type { Network } from '../../../containers/compose/project.ts'
import { oneLine } from '../engine/errors.ts'
import { allOf } from '../provisioning/pods.ts'
import { networkOptions, type Run } from './services-options.ts'

export async function createNetworks(
  docker: Pick<Dockerode, 'createNetwork'>,
  run: Run,
  tell: (line: string) => void,
): Promise<void> {
  const create = (network: Network): Promise<unknown> => docker.createNetwork(networkOptions(run, network))
  const { networks } = run.project
  const anywhere = networks.filter(({ subnets }) => subnets.length === 0)
  // these come first, or the engine might choose their subnets for the others
  for (const network of networks.filter((each) => !anywhere.includes(each))) {
    try {
      await create(network)
    } catch (error) {
      if (network.hasFixedAddresses || !/overlap/i.test(oneLine(error))) throw error
      const wanted = network.subnets.map(({ subnet }) => subnet).join(' or ')
      tell(`the network ${network.name} has other addresses, since ${wanted} is taken`)
      anywhere.push({ ...network, subnets: [] })
    }
  }
  await allOf(anywhere.map(create))
}
