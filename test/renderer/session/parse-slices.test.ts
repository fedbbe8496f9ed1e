import { expect, onTestFinished, test, vi } from 'vitest'
import { shortenParseSlices, sliceMs } from '../../../src-renderer/session/parse-slices.ts'

test('the parser is stopped by input, or after `sliceMs` in one turn', async () => {
  let now = 0
  let hasInput = false
  const scheduling = { isInputPending: () => hasInput }
  vi.stubGlobal('navigator', { scheduling })
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now)
  onTestFinished(() => {
    vi.unstubAllGlobals()
    clock.mockRestore()
  })
  shortenParseSlices()
  const isStoppedAt = (ms: number) => {
    now = ms
    return scheduling.isInputPending()
  }
  expect([0, sliceMs - 1, sliceMs].map(isStoppedAt)).toEqual([false, false, true])
  await Promise.resolve()
  expect(isStoppedAt(1_000)).toBe(false)
  hasInput = true
  expect(isStoppedAt(1_000)).toBe(true)
})
