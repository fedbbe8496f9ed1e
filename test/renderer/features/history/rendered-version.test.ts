import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import {
  RenderedVersion,
  renderedLengthMax,
} from '../../../../src-renderer/features/history/rendered-version.tsx'
import { providePaintDrawing } from '../../../../src-renderer/workspace/drawing-mode.ts'

test('a version over the limit is shown as plain text, and says so', () => {
  const context = { note: 'a', ownTitle: () => null, pictureUrl: async () => null }
  const provide = providePaintDrawing(() => Promise.reject())
  const markup = (length: number) =>
    renderToStaticMarkup(
      provide(createElement(RenderedVersion, { context, text: 'a'.repeat(length) })),
    )
  expect(markup(renderedLengthMax)).toContain('is-rendered')
  expect(markup(renderedLengthMax + 1)).not.toContain('is-rendered')
  expect(markup(renderedLengthMax + 1)).toContain('shown as plain text')
})
