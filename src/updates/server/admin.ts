// What operators do to an update server's state: change the catalogue, and look at machines and at what happened. Any
// server may be asked; a change is written only over the catalogue that it was made from.

import type { Json } from '../../runtime/wire.ts'
import { type Program, random, sleep } from '../../runtime/operation.ts'
import { prefixEnd, range, txn } from '../../store/contract.ts'
import { uuidIn } from '../names.ts'
import { type Catalogue, type CatalogueChange, groupMeant } from '../rollout/catalogue.ts'
import { encodeCatalogue } from '../rollout/catalogue-codec.ts'
import type { Done } from './admin-in-full.ts'
import { decodeInstance } from './instance-codec.ts'
import { type Keys, keysOf } from './keys.ts'
import { catalogueOf, corruption } from './state.ts'

/** `body`: the result, or one sentence. 503: not done, or not known to be done; asking again does no harm. */
export interface AdminAnswer {
  readonly status: 200 | 400 | 404 | 409 | 503
  readonly body: Json
  /**
   * What HTTP says in place of `body`, where that leaves out something that matters. The words of `body` stay as they are: they are in
   * the histories of simulated runs, which replay to the byte.
   */
  readonly inFull?: string
}

/**
 * Changes the catalogue by comparing and setting. `done` is what is said when it changed, `inFull` makes the whole answer of
 * that; 503 when it is corrupt.
 */
export function* changeCatalogue(
  change: (catalogue: Catalogue) => CatalogueChange,
  done: string,
  keys: Keys = keysOf(),
  inFull?: (done: Done) => string,
): Program<AdminAnswer> {
  let why = 'The catalogue changed meanwhile.'
  /** What the first write was made from whose outcome is unknown. */
  let mayBeMade: Catalogue | undefined
  for (let tried = 0; tried < TRIES; tried++) {
    if (tried > 0) yield* sleep(yield* random(PAUSE_MS * tried))
    const read = yield* readCatalogue(keys)
    if (read.kind === 'unavailable') {
      why = read.why // the member that was asked may be rebooting, for the release that is being promoted
      continue
    }
    const result = change(read.catalogue)
    // what stands in its way may be its own write
    if (result.kind === 'refused' && mayBeMade) return unavailable(`It is not known whether it was done: ${result.why}`)
    if (result.kind === 'refused') return { status: result.status, body: result.why }
    if (result.kind === 'already') {
      return ok({ before: mayBeMade ?? read.catalogue, after: read.catalogue, said: 'It was so already.' }, inFull)
    }
    const written = yield* txn({
      compares: [{ target: 'mod-revision', key: keys.catalogue, relation: '=', operand: read.revision }],
      then: [{ kind: 'put', key: keys.catalogue, value: encodeCatalogue(result.catalogue) }],
      otherwise: [],
    })
    if (written.kind === 'ok' && written.value.succeeded) {
      return ok({ before: read.catalogue, after: result.catalogue, said: done }, inFull)
    }
    if (written.kind !== 'ok') why = written.reason
    if (written.kind === 'unknown') mayBeMade ??= read.catalogue
  }
  return unavailable(why)
}

function ok(done: Done, inFull: ((done: Done) => string) | undefined): AdminAnswer {
  const whole = inFull?.(done) ?? done.said
  return { status: 200, body: done.said, ...(whole !== done.said && { inFull: whole }) }
}

const TRIES = 5
const PAUSE_MS = 20

/** The catalogue as it is offered now. */
export function* showCatalogue(keys: Keys): Program<AdminAnswer> {
  const read = yield* readCatalogue(keys)
  if (read.kind === 'unavailable') return unavailable(read.why)
  return { status: 200, body: JSON.parse(encodeCatalogue(read.catalogue)) as Json }
}

/** The machines of a track, in the order of their keys. */
export const listInstances = (keys: Keys, track: string): Program<AdminAnswer> =>
  list(keys, track, keys.instances, (key, document) => {
    decodeInstance(key, document)
    return JSON.parse(document) as Json
  })

/** What happened in a track, oldest first; the log forgets what is long ago. */
export const activity = (keys: Keys, track: string): Program<AdminAnswer> =>
  list(keys, track, keys.activities, (_, document) => parsedOrText(document))

/** Nothing is decided by the log, so a line that cannot be read is shown as it is. */
function parsedOrText(document: string): Json {
  try {
    return JSON.parse(document) as Json
  } catch {
    return document
  }
}

function* list(
  keys: Keys,
  track: string,
  prefixOf: (track: string) => string,
  read: (key: string, document: string) => Json,
): Program<AdminAnswer> {
  const prefix = prefixOf(track)
  const found = yield* range({ key: prefix, rangeEnd: prefixEnd(prefix) })
  if (found.kind !== 'ok') return unavailable(found.reason)
  if (found.value.kvs.length === 0) {
    const known = yield* readCatalogue(keys)
    // an id may be that of a group with machines under another name
    if (known.kind === 'unavailable' && uuidIn(track) !== undefined) return unavailable(known.why)
    const meant = known.kind === 'read' ? groupMeant(known.catalogue, track)?.track : track
    if (meant === undefined) return { status: 404, body: `There is no group ${track}.` }
    if (meant !== track) return yield* list(keys, meant, prefixOf, read)
  }
  try {
    return { status: 200, body: found.value.kvs.map(({ key, value }) => read(key, value)) }
  } catch (error) {
    return unavailable(corruption(error))
  }
}

type ReadCatalogue =
  | { readonly kind: 'read'; readonly catalogue: Catalogue; readonly revision: number }
  | { readonly kind: 'unavailable'; readonly why: string }

function* readCatalogue(keys: Keys): Program<ReadCatalogue> {
  const read = yield* range({ key: keys.catalogue })
  if (read.kind !== 'ok') return { kind: 'unavailable', why: read.reason }
  const [kv] = read.value.kvs
  try {
    return { kind: 'read', catalogue: catalogueOf(kv), revision: kv?.modRevision ?? 0 }
  } catch (error) {
    return { kind: 'unavailable', why: corruption(error) }
  }
}

const unavailable = (why: string): AdminAnswer => ({ status: 503, body: why })
