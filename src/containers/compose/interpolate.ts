// Variables in the values of a compose file: $NAME, ${NAME}, and those with a default, a condition or a message.

export type Variables = Readonly<Record<string, string | undefined>>

export interface Filled {
  readonly text: string
  /** Why there is no text. */
  readonly problem?: string
}

const NAME = /^[A-Za-z_]\w*/

class Missing extends Error {}

/** @param onUnset told of each variable that is needed and has no value */
export function interpolate(text: string, variables: Variables, onUnset: (name: string) => void): Filled {
  try {
    return { text: fill(text, variables, onUnset) }
  } catch (error) {
    if (error instanceof Missing) return { text: '', problem: error.message }
    throw error
  }
}

function fill(text: string, variables: Variables, onUnset: (name: string) => void): string {
  let filled = ''
  for (let at = 0; at < text.length;) {
    const dollar = text.indexOf('$', at)
    if (dollar < 0) return filled + text.slice(at)
    filled += text.slice(at, dollar)
    const rest = text.slice(dollar + 1)
    const name = NAME.exec(rest)?.[0]
    if (rest.startsWith('{')) {
      const length = closing(rest)
      if (length === undefined) throw new Missing(`"${text}" has a \${ without its }; write $$ for a $ that is meant`)
      filled += expression(rest.slice(1, length), variables, onUnset)
      at = dollar + length + 2
    } else if (name === undefined) {
      filled += '$' // two of them stand for one, and one before anything else for itself
      at = dollar + (rest.startsWith('$') ? 2 : 1)
    } else {
      filled += valueOf(name, variables, onUnset)
      at = dollar + 1 + name.length
    }
  }
  return filled
}

/** Where the brace closes that opens the text. */
function closing(text: string): number | undefined {
  let open = 0
  for (let at = 0; at < text.length; at += 1) {
    if (text[at] === '{') open += 1
    else if (text[at] === '}' && (open -= 1) === 0) return at
  }
  return undefined
}

function expression(inner: string, variables: Variables, onUnset: (name: string) => void): string {
  const [, name = '', operator, operand = ''] = /^([A-Za-z_]\w*)(?:(:?[-?+])(.*))?$/s.exec(inner) ?? []
  if (name === '') throw new Missing(`\${${inner}} is no variable; write $$ for a $ that is meant`)
  if (operator === undefined) return valueOf(name, variables, onUnset)
  const value = own(variables, name)
  const has = value !== undefined && (value !== '' || !operator.startsWith(':'))
  const other = (): string => fill(operand, variables, onUnset)
  if (operator.endsWith('+')) return has ? other() : ''
  if (has) return value
  if (operator.endsWith('-')) return other()
  throw new Missing(`the variable ${name} has to be set${operand === '' ? '' : `: ${other()}`}`)
}

/** Not what every object has, such as `constructor`. */
const own = (variables: Variables, name: string): string | undefined =>
  Object.hasOwn(variables, name) ? variables[name] : undefined

function valueOf(name: string, variables: Variables, onUnset: (name: string) => void): string {
  const value = own(variables, name)
  if (value === undefined) onUnset(name)
  return value ?? ''
}
