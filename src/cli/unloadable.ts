// Why a module of somebody's own cannot be loaded, in one line.

/** What Node says of `import` and `export` beside a package.json as `npm init` writes it. */
const TAKEN_FOR_COMMONJS = /^(?:Cannot use import statement outside a module|Unexpected token 'export')/
const AS_MODULES = 'Node takes it for CommonJS: type `npm pkg set type=module`, or let its name end in .mts'

/** What `import()` threw, in brackets, and the remedy if one is known. */
export function whyUnloadable(cause: unknown): string {
  const why = cause instanceof Error ? (cause.message.split('\n')[0] ?? '') : String(cause)
  return TAKEN_FOR_COMMONJS.test(why) ? `(${why}); ${AS_MODULES}` : `(${why})`
}
