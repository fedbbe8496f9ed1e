import { afterEach, expect, test, vi } from 'vitest'
import {
  savedPositionOf,
  savedPositionsMax,
  savePosition,
} from '../../../src-renderer/editor/cursor-memory.ts'

function stubStorage(start: string | null = null): void {
  let text = start
  vi.stubGlobal('localStorage', {
    getItem: () => text,
    setItem: (_: string, value: string) => {
      text = value
    },
  })
}

afterEach(() => vi.unstubAllGlobals())

const position = (top: number) => ({ anchor: top, head: top, top })

test('the last cursor position is remembered for a limited number of notes', () => {
  stubStorage()
  for (let at = 0; at <= savedPositionsMax; at += 1) savePosition(`note ${at}`, position(at))
  savePosition('note 50', position(999))
  expect(savedPositionOf('note 50')).toEqual(position(999))
  expect(savedPositionOf('note 0')).toBe(null)
  expect(savedPositionOf(`note ${savedPositionsMax}`)).toEqual(position(savedPositionsMax))
})

test('invalid stored positions are ignored', () => {
  stubStorage('{')
  expect(savedPositionOf('a')).toBe(null)
  stubStorage('{"a":1}')
  expect(savedPositionOf('a')).toBe(null)
})
