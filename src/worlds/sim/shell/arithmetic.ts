// What scripts count with: `$((i + 1))`, `((tries++))`, `expr`. Sums of products, one comparison or one assignment, and no brackets.

export interface Numbers {
  readonly known: Pick<ReadonlyMap<string, string>, 'get'>
  readonly assign?: (name: string, value: string) => void
  /** There may be other variables, from a file that was read or from an image. */
  readonly others: boolean
}

const NONE: Numbers = { known: new Map(), others: true }

const COMPARISONS: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
}

/** Undefined: it is more than that, or has a variable that is not known. */
export function counted(written: string, numbers = NONE): number | undefined {
  const text = written
    .replace(/\s+/g, '')
    .replace(/^(\+\+|--)([a-z_]\w*)$/i, (_, by: string, name: string) => `${name}${by[0]}=1`)
  const [, name, operator = '', operand] = /^([a-z_]\w*)(?:(\+\+|--)$|([-+]?=(?!=).*))/i.exec(text) ?? []
  if (name !== undefined) {
    const before = sumOf(name, numbers)
    const after = sumOf(
      operand?.replace(/^([-+]?)=/, (_, sign: string) => (sign ? name + sign : '')) ?? `${name}${operator[0]}1`,
      numbers,
    )
    if (after !== undefined) numbers.assign?.(name, `${after}`)
    return operand === undefined ? before : after
  }
  const [left = '', comparison, right = ''] = text.split(/([<>]=?|[=!]=)/)
  if (comparison === undefined) return sumOf(left, numbers)
  const [a, b] = [sumOf(left, numbers), sumOf(right, numbers)]
  return a === undefined || b === undefined ? undefined : Number(COMPARISONS[comparison]?.(a, b))
}

function sumOf(text: string, { known, others }: Numbers): number | undefined {
  const terms = text.replace(
    /\$?\{?([a-z_]\w*|(?<=\$)[\d?#])\}?/gi,
    (_, name: string) => known.get(name) || (others ? '?' : '0'),
  )
  if (!/^-?\d+(?:[-+*/%]\d+)*$/.test(terms)) return undefined
  const sum = terms.split(/(?=[-+])/).reduce((before, term) => before + productOf(term), 0)
  return Number.isSafeInteger(sum) ? sum : undefined
}

function productOf(term: string): number {
  const [first, ...factors] = term.split(/(?=[*/%])/)
  return factors.reduce((product, factor) => {
    const by = Number(factor.slice(1))
    return factor.startsWith('*') ? product * by : factor.startsWith('/') ? Math.trunc(product / by) : product % by
  }, Number(first))
}
