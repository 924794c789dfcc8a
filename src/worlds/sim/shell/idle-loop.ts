// Parts of a script without any effect in the simulation. An endless loop of that kind, such as one that announces a service again
// and again, is run as `sleep infinity`.

import { type Functions, type Node, partsOf, withoutAssignments } from './syntax.ts'

/** Commands that may end a loop, or have an effect outside of it; a variable may stand for any. */
const HAS_EFFECT =
  /^(?:(?:.*\/)?(?:app|docker|false|sh|bash|dash|env|timeout|sudo|xargs)|break|command|continue|eval|exec|exit|kill|return|wait|"?\$.*)$/

const RUNS_DOCKER = /(?:\$\(|`).*\bdocker (?:create|kill|restart|rm|run|start|stop) /s

export const isIdleLoop = (node: Node, functions: Functions): boolean => node.kind === 'loop' && isIdle(node, functions)

const isAlways = (node: Node): boolean =>
  node.kind === 'command' && /^(?:(?:.*\/)?true|:|\[ 1 \])$/.test(node.words.join(' '))

export function isIdle(node: Node, functions: Functions): boolean {
  if (node.kind === 'loop') return isAlways(node.condition) && !node.until && isIdle(node.body, functions)
  if (node.kind !== 'command') return partsOf(node).every((part) => isIdle(part, functions))
  const [name = ''] = withoutAssignments(node.words)
  return !HAS_EFFECT.test(name) && !functions.has(name) && !node.words.some((word) => RUNS_DOCKER.test(word))
}
