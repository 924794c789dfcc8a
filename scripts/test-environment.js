// Where jest runs a test file: its own environment for Node, with a global object of the plain kind. Jest's is watched by a
// proxy, which answers each time that code names `Map` or `Math`: hunts take twice as long there.

import vm from 'node:vm'
import { TestEnvironment } from 'jest-environment-node'
import { keepCompiledCode } from './test-code-cache.js'

keepCompiledCode()

export default class PlainGlobals extends TestEnvironment {
  constructor(config, context) {
    const { createContext } = vm
    // the same module object as jest's own, which makes its context before this constructor has a `this`
    vm.createContext = () => createContext(vm.constants.DONT_CONTEXTIFY)
    try {
      super(config, context)
    } finally {
      vm.createContext = createContext
    }
  }
}
