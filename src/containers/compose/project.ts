// What a compose file says, in one form for each thing, ready to be started.

export interface Project {
  /** Of small letters, digits, - and _. */
  readonly name: string
  /** Those that are to run: not the ones of other profiles. */
  readonly services: readonly Service[]
  /** Those that were asked for. */
  readonly profiles: readonly string[]
  readonly networks: readonly Network[]
  readonly volumes: readonly Volume[]
  /** What is done in another way than `docker compose` does it, or not at all: a line each, with its place and what it means. */
  readonly notes: readonly string[]
}

export interface Service {
  readonly name: string
  /** Where it stands in the file, to be said when it does not start. */
  readonly at: string
  readonly copies: number
  /** One of the two is there, or both: then the image that is built has this name. */
  readonly image?: string | undefined
  readonly build?: Build | undefined
  readonly pull: 'missing' | 'always' | 'never' | 'build'
  readonly platform?: string | undefined
  /** Absent: the image's own. */
  readonly command?: readonly string[] | undefined
  readonly entrypoint?: readonly string[] | undefined
  readonly environment: Readonly<Record<string, string>>
  readonly labels: Readonly<Record<string, string>>
  /** Absent: the image's own. */
  readonly health?: Health | undefined
  readonly dependsOn: readonly Dependency[]
  readonly ports: readonly Port[]
  readonly expose: readonly string[]
  readonly mounts: readonly Mount[]
  readonly files: readonly InnerFile[]
  readonly network: Attachment
  readonly restart: Restart
  readonly stopSignal?: string | undefined
  readonly stopGraceMs?: number | undefined
  readonly hostname?: string | undefined
  readonly domainname?: string | undefined
  readonly user?: string | undefined
  readonly workingDir?: string | undefined
  readonly privileged: boolean
  readonly init: boolean
  readonly readOnly: boolean
  readonly tty: boolean
  readonly stdinOpen: boolean
  readonly capAdd: readonly string[]
  readonly capDrop: readonly string[]
  readonly groupAdd: readonly string[]
  readonly securityOpt: readonly string[]
  readonly devices: readonly string[]
  readonly dns: readonly string[]
  readonly dnsSearch: readonly string[]
  readonly dnsOpt: readonly string[]
  /** `name:address` each. */
  readonly extraHosts: readonly string[]
  /** As the engine takes them, such as `host`. */
  readonly namespaces: { readonly [name in 'pid' | 'ipc' | 'user']: string | undefined }
  readonly runtime?: string | undefined
  readonly sysctls: Readonly<Record<string, string>>
  readonly ulimits: readonly Ulimit[]
  readonly memoryBytes?: number | undefined
  readonly shmBytes?: number | undefined
  readonly cpus?: number | undefined
  readonly pids?: number | undefined
}

export interface Build {
  /** A folder of this host. */
  readonly context: string
  /** Seen from the context. */
  readonly dockerfile: string
  /** The Dockerfile itself, where it stands in the compose file. */
  readonly inline?: string | undefined
  readonly args: Readonly<Record<string, string>>
  readonly target?: string | undefined
  readonly network?: string | undefined
  readonly labels: Readonly<Record<string, string>>
  readonly extraHosts: readonly string[]
  readonly noCache: boolean
}

/** Times are in milliseconds; absent ones are the engine's. */
export interface Health {
  /** As the engine takes it: `CMD` or `CMD-SHELL` and what follows; `NONE`: not even the image's. Absent: the image's own. */
  readonly test?: readonly string[] | undefined
  readonly intervalMs?: number | undefined
  readonly timeoutMs?: number | undefined
  readonly startPeriodMs?: number | undefined
  readonly retries?: number | undefined
}

export interface Dependency {
  readonly service: string
  readonly until: 'started' | 'healthy' | 'completed'
  /** False: without it the service starts too. */
  readonly isNeeded: boolean
}

export interface Port {
  readonly container: number
  readonly protocol: string
  /** The one that is wanted on the host; absent: any. */
  readonly host?: number | undefined
}

export type Mount = { readonly target: string; readonly readOnly: boolean } & (
  | {
      readonly kind: 'bind'
      readonly source: string
      readonly options: readonly string[]
      /** Absent: where there is nothing, the engine makes a folder. */
      readonly mustBeThere?: true
    }
  /** Without a source it has no name, and is new for each container. */
  | { readonly kind: 'volume'; readonly source?: string | undefined; readonly noCopy: boolean }
  | {
      readonly kind: 'tmpfs'
      readonly bytes?: number | undefined
      readonly mode?: number | undefined
      /** All others, as the engine takes them: `exec`, `uid=1000`. */
      readonly options?: readonly string[]
    }
)

/** A config or a secret: a file of this host, or one that is written into the container. */
export type InnerFile = { readonly target: string } & (
  | { readonly source: string }
  | { readonly content: string; readonly mode: number; readonly uid: number; readonly gid: number }
)

export type Attachment =
  | { readonly kind: 'networks'; readonly networks: readonly Membership[] }
  /** That of another service. */
  | { readonly kind: 'service'; readonly service: string }
  | { readonly kind: 'none' | 'host' }

export interface Membership {
  readonly network: string
  /** What Compose calls the network. Each name in it is also found with a dot and this after it. */
  readonly domain: string
  readonly aliases: readonly string[]
  readonly ipv4?: string | undefined
  readonly ipv6?: string | undefined
}

export interface Restart {
  readonly policy: 'no' | 'always' | 'on-failure' | 'unless-stopped'
  readonly most?: number | undefined
}

export interface Ulimit {
  readonly name: string
  readonly soft: number
  readonly hard: number
}

export interface Network {
  readonly name: string
  readonly driver?: string | undefined
  readonly options: Readonly<Record<string, string>>
  readonly internal: boolean
  readonly ipv6: boolean
  readonly subnets: readonly Subnet[]
  /** A service wants an address of its subnets, so no others will do. */
  readonly hasFixedAddresses: boolean
}

export interface Subnet {
  readonly subnet: string
  readonly gateway?: string | undefined
  /** The part of it from which the engine chooses. */
  readonly range?: string | undefined
  /** Addresses that it gives to nobody, by name. */
  readonly reserved: Readonly<Record<string, string>>
}

export interface Volume {
  readonly name: string
  readonly driver?: string | undefined
  readonly options: Readonly<Record<string, string>>
}

/** What the containers of a service are called in a trial. */
export const namesOfCopies = ({ name, copies }: Service): readonly string[] =>
  copies === 1 ? [name] : Array.from({ length: copies }, (_, copy) => `${name}-${copy + 1}`)
