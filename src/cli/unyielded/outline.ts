// What the text of a module says of its names and calls. Scopes are not followed: of a name that is declared twice nothing is known.

import type { AnyNode, Program as Tree } from 'acorn'
import { full } from 'acorn-walk'

/** `a.b` is `['a', 'b']`. `this.b` is one name, for all classes and objects of a module. */
export type Name = readonly string[]

/** A `function*`, or what another module exports. The name of a whole module is empty. */
export type Meaning = 'generator' | { readonly from: string; readonly name: Name }

export interface Outline {
  readonly imports: readonly string[]
  readonly meanings: ReadonlyMap<string, Meaning | undefined>
  /** The calls whose result goes nowhere, or only to an `await`. */
  readonly dropped: readonly { readonly callee: Name; readonly line: number }[]
}

/** @param tree with locations */
export function outlineOf(tree: Tree): Outline {
  const meanings = new Map<string, Meaning | undefined>()
  const dropped = new Set<AnyNode>()
  full(tree, (node) => {
    for (const [name, meaning] of declaredBy(node)) meanings.set(name, meanings.has(name) ? undefined : meaning)
    if (node.type === 'ExpressionStatement') for (const each of resultsOf(node.expression)) dropped.add(each)
    if (node.type === 'AwaitExpression') dropped.add(node.argument)
  })
  return {
    imports: tree.body.flatMap((node) => ('source' in node && node.source ? String(node.source.value) : [])),
    meanings,
    dropped: [...dropped].flatMap((node) => {
      const callee = node.type === 'CallExpression' && nameOf(node.callee)
      return callee && node.loc ? { callee, line: node.loc.start.line } : []
    }),
  }
}

type Declared = readonly [name: string, meaning: Meaning | undefined]

function declaredBy(node: AnyNode): readonly Declared[] {
  if (node.type === 'ImportDeclaration') {
    return node.specifiers.map((each) => {
      const imported = each.type === 'ImportSpecifier' ? nameOf(each.imported) : undefined
      const name = each.type === 'ImportNamespaceSpecifier' ? [] : (imported ?? ['default'])
      return [each.local.name, { from: String(node.source.value), name }]
    })
  }
  if (node.type === 'VariableDeclarator') return boundBy(node.id, node.init)
  if ('key' in node) return nameOf(node.key)?.map((name) => [`this.${name}`, meaningOf(node.value)]) ?? []
  if (node.type === 'AssignmentExpression') return boundBy(node.left)
  return 'params' in node ? [...boundBy(node.id, node), ...node.params.flatMap((each) => boundBy(each))] : []
}

const meaningOf = (value: AnyNode | null | undefined): Meaning | undefined =>
  value && 'generator' in value && value.generator ? 'generator' : undefined

function boundBy(pattern: AnyNode | null | undefined, value?: AnyNode | null): readonly Declared[] {
  if (pattern?.type === 'Identifier') return [[pattern.name, meaningOf(value)]]
  if (pattern?.type === 'ObjectPattern') return pattern.properties.flatMap((each) => boundBy(each))
  if (pattern?.type === 'ArrayPattern') return pattern.elements.flatMap((each) => boundBy(each))
  if (pattern?.type === 'Property') return boundBy(pattern.value)
  if (pattern?.type === 'RestElement') return boundBy(pattern.argument)
  return pattern?.type === 'AssignmentPattern' ? boundBy(pattern.left) : []
}

/** The parts of an expression whose value may become its own. */
function resultsOf(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'LogicalExpression') return resultsOf(node.right)
  if (node.type === 'ConditionalExpression') return [node.consequent, node.alternate].flatMap(resultsOf)
  return node.type === 'UnaryExpression' && node.operator === 'void' ? resultsOf(node.argument) : [node]
}

function nameOf(node: AnyNode): Name | undefined {
  if (node.type === 'Identifier') return [node.name]
  if (node.type === 'PrivateIdentifier') return [`#${node.name}`]
  if (node.type !== 'MemberExpression' || node.computed) return undefined
  if (node.object.type === 'ThisExpression') return nameOf(node.property)?.map((name) => `this.${name}`)
  const [object, property] = [nameOf(node.object), nameOf(node.property)]
  return object && property && [...object, ...property]
}
