/** Keeps writes from making a canvas or a view spec unreadable. */

import { canvasLengthMax } from '../../../../src-shared/canvas/canvas.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import { isReadableData } from '../../../../src-shared/merging/data-notes/readable.ts'
import { type Document, dataKindOfDocument } from '../../../logic/edits/document.ts'
import type { ApiError } from '../../requests/errors.ts'

export const notMarkdown: ApiError = userError(
  'does-not-fit',
  message(
    'note.not-markdown',
    'A canvas or a base isn’t Markdown, so it can’t be changed this way.',
  ),
)

export const unreadableData: ApiError = userError(
  'does-not-fit',
  message(
    'note.unreadable-data',
    'Nothing was changed, because the canvas or base couldn’t be opened afterward.',
  ),
)

/** Null if the note may get this text. A note that is unreadable already may get any, so that it can be repaired in steps. */
export function validateData(document: Document, text: string): ApiError | null {
  const kind = dataKindOfDocument(document)
  if (kind === null || isReadableData(kind, text)) return null
  return isReadableData(kind, document.text) ? unreadableData : null
}

/** Like `validateData`, for a whole new text, whose length is checked too. Only a merge may grow a note beyond its kind's limit. */
export function validateNewData(document: Document, text: string): ApiError | null {
  const kind = dataKindOfDocument(document)
  if (kind === null) return null
  const lengthMax = Math.max(
    document.text.length,
    kind === 'canvas' ? canvasLengthMax : baseLengthMax,
  )
  return text.length > lengthMax ? unreadableData : validateData(document, text)
}
