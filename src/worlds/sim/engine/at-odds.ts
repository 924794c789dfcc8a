// Flags of `docker run` that each make sense, and that the client or the engine refuses together.
//
// Source: docker-run(1), and what `docker` 20.10 says.

import { FlagsInvalid, type ParsedFlags } from '../../docker-flags.ts'
import { isUnknown } from '../programs/unknown.ts'
import { bytesOf } from './flag-values.ts'

/** A container in the network of another one has that one's name, addresses and ports. */
const OF_OWN_NETWORK = ['publish', 'publish-all', 'expose', 'hostname', 'dns', 'add-host', 'mac-address', 'link']

const STANDS_ALONE = /^(?:host$|none$|container:)/

const KEEPS_NO_FILES = /^(?:journald|syslog|fluentd|gelf)$/

export const conflict = (one: string, other: string): FlagsInvalid =>
  new FlagsInvalid(`conflicting options: cannot specify both --${one} and --${other}`)

/** @param isWhole no variable may stand for more flags @throws FlagsInvalid */
export function checkTogether({ on, values }: ParsedFlags, network: string, isWhole: boolean): void {
  const has = (flag: string): boolean => on.has(flag) || values.get(flag)?.some((value) => value !== '') === true
  const last = (flag: string): string => values.get(flag)?.at(-1) ?? ''

  const networks = new Set([...(values.get('net') ?? []), ...(values.get('network') ?? [])])
  const [one, other] = networks
  if (other !== undefined && networks.values().some((each) => STANDS_ALONE.test(each))) {
    throw conflict(`network ${one}`, `network ${other}`)
  }

  const refused = network.startsWith('container:') ? OF_OWN_NETWORK : network === 'host' ? ['link'] : []
  const ofOwn = refused.find(has)
  if (ofOwn !== undefined) throw conflict(ofOwn, `network ${network}`)

  const ofHealth = [...values.keys()].find((flag) => flag.startsWith('health-'))
  if (ofHealth !== undefined && on.has('no-healthcheck')) throw conflict(ofHealth, 'no-healthcheck')

  const ofFiles = values.get('log-opt')?.find((option) => /^max-(?:size|file)=/.test(option))
  if (ofFiles !== undefined && KEEPS_NO_FILES.test(last('log-driver'))) {
    throw conflict(`log-opt ${ofFiles}`, `log-driver ${last('log-driver')}`)
  }

  if (isUnknown(last('memory'))) return
  const [memory, withSwap] = [bytesOf(last('memory')), bytesOf(last('memory-swap'))]
  if (memory === 0 && withSwap > 0 && isWhole) throw new FlagsInvalid('--memory-swap needs --memory')
  if (withSwap > 0 && withSwap < memory) {
    throw new FlagsInvalid('--memory-swap is less than --memory: it is memory and swap together')
  }
  if (memory > 0 && bytesOf(last('memory-reservation')) > memory) {
    throw new FlagsInvalid('--memory-reservation is more than --memory')
  }
}
