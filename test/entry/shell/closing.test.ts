import { expect, test } from 'vitest'
import { type ClosingState, closingOf } from '../../../src-main/entry/shell/closing.ts'

const usual: ClosingState = {
  keepsRunning: 'ask',
  hasTray: true,
  canMinimize: true,
  hasKeys: false,
  hasReminders: false,
  others: 1,
  unsent: 0,
  unsentDetail: 'They wait for Desktop.',
}
const unsent = 1

function choices(standing: Partial<ClosingState>): string | readonly string[] {
  const closing = closingOf({ ...usual, ...standing })
  return typeof closing === 'string' ? closing : closing.choices.map(([, choice]) => choice)
}

test('a lone device quits with its last window, and a group member asks once whether to keep running', () => {
  expect(choices({ others: 0 })).toBe('quit')
  expect(choices({})).toEqual(['quit', 'stay', 'hide'])
  expect(choices({ others: 0, hasKeys: true })).toEqual(['quit', 'stay', 'hide'])
  expect(choices({ others: 0, hasReminders: true })).toEqual(['quit', 'stay', 'hide'])
  expect(choices({ keepsRunning: 'yes' })).toBe('hide')
  expect(choices({ keepsRunning: 'no' })).toBe('quit')
})

test('without a tray the only window is minimized, not hidden', () => {
  const withoutTray = (['ask', 'yes', 'no'] as const).map((keepsRunning) =>
    choices({ keepsRunning, hasTray: false }),
  )
  expect(withoutTray).toEqual([['quit', 'stay', 'minimise'], 'minimise', 'quit'])
})

test('where a window cannot be minimized it closes, and the question names the way back', () => {
  const bare = { ...usual, hasTray: false, canMinimize: false }
  expect(choices({ ...bare, keepsRunning: 'yes' })).toBe('hide')
  expect(closingOf(bare)).toMatchObject({
    usual: 'hide',
    detail: expect.stringContaining('open Quire again'),
  })
})

test('quitting with unsynced edits prompts and can be canceled', () => {
  expect(choices({ keepsRunning: 'no', unsent })).toEqual(['quit', 'stay'])
  expect(choices({ unsent })).toEqual(['quit', 'stay', 'hide'])
  expect(choices({ keepsRunning: 'yes', unsent })).toBe('hide')
})

test('a warning whose remedy is in the manual offers to open it', () => {
  const removed = { unsent, unsentRemedy: 'rejoin' } as const
  expect(choices({ ...removed, keepsRunning: 'no' })).toEqual(['quit', 'stay', 'manual'])
  expect(choices(removed)).toEqual(['quit', 'stay', 'manual', 'hide'])
  expect(choices({ ...removed, unsent: 0 })).toEqual(['quit', 'stay', 'hide'])
})
