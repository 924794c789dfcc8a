// What is mounted into a container has no effect in the simulation. But the engine refuses mounts that make no sense together.
//
// Source: docker-run(1), `--volume`, `--mount` and `--tmpfs`.

import { FlagsInvalid, type ParsedFlags } from '../../docker-flags.ts'
import { isUnknown } from '../programs/unknown.ts'

/** @throws FlagsInvalid */
export function checkMounts(values: ParsedFlags['values']): void {
  // the same words twice are one mount
  const known = (flag: string): readonly string[] => [...new Set(values.get(flag))].filter((each) => !isUnknown(each))
  const targets = [
    ...known('volume').flatMap((volume) => volume.split(':')[1] ?? []),
    ...new Set(known('tmpfs').map((tmpfs) => tmpfs.replace(/:.*/, ''))),
    ...known('mount').map(targetOf),
  ].map((target) => target.replace(/\/+$/, ''))
  const twice = targets.find((target, index) => targets.indexOf(target) < index)
  if (twice !== undefined) throw new FlagsInvalid(`Duplicate mount point: ${twice}`)
}

/** The volumes that have a name. */
export const volumesIn = (values: ParsedFlags['values']): readonly string[] => [
  ...(values.get('volume') ?? []).flatMap((volume) => /^\w[\w.-]*(?=:)/.exec(volume) ?? []),
  ...(values.get('mount') ?? [])
    .map(fieldsOf)
    .flatMap(({ type, source }) => (type === 'volume' && source ? source : [])),
]

function fieldsOf(mount: string): Readonly<Record<'type' | 'source' | 'target', string>> {
  const field = (names: string): string => new RegExp(`(?:^|,)"?(?:${names})=([^,"]*)`, 'i').exec(mount)?.[1] ?? ''
  return {
    type: field('type').toLowerCase() || 'volume',
    source: field('source|src'),
    target: field('target|dst|destination'),
  }
}

/** @throws FlagsInvalid */
function targetOf(mount: string): string {
  const { type, source, target } = fieldsOf(mount)
  if (type === 'bind' && !source) throw new FlagsInvalid(`--mount ${mount} has no source=`)
  if (type === 'volume' && source.includes('/')) {
    throw new FlagsInvalid(`"${source}" is no name of a volume: a directory of the machine takes type=bind`)
  }
  if (!/^\/./.test(target)) throw new FlagsInvalid(`--mount ${mount} has no target= with an absolute path`)
  return target
}
