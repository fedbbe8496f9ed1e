/** Edits of everything but a note's text. */

import { validationMessage } from '../../../src-main/requests/validation-message.ts'
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import type { TagsEdit } from '../../../src-shared/ipc/contract.ts'
import { type Document, draftOfDocument } from '../../../src-shared/notes/editing/document.ts'
import {
  applyMetadataEdit,
  type MetadataEdit,
} from '../../../src-shared/notes/editing/metadata-edits.ts'
import { settingsOf } from '../../../src-shared/notes/fields.ts'
import type { ApiError } from '../../requests/errors.ts'
import { noSuchNote } from '../../requests/errors.ts'
import type { Edited } from './planned-edit.ts'
import type { EditNote } from './write-requests.ts'

/** Atomic: if one wish is refused, none is applied. */
export function withMetadataEdits(
  document: Document,
  edits: readonly MetadataEdit[],
  at: string,
): Edited {
  let next = document
  for (const edit of edits) {
    const result = applyMetadataEdit(next, edit, at)
    if (!result.ok)
      return fail(draftOfDocument(next) === null ? noSuchNote : doesNotFit(result.error.reason))
    next = result.value
  }
  return ok(next)
}

export function metadataEditsOf(document: Document, request: EditNote): readonly MetadataEdit[] {
  const edits: MetadataEdit[] = []
  if (request.title !== undefined) edits.push({ kind: 'title', title: request.title })
  for (const setting of settingsOf(request)) edits.push({ kind: 'set', ...setting })
  if (request.tags !== undefined) {
    const edit = 'add' in request.tags ? request.tags : retagged(document, request.tags)
    edits.push({ kind: 'tags', ...edit })
  }
  // Dates come last, because every other wish sets `updatedAt` to now.
  const { createdAt, updatedAt } = request
  if ((createdAt ?? updatedAt) !== undefined) {
    const dates = {
      ...(createdAt === undefined ? {} : { createdAt }),
      ...(updatedAt === undefined ? {} : { updatedAt }),
    }
    edits.push({ kind: 'dates', ...dates })
  }
  return edits
}

function retagged(document: Document, after: readonly string[]): TagsEdit {
  const before = draftOfDocument(document)?.tags ?? []
  return {
    add: after.filter((tag) => !before.includes(tag)),
    remove: before.filter((tag) => !after.includes(tag)),
  }
}

export function doesNotFit(reason: string): ApiError {
  return userError('does-not-fit', validationMessage(reason))
}
