// The pieces that take rules, as the package hands them out: beside a misspelt rule the reference's own would be followed.

import { fleetEngine as plainFleetEngine } from '../../fleet/engine/engine.ts'
import { ENGINE_RULES as FLEET_ENGINE_RULES } from '../../fleet/engine/rules.ts'
import { closestName } from '../../runtime/meant.ts'
import { fieldOf, is, refuse, type Shape, wrong } from '../../runtime/shapes.ts'
import { ENGINE_RULES, updateEngine as plainEngine } from '../../updates/engine/engine.ts'
import { SERVER_RULES } from '../../updates/server/rules.ts'
import { openUpdateService as plainService } from '../../updates/server/service.ts'
import { isAsync } from './failures.ts'
import { checkedPlanner, checkedRules } from './rule-results.ts'

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** Of an argument before the rules: where it is left out, they stand in its place. */
const before = (rules: object, expected: string): Shape =>
  is(expected, (value) => isObject(value) && !Object.keys(rules).every((name) => name in value))

const ENGINE_CONFIG = before(ENGINE_RULES, 'engineConfig(context): updateEngine(config, handle, rules)')
const HANDLE = before(ENGINE_RULES, 'the handle that the piece is given: updateEngine(config, handle, rules)')
const SERVER_CONFIG = before(SERVER_RULES, 'what the piece openUpdates is given: openUpdateService(config, rules)')
const PARTS = is('what the piece engine is given: fleetEngine(parts, rules)', (value) =>
  ['config', 'cache', 'session'].every((name) => isObject(fieldOf(value, name))),
)

export const updateEngine: typeof plainEngine = (config, handle, rules) => {
  refuse('updateEngine: config', ENGINE_CONFIG(config), updateEngine)
  refuse('updateEngine: handle', HANDLE(handle), updateEngine)
  refuseWrongRules('updateEngine', updateEngine, rules, ENGINE_RULES)
  return plainEngine(config, handle, rules && checkedRules(rules, ENGINE_RULES))
}

export const openUpdateService: typeof plainService = (config, rules) => {
  refuse('openUpdateService: config', SERVER_CONFIG(config), openUpdateService)
  refuseWrongRules('openUpdateService', openUpdateService, rules, SERVER_RULES)
  return plainService(config, rules && checkedRules(rules, SERVER_RULES))
}

export const fleetEngine: typeof plainFleetEngine = (parts, rules) => {
  refuse('fleetEngine: parts', PARTS(parts), fleetEngine)
  refuseWrongRules('fleetEngine', fleetEngine, rules, FLEET_ENGINE_RULES)
  const own = rules && checkedRules(rules, FLEET_ENGINE_RULES)
  return plainFleetEngine(parts, own && { ...own, planner: () => checkedPlanner(own.planner()) })
}

/**
 * @param name the caller's, which has another one in the bundle
 * @param caller left out of the stack, which so begins with the line that called it
 */
function refuseWrongRules(
  name: string,
  caller: (...given: never[]) => unknown,
  rules: object | undefined,
  known: object,
): void {
  const mistake = rules === undefined || rules === known ? undefined : mistakeAmong(rules, known)
  if (mistake === undefined) return
  const error = new TypeError(`${name}: ${mistake}`)
  Error.captureStackTrace(error, caller)
  throw error
}

function mistakeAmong(rules: object, known: object): string | undefined {
  const names = Object.keys(known)
  if (!isObject(rules) && typeof rules !== 'function') return `rules ${wrong(rules, `{ ${names.join(', ')} }`).why}`
  for (const name of Object.keys(rules).filter((each) => !names.includes(each))) {
    const meant = closestName(name, names)
    // only slips: rules may keep what they like beside them
    if (meant !== undefined) return `there is no rule ${name}, expected ${meant}`
  }
  for (const name of names) {
    const [rule, type] = [fieldOf(rules, name), typeof fieldOf(known, name)]
    if (typeof rule !== type) return `the rule ${name} ${wrong(rule, `a ${type}`).why}`
    if (isAsync(rule)) return `the rule ${name} is async, expected a function without it`
  }
  return undefined
}
