import { afterEach, expect, test, vi } from 'vitest'
import { busyWith, calm } from '../../../src-renderer/editor/hang-mark.ts'

afterEach(() => void vi.unstubAllGlobals())

test('the mark names the note that was opened last, however soon after another', () => {
  const marks: string[] = []
  const setItem = (_key: string, mark: string) => marks.push(mark)
  vi.stubGlobal('localStorage', { setItem, removeItem: () => undefined })
  busyWith('one')
  busyWith('other')
  calm()
  expect(marks.at(-1)).toMatch(/ other$/)
})
