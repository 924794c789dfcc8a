// The time zone that a config gives its machine, by a link at /etc/localtime.

import { posix } from 'node:path'
import { zoneFile } from '../../machine/conf/zone-file.ts'
import { closestName } from '../../runtime/meant.ts'
import { UsageError } from '../exit.ts'
import type { Config } from './config.ts'
import { lineOf, type Parsed } from './fields.ts'

const ZONES = '/usr/share/zoneinfo'

/** @throws UsageError where the link leads nowhere, though it is meant for a zone */
export function zoneOf({ storage: { links } }: Config, parsed: Parsed): string | undefined {
  const index = links.findLastIndex(({ path }) => path === '/etc/localtime')
  const target = posix.resolve('/etc', links[index]?.target ?? '')
  const refuse = (why: string): never => {
    const line = lineOf(parsed, ['storage', 'links', index, 'target'])
    throw new UsageError(`line ${line}: /etc/localtime leads nowhere, since ${why}`)
  }
  const [, folder = '', below] = /^((?:\/etc)?(?:\/[^/]+){3})\/(.+)$/.exec(target) ?? []
  if (folder === `/etc${ZONES}` || closestName(folder, [ZONES]) !== undefined) {
    refuse(`there is no folder ${folder}: write ${ZONES}/${below}`)
  }
  const [, written] = /\/zoneinfo\/(?:posix\/|right\/)?(.+)$/.exec(target) ?? []
  if (written === undefined || zoneFile(written) === written) return written
  const better = zoneFile(written) ?? closestName(written, Intl.supportedValuesOf('timeZone'))
  return refuse(`no file is called ${written}: write ${better ?? 'a zone such as Europe/Berlin'}`)
}
