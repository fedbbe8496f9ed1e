import { expect, test } from 'vitest'
import {
  savedPositionOf,
  savedPositionsMax,
  savePosition,
} from '../../../../src-renderer/notes/editor/cursor-memory.ts'

function storage(start: string | null = null): Storage {
  let text = start
  return {
    getItem: () => text,
    setItem: (_: string, value: string) => {
      text = value
    },
  } as unknown as Storage
}

const place = (top: number) => ({ anchor: top, head: top, top })

test('the last cursor position is remembered for a limited number of notes', () => {
  const store = storage()
  for (let at = 0; at <= savedPositionsMax; at += 1) savePosition(`note ${at}`, place(at), store)
  savePosition('note 50', place(999), store)
  expect(savedPositionOf('note 50', store)).toEqual(place(999))
  expect(savedPositionOf('note 0', store)).toBe(null)
  expect(savedPositionOf(`note ${savedPositionsMax}`, store)).toEqual(place(savedPositionsMax))
})

test('invalid stored positions are ignored', () => {
  expect(savedPositionOf('a', storage('{'))).toBe(null)
  expect(savedPositionOf('a', storage('{"a":1}'))).toBe(null)
})
