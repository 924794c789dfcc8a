// What an engine says of a container that cannot have a port.

import type { PortBinding } from '../programs/ports.ts'
import type { Container } from './container.ts'
import type { Publish } from './publish.ts'

/** @param all the engine's containers: its words differ where one of them has this very port, and not a program of the machine */
export function portTaken(
  { id, name }: Container,
  { address, port, protocol }: PortBinding,
  all: readonly Container[],
): string {
  const isIt = (each: Publish): boolean => each.port === port && each.protocol === protocol && each.address === address
  const why = all.some(({ made, state }) => state === 'running' && made.publishes.some(isIt))
    ? `Bind for ${address}:${port} failed: port is already allocated`
    : `Error starting userland proxy: listen tcp4 ${address}:${port}: bind: address already in use`
  return `driver failed programming external connectivity on endpoint ${name} (${id}): ${why}`
}
