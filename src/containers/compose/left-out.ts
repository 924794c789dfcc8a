// What a service may say and a trial does without: quietly where the trial is the same, and in a line where it is not.

import type { Context } from './context.ts'
import type { Field } from './field.ts'

/** Read by service.ts and its neighbours. */
const READ = new Set(
  [
    'build cap_add cap_drop command configs container_name cpus depends_on deploy devices dns dns_opt dns_search domainname',
    'entrypoint env_file environment expose extends extra_hosts group_add healthcheck hostname image init ipc labels links',
    'mem_limit network_mode networks pid pids_limit platform ports privileged profiles pull_policy read_only restart runtime',
    'scale secrets security_opt shm_size stdin_open stop_grace_period stop_signal sysctls tmpfs tty ulimits user userns_mode',
    'volumes working_dir',
  ].flatMap((line) => line.split(' ')),
)

/** About how fast it is, who sees its log, or how people work on it. */
const HARMLESS = new Set(
  [
    'annotations attach blkio_config cgroup_parent cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime',
    'cpu_shares cpuset develop label_file logging mem_reservation mem_swappiness memswap_limit oom_kill_disable',
    'oom_score_adj storage_opt version',
  ].flatMap((line) => line.split(' ')),
)

const MEANS: Readonly<Record<string, string>> = {
  cgroup: 'the container has the cgroups that the engine gives to all',
  credential_spec: 'the service runs without that account of Windows',
  device_cgroup_rules: 'the service may use only what devices names',
  external_links: 'the service reaches only those of this file',
  gpus: 'the service runs without a GPU',
  isolation: 'the engine isolates it as it does all others',
  mac_address: 'the container has another one',
  models: 'the service runs without a model',
  post_start: 'nothing is run in the container once it has started',
  pre_stop: 'nothing is run in the container before it stops',
  provider: 'no container stands for what it provides',
  use_api_socket: 'the service cannot reach the engine',
  uts: 'the container has a host name of its own',
  volumes_from: 'the service has only the volumes that it names itself',
}

/** All fields of what stands in a service, where a misspelt one would make it another service. */
const INNER: Readonly<Record<string, string>> = {
  healthcheck: 'test interval timeout retries start_period start_interval disable',
  deploy: 'mode replicas labels rollback_config update_config resources restart_policy placement endpoint_mode',
  'deploy.resources': 'limits reservations',
  'deploy.resources.limits': 'cpus memory pids',
  'deploy.restart_policy': 'condition delay max_attempts window',
  'depends_on.*': 'condition required restart',
  'ports.*': 'name mode host_ip target published protocol app_protocol',
  'volumes.*': 'type source target read_only consistency bind volume tmpfs image',
  'volumes.*.bind': 'propagation create_host_path recursive selinux',
  'volumes.*.volume': 'labels nocopy subpath',
  'volumes.*.tmpfs': 'size mode',
  'networks.*':
    'aliases interface_name ipv4_address ipv6_address link_local_ips mac_address driver_opts priority gw_priority',
  'secrets.*': 'source target uid gid mode',
  'configs.*': 'source target uid gid mode',
  'env_file.*': 'path required format',
  'ulimits.*': 'soft hard',
}

const TOP = 'version name include services networks volumes secrets configs models'

/** The same of what stands beside the services. */
const BESIDE: Readonly<Record<string, string>> = {
  'networks.*': 'name driver driver_opts ipam external internal enable_ipv4 enable_ipv6 attachable labels',
  'networks.*.ipam': 'driver config options',
  'networks.*.ipam.config.*': 'subnet ip_range gateway aux_addresses',
  'volumes.*': 'name driver driver_opts external labels',
  'secrets.*': 'name file environment content external labels driver driver_opts template_driver',
  'configs.*': 'name file environment content external labels template_driver',
}

export function noteUnknownAtTop(root: Field, context: Context): void {
  noteUnknown(root, TOP, context)
  noteUnknownBelow(root, BESIDE, context)
}

function noteUnknownBelow(field: Field, known: Readonly<Record<string, string>>, context: Context): void {
  for (const [path, fields] of Object.entries(known)) {
    for (const mapping of mappingsAt(field, path.split('.'))) noteUnknown(mapping, fields, context)
  }
}

/** @param fields all that it may have, with blanks between them */
export function noteUnknown(mapping: Field, fields: string, { note }: Context): void {
  const names = fields.split(' ')
  for (const [key, field] of mapping.entries()) {
    if (names.includes(key) || key.startsWith('x-')) continue
    note(field.place, `${field.name} is left out: no field there is called so${hintAt(key, names)}`)
  }
}

/** The mappings at a path of names, where `*` is each item or value. */
function mappingsAt(field: Field | undefined, [name, ...rest]: readonly string[]): readonly Field[] {
  if (field === undefined) return []
  const isMapping = field.kind === 'mapping'
  if (name === undefined) return isMapping ? [field] : []
  if (name !== '*') return isMapping ? mappingsAt(field.get(name), rest) : []
  return (isMapping ? field.entries().map(([, inner]) => inner) : field.items()).flatMap((it) => mappingsAt(it, rest))
}

export function noteLeftOut(service: Field, context: Context): void {
  const { note } = context
  for (const [key, field] of service.entries()) {
    if (READ.has(key) || HARMLESS.has(key) || key.startsWith('x-') || field.kind === 'nothing') continue
    const means = MEANS[key] ?? `no field of a service is called so${hintAt(key, [...READ])}`
    note(field.place, `${field.name} is left out: ${means}`)
  }
  noteUnknownBelow(service, INNER, context)
  const devices = service.get('deploy')?.get('resources')?.get('reservations')?.get('devices')
  if (devices) note(devices.place, `${devices.name} is left out: the service runs without them`)
}

export function hintAt(typed: string, names: readonly string[]): string {
  const like =
    names.find((name) => isLike(typed.toLowerCase(), name.toLowerCase())) ?? names.find((name) => name === `${typed}es`)
  return like === undefined ? '' : `, is it ${like}?`
}

/** The same letters, but for one more, one less, another one, or two that changed places. */
function isLike(typed: string, name: string): boolean {
  let same = 0
  while (same < typed.length && typed[same] === name[same]) same += 1
  const [a, b] = [typed.slice(same), name.slice(same)]
  const swapped = a.slice(0, 2) === [...b.slice(0, 2)].toReversed().join('') && a.slice(2) === b.slice(2)
  return a.slice(1) === b || a === b.slice(1) || a.slice(1) === b.slice(1) || swapped
}
