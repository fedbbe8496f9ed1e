import { afterEach, expect, test, vi } from 'vitest'
import { busyWith, calm, closing, closingMs } from '../../../src-renderer/editor/hang-mark.ts'

afterEach(() => void vi.useRealTimers().unstubAllGlobals())

test('the mark names the note that was opened last, however soon after another', () => {
  const marks: string[] = []
  const setItem = (_key: string, mark: string) => marks.push(mark)
  vi.stubGlobal('localStorage', { setItem, removeItem: () => undefined })
  busyWith('one')
  busyWith('other')
  calm()
  expect(marks.at(-1)).toMatch(/ other$/)
})

test('a window that is asked to close leaves no mark, until it is clear that it stays', () => {
  const marks = new Map()
  vi.useFakeTimers().stubGlobal('localStorage', {
    setItem: (key, mark) => marks.set(key, mark),
    removeItem: (key) => marks.delete(key),
  })
  busyWith('one')
  closing()
  vi.advanceTimersByTime(closingMs - 1)
  busyWith('one')
  expect(marks.size).toBe(0)
  vi.advanceTimersByTime(1)
  busyWith('one')
  expect(marks.size).toBe(1)
})
