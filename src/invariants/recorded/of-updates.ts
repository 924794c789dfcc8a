// What an update engine and an update server have to record.

import type { EventOf } from '../../history/event.ts'
import { CATALOGUE_KEY } from '../../updates/server/keys.ts'
import { isCalm } from '../history/calm.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { TOLD } from '../updates/engine-at-rest.ts'
import { instancesOf } from '../updates/instances.ts'
import { cataloguesOf } from '../updates/releases.ts'
import { type Duty, everRecords, type Omission, wasNoticed } from './omission.ts'

const piece = 'update engine'

const OF_PROGRESS = ['updates-arrive', 'failures-honest', 'broken-off-resumed', 'offers-taken', 'checks-regularly']
const OF_SLOTS = ['passive-slot-only', 'good-boot-kept', 'installed-boots-next', 'order-kept']
const OF_REBOOTS = ['reboots-with-reason', 'reboots-happen', 'good-boot-kept', 'installed-boots-next']

export const OF_UPDATES: readonly Duty[] = [
  everRecords('update.checked', {
    piece,
    misleads: OF_PROGRESS,
    omitted: (view) => offered(view) ?? updated(view) ?? checked(view),
  }),
  everRecords('slot.writing', { piece, misleads: OF_SLOTS, omitted: (view) => updated(view) ?? written(view) }),
  everRecords('slot.written', { piece, misleads: OF_SLOTS, omitted: updated }),
  everRecords('update.installed', {
    piece,
    misleads: [...OF_PROGRESS, ...OF_REBOOTS, 'machines-known', 'grant-heard'],
    omitted: (view) => installed(view) ?? updated(view) ?? saidToWait(view),
  }),
  { piece, what: 'update.failed or update.refused', misleads: OF_PROGRESS, omitted: failedInSilence },
  {
    piece: 'update server',
    what: `releases under the key ${CATALOGUE_KEY}`,
    misleads: [
      'releases-kept',
      'releases-accepted',
      'verified-payload',
      'channel-version',
      'offers-counted',
      'rollout-rate',
      'denied-with-reason',
      'stopped-by-policy',
      'finished-means-all',
    ],
    omitted: keptElsewhere,
  },
]

/** Of a server in a container the history has what it was told. */
function keptElsewhere(view: View): Omission | undefined {
  if (view.byKind.has('updates.on-trial') || cataloguesOf(view).length > 1) return undefined
  const witness = eventsOf(view, 'update.checked').find(({ result }) => result === 'update')
  return witness && { witness, happened: `it offered ${witness.version} to ${witness.machine}` }
}

function offered(view: View): Omission | undefined {
  const witness =
    eventsOf(view, 'rollout.granted').find((granted) => wasNoticed(view, granted)) ??
    eventsOf(view, 'update.installed').find(({ at }) => isCalm(view, at, at))
  return witness && { witness, happened: `${witness.machine} had been offered ${witness.version}` }
}

/** An update has gone all the way, whatever disturbed it. */
function updated(view: View): Omission | undefined {
  const boots = eventsOf(view, 'boot.slot').filter(({ payload }) => payload !== null)
  if (boots.length === 0) return undefined
  const ready = [...eventsOf(view, 'reboot.asked').filter(({ by }) => by), ...waitsForReboot(view)]
  const witness = boots.find(({ machine, at }) => ready.some((each) => each.machine === machine && each.at < at))
  return witness && { witness, happened: `${witness.machine} booted its update to ${witness.version}` }
}

function written(view: View): Omission | undefined {
  const [witness] = eventsOf(view, 'slot.written')
  return witness && { witness, happened: `${witness.machine} had written ${witness.version}` }
}

/** By its status, where it shows one. An engine that is started anew in the middle of a check has another status, too. */
function checked(view: View): Omission | undefined {
  const checking = new Map<string, number>()
  for (const witness of eventsOf(view, 'update.status')) {
    const { source, status, machine, at } = witness
    const since = checking.get(source)
    checking.delete(source)
    if (status === 'UPDATE_STATUS_CHECKING_FOR_UPDATE') checking.set(source, at)
    else if (since !== undefined && isCalm(view, since, at) && wasNoticed(view, witness))
      return { witness, happened: `${machine} ended a check for updates` }
  }
  return undefined
}

/** A machine that reboots only when it is told to asks nobody: its status alone shows that an update waits. */
const waitsForReboot = (view: View): readonly EventOf<'update.status'>[] =>
  eventsOf(view, 'update.status').filter(({ status }) => status === 'UPDATE_STATUS_UPDATED_NEED_REBOOT')

function saidToWait(view: View): Omission | undefined {
  const [witness] = waitsForReboot(view)
  return witness && { witness, happened: `${witness.machine} said that an update waits for its reboot` }
}

/** It has told the lock daemon so, or the server. */
function installed(view: View): Omission | undefined {
  for (const { machine, version, source, seq } of eventsOf(view, 'slot.written')) {
    const asked = eventsOf(view, 'reboot.asked').find((each) => each.by && each.source === source && each.seq > seq)
    if (asked) return { witness: asked, happened: `${machine} had written ${version} and asked for its reboot` }
  }
  const told = instancesOf(view).find(
    ({ instance, event }) => instance?.status === 'Installed' && wasNoticed(view, event),
  )
  return told && { witness: told.event, happened: `${told.instance?.machine} reported an update as installed` }
}

/** Between the check that began an update and the next one the server learnt of a failure, and the history of nothing. */
function failedInSilence(view: View): Omission | undefined {
  const failures = instancesOf(view).filter(
    ({ instance, previous }) => instance?.status === 'Error' && previous?.status !== 'Error',
  )
  if (failures.length === 0) return undefined
  for (const [{ machine, version, at }, next] of withoutEnd(view)) {
    const told = failures.find(
      ({ instance, event }) =>
        instance?.machine === machine && instance.lastUpdateVersion === version && at < event.at && event.at <= next.at,
    )
    if (told && isCalm(view, at, next.at))
      return { witness: told.event, happened: `${machine} had given up its update to ${version}` }
  }
  return undefined
}

type Checked = EventOf<'update.checked'>

function* withoutEnd(view: View): Generator<readonly [Checked, Checked]> {
  const begun = new Map<string, Checked>()
  for (const event of eventsAmong(view, ...TOLD)) {
    const before = begun.get(event.source)
    begun.delete(event.source)
    if (event.kind !== 'update.checked') continue
    if (before) yield [before, event]
    if (event.result === 'update' && event.why === undefined) begun.set(event.source, event)
  }
}
