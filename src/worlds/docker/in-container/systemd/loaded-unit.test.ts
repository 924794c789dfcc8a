import { expect, test } from '@jest/globals'
import { LoadedUnit } from './loaded-unit.ts'

function loaded(): LoadedUnit {
  const unit = new LoadedUnit('a.service', { hash: 'h', options: [], text: '' })
  unit.read = unit.file
  unit.hear({ LoadState: 'loaded', ActiveState: 'inactive' })
  return unit
}

test('a unit that systemd has run for another one has had its turn', () => {
  const unit = loaded()
  expect(unit.shown().started).toBe(false)
  for (const state of ['active', 'inactive']) unit.hear({ ActiveState: state })
  expect(unit.shown().started).toBe(true)
})

test.each(['inactive', 'failed'])('one that is %s has not while its next start waits', (state) => {
  const unit = loaded()
  unit.started()
  unit.hear({ ActiveState: state })
  unit.starting = true
  expect(unit.shown().started).toBe(false)
  unit.hear({ ActiveState: 'activating' })
  expect(unit.shown().started).toBe(true)
})
