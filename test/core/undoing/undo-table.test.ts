import { expect, test } from 'vitest'
import { UndoTable } from '../../../src-main/core/undoing/undo-table.ts'

function tableOf(sizeMax: number, tokens: readonly string[]): UndoTable<number> {
  const table = new UndoTable<number>(sizeMax)
  for (const [at, token] of tokens.entries()) table.add(token, at)
  return table
}

test('a token can be used once', () => {
  const table = tableOf(2, ['a'])
  expect(['b', 'a', 'a'].map((token) => table.take(token))).toEqual([undefined, 0, undefined])
})

test('a full table drops its oldest entry', () => {
  const table = tableOf(2, ['a', 'b', 'c'])
  expect(['a', 'b', 'c'].map((token) => table.take(token))).toEqual([undefined, 1, 2])
})

test('a token that is added again becomes the newest', () => {
  const table = tableOf(2, ['a', 'b', 'a', 'c'])
  expect(['a', 'b', 'c'].map((token) => table.take(token))).toEqual([2, undefined, 3])
})
