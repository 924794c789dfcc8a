// What the author of a script means, as far as its text tells. That decides where nothing is known of a program or of a word.

import { programName } from '../../../fleet/manager/read/commands.ts'
import { commandOf } from '../engine/client.ts'
import { isIdle } from '../programs/idle.ts'
import { type Functions, type Node, partsOf, withoutAssignments } from './syntax.ts'

const MORE_THAN_CLEARING: ReadonlySet<Node['kind']> = new Set(['background', 'for', 'function', 'loop'])
const BRIEF = /^(?:|\[\[?|echo|exit|export|false|local|return|test|trap|true|unset)$/
const BRIEF_OF_DOCKER = /^(?:container-inspect|\w+-prune|inspect|kill|network|ps|rm|rmi|stop|system|volume)$/

/** A longer sleep is what keeps a unit up. */
const MOST_PAUSE_SECONDS = 60

/** Whether it is no more than what people do when their app has ended: `docker rm web; etcdctl rm /web; exit $code`. */
export function onlyClearsUp(node: Node, functions: Functions): boolean {
  if (MORE_THAN_CLEARING.has(node.kind)) return false
  if (node.kind !== 'command') return partsOf(node).every((part) => onlyClearsUp(part, functions))
  const argv = withoutAssignments(node.words)
  const [program = '', ...args] = argv
  const body = functions.get(program)
  if (body) return onlyClearsUp(body, without(functions, program))
  const name = programName(program)
  if (name === 'docker') return BRIEF_OF_DOCKER.test(commandOf(argv)[0])
  return name === 'sleep' ? Number(args[0]) <= MOST_PAUSE_SECONDS : BRIEF.test(name) || isIdle(name, args)
}

/** `echo locked; exit 1`, or a function that ends so. */
export const givesUp = (node: Node | undefined, functions: Functions): boolean =>
  /^(?:exit|return|(?:\S*\/)?false)(?: |$)/.test(lastCommandOf(node, functions))

/** Of the branches of a `case`, that by which the script gets on. @param isToEnd see Commands */
export function hopedFor(
  branches: readonly (Node | undefined)[],
  functions: Functions,
  isToEnd: boolean,
): Node | undefined {
  const isDone = isToEnd ? /^(?:break|(?:exit|return) 0)$/ : /^break$/
  return (
    branches.find((body) => isDone.test(lastCommandOf(body, functions))) ??
    branches.find((body) => !givesUp(body, functions))
  )
}

/** As it was written; empty where that depends on how others end. */
function lastCommandOf(node: Node | undefined, functions: Functions): string {
  if (node?.kind === 'list') return lastCommandOf(node.rest.at(-1)?.node ?? node.first, functions)
  if (node?.kind === 'subshell') return lastCommandOf(node.node, functions)
  if (node?.kind !== 'command') return ''
  const [name = ''] = node.words
  return functions.has(name) ? lastCommandOf(functions.get(name), without(functions, name)) : node.words.join(' ')
}

/** A function may call itself. */
const without = (functions: Functions, name: string): Functions =>
  new Map([...functions].filter(([each]) => each !== name))
