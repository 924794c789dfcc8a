// One service of a compose file.

import { buildOf } from './build.ts'
import { commandOf } from './command.ts'
import type { Context } from './context.ts'
import type { Field } from './field.ts'
import { healthOf } from './health.ts'
import { innerFilesOf } from './inner-files.ts'
import { noteLeftOut } from './left-out.ts'
import { linksOf } from './links.ts'
import { mountsOf } from './mounts.ts'
import { attachmentOf, hostsOf } from './networks.ts'
import { portsOf } from './ports.ts'
import type { Dependency, Restart, Service, Ulimit } from './project.ts'
import { securityOf } from './security.ts'
import { environmentOf, labelsOf, valuesOf } from './variables.ts'

/** @param root the whole file */
export function serviceOf(name: string, field: Field, root: Field, context: Context): Service {
  noteLeftOut(field, context)
  const text = (key: string): string | undefined => field.get(key)?.text()
  const flag = (key: string): boolean => field.get(key)?.flag() ?? false
  const texts = (key: string): readonly string[] => field.get(key)?.texts() ?? []
  const build = buildOf(field.get('build'), context)
  const image = text('image') || undefined
  // what is left of a name where a variable in it is empty
  if (image ? /^[/:]|\/[/:]|[/:@]$/.test(image) : !build)
    field.get('image')?.fail('the name of an image, such as redis:7')
  if (!image && !build) field.fail('one with an image, or with a build')
  const limits = field.get('deploy')?.get('resources')?.get('limits')
  return {
    name,
    at: `${field.source.file}, line ${field.place.line}`,
    copies: copiesOf(field),
    image,
    build,
    pull: pullOf(field.get('pull_policy')),
    platform: text('platform'),
    command: commandOf(field.get('command')),
    entrypoint: commandOf(field.get('entrypoint')),
    environment: environmentOf(field, context),
    labels: labelsOf(field.get('labels')),
    health: healthOf(field.get('healthcheck')),
    dependsOn: dependenciesOf(field),
    ports: portsOf(field.get('ports')),
    expose: texts('expose'),
    mounts: mountsOf(field, root, context),
    files: innerFilesOf(field, root, context),
    network: attachmentOf(field, name, root, context),
    restart: restartOf(field),
    stopSignal: text('stop_signal'),
    stopGraceMs: field.get('stop_grace_period')?.duration(),
    hostname: text('hostname'),
    domainname: text('domainname'),
    user: text('user'),
    workingDir: text('working_dir'),
    privileged: flag('privileged'),
    init: flag('init'),
    readOnly: flag('read_only'),
    tty: flag('tty'),
    stdinOpen: flag('stdin_open'),
    capAdd: texts('cap_add'),
    capDrop: texts('cap_drop'),
    groupAdd: texts('group_add'),
    securityOpt: securityOf(field.get('security_opt'), context),
    devices: texts('devices'),
    dns: texts('dns'),
    dnsSearch: texts('dns_search'),
    dnsOpt: texts('dns_opt'),
    extraHosts: hostsOf(field.get('extra_hosts')),
    namespaces: {
      pid: namespaceOf(field.get('pid'), context),
      ipc: namespaceOf(field.get('ipc'), context),
      user: text('userns_mode'),
    },
    runtime: text('runtime'),
    sysctls: valuesOf(field.get('sysctls'), context),
    ulimits: ulimitsOf(field.get('ulimits')),
    memoryBytes: (field.get('mem_limit') ?? limits?.get('memory'))?.bytes(),
    shmBytes: field.get('shm_size')?.bytes(),
    cpus: (field.get('cpus') ?? limits?.get('cpus'))?.amount(),
    pids: (field.get('pids_limit') ?? limits?.get('pids'))?.amount(),
  }
}

function namespaceOf(field: Field | undefined, { note }: Context): string | undefined {
  if (!field?.text().startsWith('service:')) return field?.text()
  note(field.place, `${field.name} is left out: the service has one of its own`)
  return undefined
}

function copiesOf(field: Field): number {
  const deploy = field.get('deploy')
  return (field.get('scale') ?? deploy?.get('replicas'))?.count() ?? 1
}

function pullOf(field: Field | undefined): Service['pull'] {
  const policy = field?.text() ?? 'missing'
  if (policy === 'always' || policy === 'never' || policy === 'build') return policy
  // those that ask how old the image is: a trial takes the one that is there
  return /^(?:missing|if_not_present|refresh|daily|weekly|every_.*)$/.test(policy)
    ? 'missing'
    : (field?.fail('always, missing, never or build') ?? 'missing')
}

function dependenciesOf(field: Field): readonly Dependency[] {
  const links = linksOf(field).map(({ service }) => service)
  const started = (service: string): Dependency => ({ service, until: 'started', isNeeded: true })
  const all = field.get('depends_on')
  const named = new Map(links.map((service) => [service, started(service)]))
  if (all?.kind !== 'mapping') for (const service of all?.texts() ?? []) named.set(service, started(service))
  else {
    for (const [service, inner] of all.entries()) {
      const isNeeded = inner.get('required')?.flag() ?? true
      named.set(service, { service, until: untilOf(inner.get('condition')), isNeeded })
    }
  }
  const [kind, other] = field.get('network_mode')?.text().split(':') ?? []
  if (kind === 'service' && other && !named.has(other)) named.set(other, started(other))
  return [...named.values()]
}

function untilOf(condition: Field | undefined): Dependency['until'] {
  switch (condition?.text()) {
    case undefined:
    case 'service_started':
      return 'started'
    case 'service_healthy':
      return 'healthy'
    case 'service_completed_successfully':
      return 'completed'
    default:
      return condition?.fail('service_started, service_healthy or service_completed_successfully') ?? 'started'
  }
}

function restartOf(field: Field): Restart {
  const deploy = field.get('deploy')?.get('restart_policy')
  const most = deploy?.get('max_attempts')?.count()
  const condition = deploy && (deploy.get('condition')?.text() ?? 'any')
  const written = field.get('restart')
  const [policy, count] = written?.text().split(':') ?? [{ none: 'no', any: 'always' }[condition ?? ''] ?? condition]
  switch (policy) {
    case undefined:
    case '':
    case 'no':
    case 'false': // YAML of old read "no" so
      return { policy: 'no' }
    case 'always':
    case 'unless-stopped':
      return { policy }
    case 'on-failure':
      return { policy, most: count === undefined ? most : Number(count) }
    default:
      return (written ?? field).fail('no, always, on-failure or unless-stopped')
  }
}

const ulimitsOf = (field: Field | undefined): readonly Ulimit[] =>
  (field?.entries() ?? []).map(([name, inner]) => {
    const [soft, hard] = inner.kind === 'mapping' ? [inner.get('soft'), inner.get('hard')] : [inner, inner]
    return { name, soft: (soft ?? hard)?.amount() ?? -1, hard: (hard ?? soft)?.amount() ?? -1 }
  })
