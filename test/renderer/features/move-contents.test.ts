import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import { Locations } from '../../../src-renderer/features/collections/move-contents.tsx'
import {
  sendings,
  slowMoveMs,
  whileSending,
} from '../../../src-renderer/features/collections/move-progress.tsx'

function drawn(cleanable: number, uncleanable: readonly string[]): string {
  const props = { preview: { cleanable, uncleanable }, choices: {}, onChange: () => undefined }
  return renderToStaticMarkup(createElement(Locations, props))
}

test('the preview of a move says what becomes of the locations in photos, if any go along', () => {
  expect(drawn(1, [])).toContain('Quire removes the location')
  expect(drawn(0, ['beach.heic'])).toContain('where a photo or video was taken')
  expect(drawn(0, [])).toBe('')
})

test('a move is shown until it ends, and a slow one points to the other window', async ({
  onTestFinished,
}) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { promise, reject } = Promise.withResolvers()
  const sending = whileSending('Second', () => promise)
  const shown = () => [...sendings.get().values()].join()
  vi.advanceTimersByTime(slowMoveMs - 1)
  expect(shown()).toMatch(/^Sending to .*Second/)
  vi.advanceTimersByTime(1)
  expect(shown()).toMatch(/^Waiting for .*Second/)
  reject(new Error('gone'))
  await expect(sending).rejects.toThrow('gone')
  expect(shown()).toBe('')
})
