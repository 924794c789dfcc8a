// Parts of a script without any effect in the simulation. An endless loop of that kind, such as one that announces a service again
// and again, is run as `sleep infinity`.

import { type Node, withoutAssignments } from './syntax.ts'

type Functions = ReadonlyMap<string, Node>

/** Commands that may end a loop, or have an effect outside of it; a variable may stand for any. */
const HAS_EFFECT =
  /^(?:(?:.*\/)?(?:app|docker|false|sh|bash|dash|env|timeout|sudo|xargs)|break|command|continue|eval|exec|exit|kill|return|wait|"?\$.*)$/

const RUNS_DOCKER = /(?:\$\(|`).*\bdocker (?:create|kill|restart|rm|run|start|stop) /s

export const isIdleLoop = (node: Node, functions: Functions): boolean => node.kind === 'loop' && isIdle(node, functions)

const isAlways = (node: Node): boolean =>
  node.kind === 'command' && /^(?:(?:.*\/)?true|:|\[ 1 \])$/.test(node.words.join(' '))

export function isIdle(node: Node, functions: Functions): boolean {
  const all = (...nodes: readonly (Node | undefined)[]): boolean =>
    nodes.every((each) => !each || isIdle(each, functions))
  switch (node.kind) {
    case 'command': {
      const [name = ''] = withoutAssignments(node.words)
      return !HAS_EFFECT.test(name) && !functions.has(name) && !node.words.some((word) => RUNS_DOCKER.test(word))
    }
    case 'list':
      return all(node.first, ...node.rest.map((link) => link.node))
    case 'pipe':
      return all(...node.nodes)
    case 'not':
    case 'subshell':
    case 'background':
      return all(node.node)
    case 'loop':
      return isAlways(node.condition) && !node.until && all(node.body)
    case 'for':
    case 'function':
      return all(node.body)
    case 'if':
      return all(node.condition, node.then, node.otherwise)
    case 'case':
      return all(...node.branches.map(({ body }) => body))
  }
}
