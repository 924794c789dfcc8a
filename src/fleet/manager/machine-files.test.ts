import { expect, test } from '@jest/globals'
import { simulatedFiles } from './machine-files.ts'

test('a machine has the same id and address in every boot, and each boot an id of its own', () => {
  const [first, second] = [simulatedFiles('a', 1), simulatedFiles('a', 2)]
  const BOOT_ID = '/proc/sys/kernel/random/boot_id'
  expect(first['/etc/machine-id']).toBe('0cc175b9c0f1b6a831c399e269772661\n')
  expect(first['/etc/environment']).toContain('=10.12.193.117\n')
  expect(second[BOOT_ID]).not.toBe(first[BOOT_ID])
  expect({ ...second, [BOOT_ID]: first[BOOT_ID] }).toEqual(first)
})
