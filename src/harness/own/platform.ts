// Mistakes in a platform of one's own that show before it runs. With most of them the reference would be on trial in its place.

import type { Platform } from '../../machine/platform.ts'
import { misplacedServer, mistakeInPrograms } from '../../machine/programs.ts'
import { reference } from '../../machine/reference.ts'
import { closestName } from '../../runtime/meant.ts'
import { fieldOf, wrong } from '../../runtime/shapes.ts'
import { ENGINE_RULES } from '../../updates/engine/config.ts'
import { SERVER_RULES } from '../../updates/server/rules.ts'
import { isAsync } from './failures.ts'

export const NO_PLATFORM = 'is no platform, expected an object with name, proveBoot and lockDaemon'

/** What types would tell, where nobody checks them. Undefined: nothing. */
export function mistakeIn(platform: Platform): string | undefined {
  if (!isPlatform(platform)) return `this ${NO_PLATFORM}`
  return (
    mistakeAmong(platform, { ...reference, programs: undefined }) ??
    mistakeAmong(platform.fleet, reference.fleet) ??
    misplacedPiece(platform) ??
    lackingIn(platform.fleet) ??
    mistakeInPrograms(platform.programs) ??
    misplacedServer(platform)
  )
}

const lettersOf = (name: string): string => (name.toLowerCase().match(/[a-z\d]/g) ?? []).toSorted().join('')

function mistakeAmong(pieces: object | undefined, known: object): string | undefined {
  for (const meant of Object.keys(known)) {
    // beside the reference's piece it would never run, and the reference be on trial
    const isOwn = Reflect.get(pieces ?? {}, meant) !== Reflect.get(known, meant)
    const slip = Object.keys(pieces ?? {}).find(
      (name) =>
        !(name in known) && (lettersOf(name) === lettersOf(meant) || (!isOwn && closestName(name, [meant]) === meant)),
    )
    if (slip !== undefined) return `there is no piece ${slip}, expected ${meant}`
    if (isAsync(Reflect.get(pieces ?? {}, meant))) {
      return `${meant} is async, expected a generator without it: a program waits by yield*`
    }
  }
  return undefined
}

/** A platform need not have a fleet, where no machine runs units; but a daemon takes all parts of one. */
function lackingIn(fleet: object | undefined): string | undefined {
  if (!fleet) return undefined
  const names = Object.keys(reference.fleet)
  const lacking = names.filter((name) => fieldOf(fleet, name) === undefined)
  if (lacking.length > 0) return `fleet lacks ${lacking.join(', ')}, expected fleet: { ...reference.fleet, … }`
  const other = names.find((name) => typeof fieldOf(fleet, name) !== 'function')
  return other && `fleet.${other} ${wrong(fieldOf(fleet, other), 'a function').why}`
}

/** The name of a part of fleet, also where it is called after its room: `fleetAgent`. */
function partOfFleet(name: string): string | undefined {
  const short = name.replace(/^fleet(.)/, (_, first: string) => first.toLowerCase())
  return short in reference.fleet ? short : closestName(short, Object.keys(reference.fleet))
}

const RULES = { updateEngine: ENGINE_RULES, openUpdates: SERVER_RULES }

/** A function where nobody looks for it, while the reference's runs in its place. */
function misplacedPiece(platform: Platform): string | undefined {
  const { fleet } = platform
  const isLeft = (name: string): boolean => fieldOf(platform, name) === fieldOf(reference, name)
  const isLeftInFleet = (name: string | undefined): boolean =>
    name !== undefined && fieldOf(fleet, name) === fieldOf(reference.fleet, name)
  for (const name of strangersIn(platform, reference)) {
    const part = partOfFleet(name)
    if (isLeftInFleet(part)) return `${name} belongs in fleet${part === name ? '' : `, as ${part}`}`
    const [piece] = Object.entries(RULES).find(([each, rules]) => Object.hasOwn(rules, name) && isLeft(each)) ?? []
    if (piece !== undefined) return `${name} belongs in the rules of ${piece}`
  }
  for (const name of strangersIn(fleet, reference.fleet)) {
    if (name in reference && isLeft(name)) return `${name} belongs beside fleet, and not in it`
    const part = partOfFleet(name)
    if (isLeftInFleet(part)) return `there is no piece ${name}, expected ${part}`
  }
  return undefined
}

const strangersIn = (pieces: object | undefined, known: object): readonly string[] =>
  Object.keys(pieces ?? {}).filter((name) => !(name in known) && typeof fieldOf(pieces, name) === 'function')

export const isPlatform = (value: unknown): value is Platform =>
  typeof value === 'object' &&
  value !== null &&
  'name' in value &&
  typeof value.name === 'string' &&
  'proveBoot' in value &&
  typeof value.proveBoot === 'function' &&
  'lockDaemon' in value &&
  typeof value.lockDaemon === 'function'
