// Endless loops without any effect in the simulation, such as one that announces a service again and again. They are run as
// `sleep infinity`.

import type { Node } from './syntax.ts'

/** Commands that may end a loop, or have an effect outside of it. */
const HAS_EFFECT =
  /^(?:(?:.*\/)?(?:app|docker|false|sh|bash|dash|env|timeout|sudo)|break|continue|eval|exec|exit|return|wait)$/

export const isIdleLoop = (node: Node): boolean =>
  node.kind === 'loop' && !node.until && isAlways(node.condition) && isIdle(node.body)

const isAlways = (node: Node): boolean =>
  node.kind === 'command' && /^(?:(?:.*\/)?true|:|\[ 1 \])$/.test(node.words.join(' '))

function isIdle(node: Node): boolean {
  switch (node.kind) {
    case 'command':
      return !HAS_EFFECT.test(node.words.find((word) => !/^[A-Za-z_]\w*=/.test(word)) ?? '')
    case 'list':
      return isIdle(node.first) && node.rest.every((link) => isIdle(link.node))
    case 'pipe':
      return node.nodes.every(isIdle)
    case 'not':
    case 'subshell':
    case 'background':
      return isIdle(node.node)
    case 'loop':
      return isAlways(node.condition) && !node.until && isIdle(node.body)
    case 'for':
      return isIdle(node.body)
    case 'if':
      return isIdle(node.condition) && isIdle(node.then) && (node.otherwise === undefined || isIdle(node.otherwise))
  }
}
