// An operator's request as it comes over the wire: a path and a JSON body, checked here by hand.

import type { Program } from '../../runtime/operation.ts'
import type { Json } from '../../runtime/wire.ts'
import { addChannel, addGroup, setPolicy } from '../rollout/catalogue-groups.ts'
import { newPolicy } from '../rollout/policy.ts'
import { blacklist, markFloor, promote, publish, withdraw } from '../rollout/release.ts'
import { activity, type AdminAnswer, changeCatalogue, listInstances, showCatalogue } from './admin.ts'
import { blacklistInFull, floorInFull, promotedInFull, publishedInFull } from './admin-in-full.ts'
import { checkReason, checkRelease } from './admin-offerable.ts'
import { Body, BodyInvalid } from './body.ts'
import { type Keys, keysOf } from './keys.ts'
import { releaseIn } from './release-body.ts'

/**
 * Does what an operator asks. `path` is one of publish, promote, withdraw, policy, floor, blacklist, channel, group,
 * instances, activity and catalogue, each for the architecture in `arch`, or for amd64. 400: the body has a wrong shape, in a
 * sentence that names the field; 404: no such path.
 */
export function* handleAdmin(path: string, body: Json): Program<AdminAnswer> {
  const operation = Object.hasOwn(OPERATIONS, path) ? OPERATIONS[path] : undefined
  if (operation === undefined) return { status: 404, body: `There is nothing to do at '${path.slice(0, 50)}'.` }
  try {
    const asked = new Body(body)
    const doing = operation(asked, keysOf(asked.architecture()))
    const unread = asked.unread() // all is read by now, and nothing is done yet
    return withUnread(yield* doing, unread)
  } catch (error) {
    if (error instanceof BodyInvalid) return { status: 400, body: error.message }
    throw error
  }
}

function withUnread(answer: AdminAnswer, unread: readonly string[]): AdminAnswer {
  if (unread.length === 0 || typeof answer.body !== 'string') return answer
  const note = `Fields without effect: ${unread.join(', ').slice(0, 200)}.`
  return { ...answer, body: `${answer.body} ${note}`, ...(answer.inFull && { inFull: `${answer.inFull} ${note}` }) }
}

const OPERATIONS: Readonly<Record<string, (body: Body, keys: Keys) => Program<AdminAnswer>>> = {
  publish(body, keys) {
    const [channel, release] = [body.text('channel'), releaseIn(body)]
    checkRelease(release)
    return changeCatalogue(
      (catalogue) => publish(catalogue, channel, release),
      `${release.version} is on ${channel}.`,
      keys,
      (done) => publishedInFull(done, release.version, channel),
    )
  },
  promote(body, keys) {
    const [version, channel] = [body.text('version'), body.text('channel')]
    return changeCatalogue(
      (catalogue) => promote(catalogue, version, channel),
      `${version} is on ${channel}.`,
      keys,
      (done) => promotedInFull(done, version, channel),
    )
  },
  withdraw(body, keys) {
    const version = body.text('version')
    return changeCatalogue((catalogue) => withdraw(catalogue, version), `${version} is withdrawn.`, keys)
  },
  policy(body, keys) {
    const [track, fields] = [body.text('track'), body.policy()]
    return changeCatalogue((catalogue) => setPolicy(catalogue, track, fields), `The policy of ${track} is set.`, keys)
  },
  floor(body, keys) {
    const [version, reason] = [body.text('version'), body.text('reason')]
    checkReason(reason)
    return changeCatalogue(
      (catalogue) => markFloor(catalogue, version, reason),
      `${version} is a floor.`,
      keys,
      (done) => floorInFull(done, version),
    )
  },
  blacklist(body, keys) {
    const [version, channels] = [body.text('version'), body.texts('channels')]
    return changeCatalogue(
      (catalogue) => blacklist(catalogue, version, channels),
      `${version} is blacklisted.`,
      keys,
      (done) => blacklistInFull(done, version),
    )
  },
  channel(body, keys) {
    const name = body.name('name')
    return changeCatalogue((catalogue) => addChannel(catalogue, name), `There is a channel ${name}.`, keys)
  },
  group(body, keys) {
    const [track, channel, fields] = [body.name('track'), body.text('channel'), body.policy()]
    const { periodMs, maxUpdatesPerPeriod, updateTimeoutMs } = fields
    if (periodMs === undefined || maxUpdatesPerPeriod === undefined || updateTimeoutMs === undefined) {
      throw new BodyInvalid("The field 'policy' must have periodMs, maxUpdatesPerPeriod and updateTimeoutMs.")
    }
    const policy = newPolicy({ ...fields, periodMs, maxUpdatesPerPeriod, updateTimeoutMs })
    return changeCatalogue(
      (catalogue) => addGroup(catalogue, { track, channel, policy }),
      `There is a group ${track}.`,
      keys,
    )
  },
  instances: (body, keys) => listInstances(keys, body.name('track')),
  activity: (body, keys) => activity(keys, body.name('track')),
  catalogue: (_, keys) => showCatalogue(keys),
}
