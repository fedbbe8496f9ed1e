import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { GoingAlong } from '../../../src-renderer/features/collections/move-contents.tsx'

function drawn(files: readonly string[]): string {
  const contents = { titles: ['Trip'], formerNames: [], notebooks: [], tags: [], hidden: [], files }
  const rest = { attachments: files.length, cutLinks: [], deletedFiles: [], digest: '' }
  return renderToStaticMarkup(createElement(GoingAlong, { preview: { ...contents, ...rest } }))
}

test('the preview of a move says that a photo keeps its location, if attachments go along', () => {
  expect(drawn(['beach.jpg'])).toContain('where it was taken')
  expect(drawn([])).not.toContain('where it was taken')
})
