// The commands of `docker` that get, name and remove images.

import { flagSet } from '../../docker-flags.ts'
import { isPrinted, isUnknown } from '../programs/unknown.ts'
import { checkedFlags } from './flags.ts'
import { imageNotThere, tagged } from './images.ts'
import { atLeastOne, type Command, exactlyOne, exactlyTwo, finish, finishEach, flagsOf, imageNamed } from './replies.ts'

/** Those of the classic builder and of BuildKit. */
const BUILD_FLAGS = flagSet(
  `add-host allow annotation attest build-arg build-context builder cache-from cache-to call cgroup-parent cpu-period cpu-quota
   cpu-shares cpuset-cpus cpuset-mems file iidfile isolation label memory memory-swap metadata-file network no-cache-filter output
   platform progress provenance sbom secret security-opt shm-size ssh tag target ulimit`,
  'check compress debug disable-content-trust force-rm load no-cache pull push quiet rm squash',
  { c: 'cpu-shares', f: 'file', m: 'memory', o: 'output', q: 'quiet', t: 'tag' },
)
const COMMIT_FLAGS = flagSet('author change message', 'no-pause pause', {
  a: 'author',
  c: 'change',
  m: 'message',
  p: 'pause',
})

export const IMAGE_COMMANDS: Readonly<Record<string, Command>> = {
  pull: (client, args) => {
    const image = imageNamed(exactlyOne('pull', flagsOf('pull', args).rest))
    client.engine.images.pull(image, client.order.unit, (problem) => finish(client, problem))
  },
  rmi: (client, args) => {
    const { on, rest } = flagsOf('rmi', args)
    const { containers, images } = client.engine
    const isForced = on.has('force')
    finishEach(client, rest, (image) => {
      const user = containers.find(({ made }) => tagged(made.image) === tagged(image))
      if (user && !isForced) {
        const why = `container ${user.id} is using its referenced image`
        return `conflict: unable to remove repository reference "${image}" (must force) - ${why}`
      }
      return images.remove(image) || isForced || isPrinted(image) ? undefined : imageNotThere(image)
    })
  },
  history: (client, args) => {
    const [image] = atLeastOne(flagsOf('history', args).rest)
    finish(client, client.engine.images.has(image) ? undefined : imageNotThere(image))
  },
  tag: (client, args) => {
    const [from, to] = exactlyTwo('tag', args, checkedFlags(args, flagSet('')).rest) ?? args
    if (from === undefined || to === undefined) return client.end(0)
    const name = imageNamed(to)
    if (!client.engine.images.has(from)) return finish(client, imageNotThere(from))
    client.engine.images.add(name)
    client.end(0)
  },
  build: (client, args) => {
    const { rest, values } = checkedFlags(args, BUILD_FLAGS)
    if (!args.some(isUnknown)) exactlyOne('build', rest)
    for (const tag of values.get('tag') ?? []) client.engine.images.add(imageNamed(tag))
    client.end(0)
  },
  commit: (client, args) => {
    const [name, image] = atLeastOne(checkedFlags(args, COMMIT_FLAGS).rest)
    if (!client.find(name) && !isUnknown(name)) return finish(client, `No such container: ${name}`)
    if (image !== undefined) client.engine.images.add(imageNamed(image))
    client.end(0)
  },
}
