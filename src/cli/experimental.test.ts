import { expect, jest, test } from '@jest/globals'
import { withoutWarning } from './experimental.ts'

test('a spy on warnings hears nothing meanwhile, and is in its place afterwards', () => {
  using spy = jest.spyOn(process, 'emitWarning').mockImplementation(() => {})
  withoutWarning(() => process.emitWarning('experimental'))
  expect(Reflect.get(process, 'emitWarning')).toBe(spy)
  expect(spy).not.toHaveBeenCalled()
})
