import { expect, test } from '@jest/globals'
import template from '../platforms/_template.ts'
import { huntToTheEnd } from './hunts.ts'

test('the template for a platform keeps every promise as it stands', () => {
  expect(huntToTheEnd({ platform: template, pace: 'quick', seed: 1, maxRuns: 100 })).toMatchObject({ kind: 'held' })
})
