import { EditorState } from '@codemirror/state'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import {
  RenderedVersion,
  renderedLengthMax,
} from '../../../../src-renderer/features/history/rendered-version.tsx'

test('a version over the limit is shown as plain text, and says so', () => {
  const session = { state: EditorState.create() }
  const markup = (length: number) =>
    renderToStaticMarkup(createElement(RenderedVersion, { session, text: 'a'.repeat(length) }))
  expect(markup(renderedLengthMax)).toContain('is-rendered')
  expect(markup(renderedLengthMax + 1)).not.toContain('is-rendered')
  expect(markup(renderedLengthMax + 1)).toContain('shown as plain text')
})
