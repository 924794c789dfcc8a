// What zincati starts with, and is likely not meant. It changes nothing for a machine of a trial, and so is no part of a history.
//
// Source: zincati 0.0.30, src/fleet_lock/mod.rs and src/identity/mod.rs.

import type { Remark } from './remark.ts'
import { filledIn, settingOf, type ZincatiConf, type ZincatiSetting } from './zincati.ts'

export const ONE_SLOT = 'machines with the same id share one slot of the FleetLock server, and may all reboot at once'

export function zincatiDoubts(conf: ZincatiConf): readonly Remark[] {
  const server = isAsking(conf) ? settingOf(conf, 'updates.fleet_lock.base_url') : undefined
  const id = fixedId(conf)
  const says = `sets identity.node_uuid, so the file is for one machine alone: ${ONE_SLOT}`
  return [
    ...conf.strays,
    ...(server ? serverDoubts(server) : []),
    ...(id ? [{ file: id.file, line: id.line, says, nature: 'note' } as const] : []),
  ]
}

const isAsking = (conf: ZincatiConf): boolean =>
  settingOf(conf, 'updates.strategy')?.text === 'fleet_lock' && settingOf(conf, 'updates.enabled')?.text !== 'false'

/** The id under which a machine asks a FleetLock server, where the files give it one. */
export function fixedId(conf: ZincatiConf): ZincatiSetting | undefined {
  const id = settingOf(conf, 'identity.node_uuid')
  return isAsking(conf) && id?.text ? id : undefined
}

/** zincati follows v1/pre-reboot from the URL as a browser follows a link. */
function serverDoubts({ file, line, text }: ZincatiSetting): readonly Remark[] {
  if (!URL.canParse(filledIn(text))) return [] // it does not start
  const [variable] = /\$\{[^}]*\}/.exec(filledIn(text)) ?? []
  if (variable !== undefined) {
    const remedy = 'write its value: zincati knows ${basearch}, ${group}, ${platform} and ${stream}'
    return [{ file, line, says: `has ${variable} in base_url, which zincati does not fill in`, remedy }]
  }
  const [, server = '', path = ''] = /^([^/]*\/\/[^/?#]*)([^?#]*)/.exec(text) ?? []
  const [, base] = /^(.*\/)v1\/(?:pre-reboot|steady-state)?$/.exec(path) ?? []
  if (base !== undefined) {
    const says = 'has v1/ in base_url, which zincati adds itself: it asks at v1/v1/pre-reboot'
    return [{ file, line, says, remedy: `write base_url = "${server}${base}"` }]
  }
  const last = path.slice(path.lastIndexOf('/') + 1)
  if (last === '' || last === 'v1') return [] // what is dropped is put back
  const says = `has no slash at the end of base_url, so zincati drops "${last}" from it`
  return [{ file, line, says, remedy: `write base_url = "${server}${path}/"` }]
}
