import { expect, test } from '@jest/globals'
import { serverLogLines } from './server-logs.ts'

test("what one's own server printed is shown where the run does not hold", () => {
  const logs = new Map(Object.entries({ './server.py': ["KeyError: 'id'"], './silent': [] }))
  expect(serverLogLines(logs, 'violated')).toEqual(['./server.py printed last:', "  | KeyError: 'id'", ''])
  expect(serverLogLines(logs, 'holds')).toEqual([])
})
