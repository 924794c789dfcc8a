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

test('a new file has not, while the old one runs on', () => {
  const unit = loaded()
  unit.hear({ ActiveState: 'active' })
  unit.read = unit.file = { ...unit.file, hash: 'new' }
  unit.hear({ ActiveState: 'active' })
  expect(unit.shown().started).toBe(false)
})

test.each(['inactive', 'failed'])('a unit that is %s has not had its turn while its next start waits', (state) => {
  const unit = loaded()
  unit.started()
  unit.hear({ ActiveState: state })
  unit.starting = true
  expect(unit.shown().started).toBe(false)
  unit.hear({ ActiveState: 'activating' })
  expect(unit.shown().started).toBe(true)
})

test('a service that runs has not been looked at while its processes are not known', () => {
  const unit = loaded()
  unit.hear({ ActiveState: 'active', SubState: 'running' })
  expect(unit.shown().answers).toBe('not-seen')
  expect(unit.hear({ ControlGroup: '/system.slice/a.service' })).toBe(true)
  expect(unit.shown().answers).toBeUndefined()
})

test('a job that has ended leaves nothing to look at', () => {
  const unit = loaded()
  unit.hear({ ActiveState: 'active', SubState: 'exited' })
  expect(unit.shown().answers).toBeUndefined()
})
