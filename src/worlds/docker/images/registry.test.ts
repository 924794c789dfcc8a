import { expect, test } from '@jest/globals'
import type { Engine } from '../engine/find-engine.ts'
import { isPresent } from './registry.ts'

function answering(statusCode: number): Engine {
  const inspect = () => Promise.reject(Object.assign(new Error('no'), { statusCode }))
  return { docker: { getImage: () => ({ inspect }) } } as unknown as Engine
}

test('an image whose name the engine refuses is not there, while a failure of the engine is thrown', async () => {
  expect(await isPresent(answering(400), 'MyApp')).toBe(false)
  await expect(isPresent(answering(500), 'app')).rejects.toThrow('no')
})
