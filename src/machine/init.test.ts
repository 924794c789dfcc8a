import { expect, test } from '@jest/globals'
import { Init } from './init.ts'

test('a machine that has agreed to power off does so, though a reboot begins before it is taken down', () => {
  const init = new Init()
  expect(init.goingDown).toBe(false)
  init.decide('off')
  expect(init.goingDown).toBe(true)
  expect(init.takeDown('reboot').next().value).toMatchObject({ kind: 'send', message: 'off' })
})
