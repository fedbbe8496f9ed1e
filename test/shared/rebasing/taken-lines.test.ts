import { ChangeSet } from '@codemirror/state'
import { expect, test } from 'vitest'
import { movedLines } from '../../../src-shared/rebasing/taken-lines.ts'

function movedIn(text: string, edits: readonly { from: number; to?: number; insert?: string }[]) {
  return movedLines(text, ChangeSet.of(edits, text.length).toJSON())
}

test('[D16] an empty item that gets another number has not moved to the new item', () => {
  const edits = [
    { from: 14, insert: '\n3. ' },
    { from: 15, to: 16, insert: '4' },
  ]
  expect(movedIn('1. tea\n2. figs\n3. ', edits)).toEqual([])
})

test('[D16] equal items that get other numbers have not moved', () => {
  const edits = [
    { from: 0, to: 1, insert: '1. tea\n2' },
    { from: 8, to: 9, insert: '3' },
  ]
  expect(movedIn('1. milk\n2. milk', edits)).toEqual([])
})

test('[D16] a numbered line that is taken elsewhere has moved', () => {
  const edits = [
    { from: 0, to: 7 },
    { from: 12, insert: '1. tea\n' },
  ]
  expect(movedIn('1. tea\nNote\n', edits)).toEqual([{ from: 0, to: 6, newFrom: 5 }])
})
