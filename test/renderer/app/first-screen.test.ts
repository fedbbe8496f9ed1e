import { afterEach, expect, test, vi } from 'vitest'
import { firstScreenDrawn, firstScreenMsMax } from '../../../src-renderer/app/first-screen.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function openingNote() {
  vi.useFakeTimers()
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw, 16))
  const status = createStore({ phase: 'opening', isEarly: false, problem: null })
  const drawn = vi.fn()
  void firstScreenDrawn({ editors: { session: createStore({ status }) } }).then(drawn)
  return { status, drawn }
}

test('the first screen is drawn a frame after its note has opened', async () => {
  const { status, drawn } = openingNote()
  status.merge({ phase: 'open' })
  await vi.advanceTimersByTimeAsync(15)
  expect(drawn).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(5)
  expect(drawn).toHaveBeenCalled()
})

test('a note that does not open is waited for only until the limit', async () => {
  const { drawn } = openingNote()
  await vi.advanceTimersByTimeAsync(firstScreenMsMax - 1)
  expect(drawn).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  expect(drawn).toHaveBeenCalled()
})
