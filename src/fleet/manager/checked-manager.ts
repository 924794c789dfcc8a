// The manager as agents are handed it. A unit in place of its name would be one that is not found, with no word of why.

import { checked, FUNCTION, is, tagOf, TEXT } from '../../runtime/shapes.ts'
import type { UnitManager } from './manager.ts'

const NAMES = is('a Set of names', (value) => tagOf(value) === 'Set')

export function checkedManager(manager: UnitManager): UnitManager {
  const { isStarting, isStopping, isLeaving, holdBack } = manager
  const named = <Name extends 'load' | 'unload' | 'start' | 'stop' | 'allow'>(name: Name) =>
    Object.defineProperty(manager[name].bind(manager), 'name', { value: name }) as UnitManager[Name]
  return {
    units: manager.units.bind(manager),
    subscribe: manager.subscribe.bind(manager),
    reload: manager.reload.bind(manager),
    load: checked(named('load'), { name: TEXT, text: TEXT }),
    unload: checked(named('unload'), { name: TEXT }),
    start: checked(named('start'), { name: TEXT }),
    stop: checked(named('stop'), { name: TEXT }),
    allow: checked(named('allow'), { units: NAMES, until: FUNCTION }),
    ...(isStarting && { isStarting: isStarting.bind(manager) }),
    ...(isStopping && { isStopping: isStopping.bind(manager) }),
    ...(isLeaving && { isLeaving: isLeaving.bind(manager) }),
    ...(holdBack && { holdBack: holdBack.bind(manager) }),
  }
}
