// Each test file gets all modules anew, jest's own too, and to compile them is a third of what a small one costs. So a worker
// keeps what V8 made of each text. Every file still has instances of its own.

import vm from 'node:vm'

/** By name. The text is compared too: V8 itself looks at its length alone. */
const compiled = new Map()

function known(name, text) {
  const before = compiled.get(name)
  return before?.text === text ? before.cachedData : undefined
}

/** Jest takes both from this same module object at each use. */
export function keepCompiledCode() {
  const { SourceTextModule, compileFunction } = vm

  vm.SourceTextModule = class extends SourceTextModule {
    constructor(text, options) {
      const cachedData = known(options.identifier, text)
      super(text, { ...options, cachedData })
      if (!cachedData) compiled.set(options.identifier, { text, cachedData: this.createCachedData() })
    }
  }

  vm.compileFunction = (text, parameters, options) => {
    const cachedData = known(options.filename, text)
    const made = compileFunction(text, parameters, { ...options, cachedData, produceCachedData: !cachedData })
    if (!cachedData) compiled.set(options.filename, { text, cachedData: made.cachedData })
    return made
  }
}
