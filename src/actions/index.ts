// The registry of actions: a new one is a file, and its place in this list.

import { type FieldsOf, registryOf } from '../steps/step-kind.ts'
import type { Action } from './action.ts'
import { addChannelAction } from './add-channel.ts'
import { addMachineAction } from './add-machine.ts'
import { askRebootAction } from './ask-reboot.ts'
import { blacklistAction } from './blacklist.ts'
import { checkForUpdateAction } from './check-for-update.ts'
import { compactAction } from './compact.ts'
import { configureAction } from './configure.ts'
import { garbleStateAction } from './garble-state.ts'
import { leaveGarbageAction } from './leave-garbage.ts'
import { listAction } from './list.ts'
import { markFloorAction } from './mark-floor.ts'
import { operatorRebootAction } from './operator-reboot.ts'
import { promoteAction } from './promote.ts'
import { publishAction } from './publish.ts'
import { removeMachineAction } from './remove-machine.ts'
import { revokeLeasesAction } from './revoke-leases.ts'
import { setMaxAction } from './set-max.ts'
import { setMetadataAction } from './set-metadata.ts'
import { setPolicyAction } from './set-policy.ts'
import {
  destroyUnitAction,
  loadUnitAction,
  startUnitAction,
  stopUnitAction,
  submitUnitAction,
  unloadUnitAction,
} from './units.ts'
import { unlockAction } from './unlock.ts'
import { waitAction } from './wait.ts'
import { withdrawAction } from './withdraw.ts'

export const actions = registryOf([
  askRebootAction,
  operatorRebootAction,
  setMaxAction,
  unlockAction,
  addMachineAction,
  removeMachineAction,
  publishAction,
  promoteAction,
  withdrawAction,
  setPolicyAction,
  markFloorAction,
  checkForUpdateAction,
  configureAction,
  submitUnitAction,
  loadUnitAction,
  startUnitAction,
  stopUnitAction,
  unloadUnitAction,
  destroyUnitAction,
  setMetadataAction,
  garbleStateAction,
  leaveGarbageAction,
  addChannelAction,
  blacklistAction,
  compactAction,
  listAction,
  revokeLeasesAction,
  waitAction,
])

export type ActionStep = FieldsOf<(typeof actions)[keyof typeof actions]>

/** The kind of a step. The cast is right because each kind is listed under its own name. */
export const actionOf = <S extends ActionStep>(step: S): Action<S> => actions[step.do] as unknown as Action<S>
