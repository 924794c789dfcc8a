// `docker volume`. An engine keeps which volumes there are, and nothing of what is in them.

import { flagSet } from '../../docker-flags.ts'
import { isPrinted, isUnknown } from '../programs/unknown.ts'
import { checkedFlags } from './flags.ts'
import { isName } from './named.ts'
import { pruneCommand } from './prune.ts'
import { type Command, finish, finishEach, group, nothing } from './replies.ts'

const CREATE_FLAGS = flagSet('driver label name opt', '', { d: 'driver', o: 'opt' })
const INSPECT_FLAGS = flagSet('format', '', { f: 'format' })
const RM_FLAGS = flagSet('', 'force', { f: 'force' })

const noSuch = (name: string): string | undefined => (isPrinted(name) ? undefined : `No such volume: ${name}`)

const create: Command = (client, args) => {
  const { rest, values } = checkedFlags(args, CREATE_FLAGS)
  const name = rest.at(-1) ?? values.get('name')?.at(-1)
  if (name === undefined) return client.end(0)
  // other drivers have rules of their own
  const isLocal = (values.get('driver')?.at(-1) ?? 'local') === 'local' && !args.some(isUnknown)
  if (isLocal && !isName(name)) return finish(client, `"${name}" includes invalid characters for a local volume name`)
  client.engine.volumes.add(name, values.get('label'))
  client.end(0)
}

const rm: Command = (client, args) => {
  const { on, rest } = checkedFlags(args, RM_FLAGS)
  const { volumes } = client.engine
  finishEach(client, rest, (name) => {
    if (volumes.isInUse(name)) return `remove ${name}: volume is in use`
    return volumes.remove(name) || on.has('force') ? undefined : noSuch(name)
  })
}

const inspect: Command = (client, args) =>
  finishEach(client, checkedFlags(args, INSPECT_FLAGS).rest, (name) =>
    client.engine.volumes.has(name) ? undefined : noSuch(name),
  )

export const volume = group({
  create,
  inspect,
  rm,
  remove: rm,
  prune: pruneCommand('volume'),
  ls: nothing,
  list: nothing,
  update: nothing,
})
