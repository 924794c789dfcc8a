// What the engine is told of a service: its words for those of the compose file.

import type Dockerode from 'dockerode'
import {
  type Health,
  type Membership,
  type Mount,
  namesOfCopies,
  type Network,
  type Port,
  type Project,
  type Service,
  type Volume,
} from '../../../containers/compose/project.ts'
import { SDK_OUTPUT } from '../../../containers/workload/sdk-output.ts'
import type { Labels } from '../cleanup/run-labels.ts'
import type { PortHost } from '../engine/port-host.ts'
import { SDK_FILE } from './sdk-file.ts'

/** What all that is made for the services has in common. */
export interface Run {
  readonly runId: string
  /** The run that has the networks: many starts may have the same. */
  readonly networksOf: string
  readonly labels: Labels
  readonly project: Project
  readonly portHost: PortHost
}

/** One container of a service. */
export interface Copy {
  readonly service: Service
  /** `web`; of several `web-1`, `web-2`. */
  readonly name: string
  /** From 1. */
  readonly number: number
}

/** The ports of a container, each with the one of the host that leads there. */
export type HostPorts = readonly (Port & { readonly host: number })[]

export const copiesOf = (service: Service): readonly Copy[] =>
  namesOfCopies(service).map((name, at) => ({ service, name, number: at + 1 }))

export const networkName = ({ networksOf }: Run, name: string): string => `${networksOf}-${name}`
const volumeName = ({ runId }: Run, name: string): string => `${runId}-${name}`
const containerName = ({ runId }: Run, { service, number }: Copy): string => `${runId}-${service.name}-${number}`

/** As `docker compose` names them, for programs that look for their neighbours so. */
const composeLabels = ({ project }: Run, { service, number }: Copy): Labels => ({
  'com.docker.compose.project': project.name,
  'com.docker.compose.service': service.name,
  'com.docker.compose.container-number': String(number),
})

export const networkOptions = (run: Run, network: Network): Dockerode.NetworkCreateOptions => ({
  Name: networkName(run, network.name),
  Labels: { ...run.labels },
  Driver: 'bridge',
  Internal: network.internal,
  EnableIPv6: network.ipv6,
  Options: { ...network.options },
  ...(network.subnets.length > 0 && {
    IPAM: {
      Driver: 'default',
      Config: network.subnets.map(({ subnet, gateway, range, reserved }) => ({
        Subnet: subnet,
        ...(gateway && { Gateway: gateway }),
        ...(range && { IPRange: range }),
        AuxiliaryAddresses: { ...reserved },
      })),
    },
  }),
})

export const volumeOptions = (run: Run, { name, driver, options }: Volume): Dockerode.VolumeCreateOptions => ({
  Name: volumeName(run, name),
  Labels: { ...run.labels },
  ...(driver && { Driver: driver }),
  DriverOpts: { ...options },
})

/** @param image the one that was pulled or built for it */
export function containerOptions(
  run: Run,
  copy: Copy,
  image: string,
  ports: HostPorts,
  sharedWith?: string,
): Dockerode.ContainerCreateOptions {
  const { service } = copy
  const { network, health } = service
  const [first] = network.kind === 'networks' ? network.networks : []
  const exposed =
    sharedWith === undefined
      ? [...ports.map(nameOf), ...service.expose.map((port) => (port.includes('/') ? port : `${port}/tcp`))]
      : []
  return {
    name: containerName(run, copy),
    ...(service.platform && { platform: service.platform }),
    Image: image,
    Labels: { ...service.labels, ...composeLabels(run, copy), ...run.labels },
    Env: Object.entries({ ...sdkOutput(service), ...service.environment }).map(([name, value]) => `${name}=${value}`),
    ...(service.command && { Cmd: [...service.command] }),
    ...(service.entrypoint && { Entrypoint: [...service.entrypoint] }),
    ...(service.hostname && { Hostname: service.hostname }),
    ...(service.domainname && { Domainname: service.domainname }),
    ...(service.user && { User: service.user }),
    ...(service.workingDir && { WorkingDir: service.workingDir }),
    ...(service.stopSignal && { StopSignal: service.stopSignal }),
    ...(service.stopGraceMs !== undefined && { StopTimeout: Math.ceil(service.stopGraceMs / 1_000) }),
    ...(health && { Healthcheck: healthOptions(health) }),
    Tty: service.tty,
    OpenStdin: service.stdinOpen,
    ExposedPorts: Object.fromEntries(exposed.map((port) => [port, {}])),
    HostConfig: {
      ...hostOptions(run, service),
      NetworkMode:
        sharedWith === undefined ? (first ? networkName(run, first.network) : network.kind) : `container:${sharedWith}`,
      PortBindings: bindingsOf(run, ports),
    },
    ...(first && {
      NetworkingConfig: { EndpointsConfig: { [networkName(run, first.network)]: endpoint(run, first, copy) } },
    }),
  }
}

/** What services assert is heard too. Where nothing can be written, an SDK would complain in each log. */
const sdkOutput = ({ readOnly }: Service): Readonly<Record<string, string>> =>
  readOnly ? {} : { [SDK_OUTPUT]: SDK_FILE }

/** As the engine names one. */
const nameOf = ({ container, protocol }: Port): string => `${container}/${protocol}`

function bindingsOf({ portHost }: Run, ports: HostPorts): Readonly<Record<string, readonly object[]>> {
  const names = [...new Set(ports.map(nameOf))]
  const on = (name: string): readonly object[] =>
    ports
      .filter((port) => nameOf(port) === name)
      .map(({ host }) => ({ HostIp: portHost.bindTo, HostPort: String(host) }))
  return Object.fromEntries(names.map((name) => [name, on(name)]))
}

/** Of a container in a network. It is found there by the name of its own too, and by those that it would have under Compose. */
export function endpoint(
  { project }: Run,
  { aliases, domain, ipv4, ipv6 }: Membership,
  copy: Copy,
): Dockerode.EndpointSettings {
  const { name, hostname } = copy.service
  const numbered = `${name}-${copy.number}`
  const names = [...aliases, copy.name, numbered, `${project.name}-${numbered}`, ...(hostname ? [hostname] : [])]
  const addresses = { ...(ipv4 && { IPv4Address: ipv4 }), ...(ipv6 && { IPv6Address: ipv6 }) }
  return {
    Aliases: [...new Set([...names, ...names.map((each) => `${each}.${domain}`)])],
    ...(Object.keys(addresses).length > 0 && { IPAMConfig: addresses }),
  }
}

/** An option that only clients know. */
const ALL_PATHS = 'systempaths:unconfined'

function hostOptions(run: Run, service: Service): Dockerode.HostConfig {
  const { restart, namespaces, mounts, files } = service
  return {
    Binds: [
      ...mounts.flatMap(bindOf),
      ...files.flatMap((file) => ('source' in file ? `${file.source}:${file.target}:ro` : [])),
    ],
    Mounts: mounts.flatMap((mount) => [...volumeMount(run, mount), ...bindMount(mount)]),
    Tmpfs: Object.fromEntries(mounts.flatMap(tmpfsOf)),
    RestartPolicy: { Name: restart.policy, ...(restart.most !== undefined && { MaximumRetryCount: restart.most }) },
    Privileged: service.privileged,
    Init: service.init,
    ReadonlyRootfs: service.readOnly,
    CapAdd: [...service.capAdd],
    CapDrop: [...service.capDrop],
    GroupAdd: [...service.groupAdd],
    SecurityOpt: service.securityOpt.filter((option) => option !== ALL_PATHS),
    ...(service.securityOpt.includes(ALL_PATHS) && { MaskedPaths: [], ReadonlyPaths: [] }),
    Devices: service.devices.map(deviceOf),
    Dns: [...service.dns],
    DnsSearch: [...service.dnsSearch],
    DnsOptions: [...service.dnsOpt],
    ExtraHosts: [...service.extraHosts],
    Sysctls: { ...service.sysctls },
    Ulimits: service.ulimits.map(({ name, soft, hard }) => ({ Name: name, Soft: soft, Hard: hard })),
    ...(namespaces.pid && { PidMode: namespaces.pid }),
    ...(namespaces.ipc && { IpcMode: namespaces.ipc }),
    ...(namespaces.user && { UsernsMode: namespaces.user }),
    ...(service.runtime && { Runtime: service.runtime }),
    ...(service.memoryBytes !== undefined && { Memory: service.memoryBytes }),
    ...(service.shmBytes !== undefined && { ShmSize: service.shmBytes }),
    ...(service.cpus !== undefined && { NanoCpus: Math.round(service.cpus * 1e9) }),
    ...(service.pids !== undefined && { PidsLimit: service.pids }),
  }
}

/** Given so, a path of the host that is not there yet becomes a folder. */
const bindOf = (mount: Mount): readonly string[] =>
  mount.kind === 'bind' && !mount.mustBeThere
    ? [[mount.source, mount.target, [mount.readOnly ? 'ro' : 'rw', ...mount.options].join(',')].join(':')]
    : []

/** Given so, it is refused. */
function bindMount(mount: Mount): Dockerode.MountConfig {
  if (mount.kind !== 'bind' || !mount.mustBeThere) return []
  const [propagation] = mount.options as readonly Dockerode.MountPropagation[]
  const options = propagation && { BindOptions: { Propagation: propagation } }
  return [{ Type: 'bind', Source: mount.source, Target: mount.target, ReadOnly: mount.readOnly, ...options }]
}

/** A volume without a name goes with its container. */
const volumeMount = (run: Run, mount: Mount): Dockerode.MountConfig =>
  mount.kind === 'volume'
    ? [
        {
          ...{ Type: 'volume', Target: mount.target, ReadOnly: mount.readOnly },
          Source: mount.source === undefined ? '' : volumeName(run, mount.source),
          VolumeOptions: {
            NoCopy: mount.noCopy,
            Labels: { ...run.labels },
            DriverConfig: { Name: '', Options: {} },
          },
        },
      ]
    : []

function tmpfsOf(mount: Mount): readonly (readonly [string, string])[] {
  if (mount.kind !== 'tmpfs') return []
  const { target, readOnly, bytes, mode, options = [] } = mount
  const size = bytes === undefined ? [] : [`size=${bytes}`]
  return [[target, [readOnly ? 'ro' : 'rw', `mode=${(mode ?? 0o1777).toString(8)}`, ...size, ...options].join(',')]]
}

const healthOptions = ({ test, intervalMs, timeoutMs, startPeriodMs, retries }: Health): Dockerode.HealthConfig => ({
  ...(test && { Test: [...test] }),
  ...(intervalMs !== undefined && { Interval: nanoseconds(intervalMs) }),
  ...(timeoutMs !== undefined && { Timeout: nanoseconds(timeoutMs) }),
  ...(startPeriodMs !== undefined && { StartPeriod: nanoseconds(startPeriodMs) }),
  ...(retries !== undefined && { Retries: retries }),
})

const nanoseconds = (ms: number): number => Math.round(ms * 1e6)

function deviceOf(text: string): object {
  const [host, container = host, permissions = 'rwm'] = text.split(':')
  return { PathOnHost: host, PathInContainer: container, CgroupPermissions: permissions }
}
