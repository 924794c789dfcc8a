import { expect, test } from '@jest/globals'
import { cluster } from '../../schedule/arbitrary.ts'
import { notRunning } from './calm-trial.ts'

const topology = { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) }
const web = { name: 'web@.service', text: '[Service]\nExecStart=/usr/bin/app\n' }
const db = { name: 'db.service', text: `${web.text}[X-Fleet]\nMachineMetadata=role=db\n` }

test('a unit that no machine takes is named before a hunt, and whether others run', () => {
  const why = expect.stringMatching(/^db\.service has not run: no machine can take it/)
  expect(notRunning({ topology }, [web])).toBeUndefined()
  expect(notRunning({ topology }, [web, db])).toEqual({ why, isAll: false })
  expect(notRunning({ topology }, [db])).toEqual({ why, isAll: true })
})
