import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import { GoingAlong } from '../../../src-renderer/features/collections/move-contents.tsx'
import {
  sendings,
  slowMoveMs,
  whileSending,
} from '../../../src-renderer/features/collections/move-progress.tsx'

function drawn(files: readonly string[]): string {
  const contents = { titles: ['Trip'], formerNames: [], notebooks: [], tags: [], hidden: [], files }
  const rest = { attachments: files.length, cutLinks: [], deletedFiles: [], digest: '' }
  return renderToStaticMarkup(createElement(GoingAlong, { preview: { ...contents, ...rest } }))
}

test('the preview of a move says that a photo keeps its location, if attachments go along', () => {
  expect(drawn(['beach.jpg'])).toContain('where it was taken')
  expect(drawn([])).not.toContain('where it was taken')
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
