import { expect, test } from 'vitest'
import {
  burstSummary,
  burstTime,
} from '../../../../src-renderer/features/history/past/burst-wording.ts'

const at = (clock: string) => new Date(`2027-05-01T${clock}`).toISOString()

test('every change shows its start on the same clock', () => {
  const all = [
    { from: at('09:40:10'), to: at('09:42:00') },
    { from: at('09:30:45'), to: at('09:31:02') },
    { from: at('09:30:05'), to: at('09:30:07') },
  ]
  const clocks = all.map((burst) => burstTime(burst).split(', ').at(-1))
  expect(clocks).toEqual(['09:40:10', '09:30:45', '09:30:05'])
})

test('a change says what happened, and names a single note', () => {
  const action = (kind, notes, firstNote = 'plan') => ({ kind, notes, firstNote })
  const summary = (actions, renames = [], merges = []) =>
    burstSummary({ actions, renames, merges }, (id) => (id === 'plan' ? 'Plan' : undefined))
  expect(summary([action('imported', 306)])).toBe('Imported 306 notes')
  expect(summary([action('trashed', 1), action('edited', 1, 'gone')])).toBe(
    'Moved “Plan” to Trash · Edited 1 note',
  )
  const rename = { what: 'notebook', from: 'Work', to: 'Job' }
  expect(summary([action('moved', 19)], [rename])).toBe('Renamed “Work” to “Job”')
  const merge = { id: 'gone', into: 'plan' }
  expect(summary([action('edited', 2)], [], [merge])).toBe(
    'Merged 1 note into “Plan” · Edited 2 notes',
  )
  expect(summary([], [], [merge, merge])).toBe('Merged 2 notes into “Plan”')
})
