// Where the update server keeps its state. All of it lives in the store, so that another server can go on with it.

import { remembered } from '../../runtime/remembered.ts'
import { type Architecture, USUAL } from '../architecture.ts'

export interface Keys {
  /** One document: what is offered, and to whom. */
  readonly catalogue: string
  /** Changes with every instance of the track, in the same transaction: whoever holds its revision knows them all. */
  readonly rollout: (track: string) => string
  /** What the keys of a track's instances begin with. */
  readonly instances: (track: string) => string
  readonly instance: (track: string, machine: string) => string
  /** What the keys of a track's log begin with. */
  readonly activities: (track: string) => string
  /** Padded, so that keys are in the order of what happened. */
  readonly activity: (track: string, count: number) => string
}

export const PREFIX = 'seatrial.updates/'

/** Which application all the rest is of. */
export const APPLICATION_KEY = `${PREFIX}application`

/** Of all tracks. */
export const ROLLOUTS_PREFIX = `${PREFIX}rollouts/`

/** Of all tracks. */
export const INSTANCES_PREFIX = `${PREFIX}instances/`

/** The logs of all tracks. */
export const ACTIVITY_PREFIX = `${PREFIX}activity/`

function keysBelow(prefix: string): Keys {
  const instances = remembered((track) => `${prefix}instances/${encodeURIComponent(track)}/`)
  const activities = remembered((track) => `${prefix}activity/${encodeURIComponent(track)}/`)
  return {
    catalogue: `${prefix}catalogue`,
    rollout: remembered((track) => `${prefix}rollouts/${encodeURIComponent(track)}`),
    instances,
    instance: (track, machine) => instances(track) + encodeURIComponent(machine),
    activities,
    activity: (track, count) => activities(track) + String(count).padStart(12, '0'),
  }
}

const KEYS: Readonly<Record<Architecture, Keys>> = {
  amd64: keysBelow(PREFIX), // from before there were others
  arm64: keysBelow(`${PREFIX}arm64/`),
  x86: keysBelow(`${PREFIX}x86/`),
}

export const keysOf = (architecture: Architecture = USUAL): Keys => KEYS[architecture]

/** Those of a trial, whose machines are of one architecture. */
export const {
  catalogue: CATALOGUE_KEY,
  rollout: rolloutKey,
  instances: instancesPrefix,
  instance: instanceKey,
  activities: activityPrefix,
  activity: activityKey,
} = keysOf()

/** Whether the text can be part of a key: not empty, not endless, and well-formed Unicode. */
export const isName = (text: string): boolean => text !== '' && text.length <= 200 && !/\p{Surrogate}/u.test(text)
