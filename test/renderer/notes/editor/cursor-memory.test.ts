import { expect, test } from 'vitest'
import {
  keepPlace,
  keptPlacesMax,
  placeOf,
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
  for (let at = 0; at <= keptPlacesMax; at += 1) keepPlace(`note ${at}`, place(at), store)
  keepPlace('note 50', place(999), store)
  expect(placeOf('note 50', store)).toEqual(place(999))
  expect(placeOf('note 0', store)).toBe(null)
  expect(placeOf(`note ${keptPlacesMax}`, store)).toEqual(place(keptPlacesMax))
})

test('invalid stored positions are ignored', () => {
  expect(placeOf('a', storage('{'))).toBe(null)
  expect(placeOf('a', storage('{"a":1}'))).toBe(null)
})
