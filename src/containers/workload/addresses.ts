// Where commands on this host find the services: in their environment, since a trial chooses free ports.

import { namesOfCopies, type Service } from '../compose/project.ts'

export interface ServicePort {
  readonly service: string
  /** That of the container. */
  readonly port: number
  readonly protocol?: string
}

/** A port of a service that can be reached from this host. */
export interface Reachable extends ServicePort {
  readonly host: string
  readonly hostPort: number
}

export const portsOf = (services: readonly Service[]): readonly ServicePort[] =>
  services.flatMap((each) =>
    namesOfCopies(each).flatMap((service) =>
      each.ports.map(({ container, protocol }) => ({ service, port: container, protocol })),
    ),
  )

const plainOf = ({ service, port }: ServicePort): string =>
  `SEATRIAL_${service.toUpperCase().replaceAll(/[^A-Z0-9]/g, '_')}_${port}`

/** The services that would have the same variable for it, as `a-b` and `a_b` would. */
const sharersOf = (port: ServicePort, all: readonly ServicePort[]): readonly string[] => [
  ...new Set(all.filter((other) => plainOf(other) === plainOf(port)).map(({ service }) => service)),
]

/** @param all those of the file, so that the name is the same whichever services run */
export function variableOf(port: ServicePort, all: readonly ServicePort[]): string {
  const at = sharersOf(port, all).indexOf(port.service)
  return at > 0 ? `${plainOf(port)}__${at + 1}` : plainOf(port)
}

/** A line for each port whose variable is not the one that somebody would expect. */
export function unusualVariables(all: readonly ServicePort[]): readonly string[] {
  const lines = all
    .filter((each) => variableOf(each, all) !== plainOf(each))
    .map(
      (each) =>
        `port ${each.port} of ${each.service} is in ${variableOf(each, all)}, since ${sharersOf(each, all)[0]} has ${plainOf(each)}`,
    )
  return [...new Set(lines)]
}

/** `SEATRIAL_WEB_80=127.0.0.1:49153`, for each port. Where TCP and UDP have the same number it is that of TCP. */
export function addressesOf(
  ports: readonly Reachable[],
  all: readonly ServicePort[] = ports,
): Readonly<Record<string, string>> {
  const tcpLast = ports.toSorted((one, other) => Number(one.protocol !== 'udp') - Number(other.protocol !== 'udp'))
  return Object.fromEntries(
    tcpLast.map(({ host, hostPort, ...port }) => [
      variableOf(port, all),
      `${host.includes(':') ? `[${host}]` : host}:${hostPort}`,
    ]),
  )
}
