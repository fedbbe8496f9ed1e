import { expect, test } from 'vitest'
import {
  burstNotes,
  burstTime,
} from '../../../../src-renderer/features/history/past/burst-wording.ts'

const at = (clock: string) => new Date(`2027-05-01T${clock}`).toISOString()

test('changes that begin in the same minute are told apart by their seconds', () => {
  const all = [
    { from: at('09:40:10'), to: at('09:42:00') },
    { from: at('09:30:45'), to: at('09:31:02') },
    { from: at('09:30:05'), to: at('09:30:07') },
  ]
  const clocks = all.map((burst) => burstTime(burst, all).split(', ').at(-1))
  expect(clocks).toEqual(['09:40–09:42', '09:30:45–09:31', '09:30:05'])
})

test('a change names one of its notes', () => {
  expect(burstNotes(1, 'Plan')).toBe('Plan')
  expect(burstNotes(19, 'Plan')).toBe('19 notes, such as “Plan”')
  expect(burstNotes(1, undefined)).toBe('1 note')
})
