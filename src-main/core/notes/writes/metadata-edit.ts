/** Edits of everything but a note's text. */

import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import type { TagsEdit } from '../../../../src-shared/ipc/contract.ts'
import {
  movedAwayField,
  noTrashRecord,
  trashRecordOf,
} from '../../../../src-shared/notes/edited-in-trash.ts'
import { settingsOf } from '../../../../src-shared/notes/fields.ts'
import type { FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { type Document, shownNoteOf } from '../../../logic/edits/document.ts'
import { applyMetadataEdit, type MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { type ApiError, noSuchNote } from '../../requests/errors.ts'
import { validationMessage } from '../../requests/validation-message.ts'
import type { Edited } from './planned-edit.ts'
import type { EditNote } from './write-requests.ts'

/** Atomic: if one edit is refused, none is applied. */
export function withMetadataEdits(
  document: Document,
  edits: readonly MetadataEdit[],
  at: string,
): Edited {
  let next = document
  for (const edit of edits) {
    const result = applyMetadataEdit(next, edit, at)
    if (!result.ok)
      return fail(shownNoteOf(next) === null ? noSuchNote : doesNotFit(result.error.reason))
    next = result.value
  }
  return ok(next)
}

/** `after` with the edit time of `before`, for changes that organize a note without changing its content. */
export function keepDate(before: Document, after: Edited, at: string): Edited {
  const updatedAt = shownNoteOf(before)?.updatedAt
  if (!after.ok || updatedAt === undefined) return after
  return withMetadataEdits(after.value, [{ kind: 'dates', updatedAt }], at)
}

/**
 * Adds a record of the text that this device saw to a move to Trash, so that a concurrent edit on another device can be noticed. A
 * device that is alone in its group needs none. A restore drops the record. Both drop the mark of a move to another collection, which an
 * earlier release leaves on a note that it restores.
 */
export function withTrashRecord(
  document: Document,
  edit: MetadataEdit,
  isAlone: boolean,
): readonly MetadataEdit[] {
  const shown = shownNoteOf(document)
  const unmark = settingEdit({ field: movedAwayField, value: null })
  if (edit.kind === 'restore' && shown?.trashed) return [settingEdit(noTrashRecord), edit, unmark]
  if (edit.kind !== 'trash' || shown === null || shown.trashed) return [edit]
  const seen = { title: shown.title, text: document.text }
  return [unmark, settingEdit(isAlone ? noTrashRecord : trashRecordOf(seen)), edit]
}

export function metadataEditsOf(document: Document, request: EditNote): readonly MetadataEdit[] {
  const edits: MetadataEdit[] = []
  if (request.title !== undefined) edits.push({ kind: 'title', title: request.title })
  edits.push(...settingsOf(request).map(settingEdit))
  if (request.tags !== undefined) {
    const before = () => shownNoteOf(document)?.tags ?? []
    const edit = 'add' in request.tags ? request.tags : tagsEditBetween(before(), request.tags)
    edits.push({ kind: 'tags', ...edit })
  }
  // Dates come last, because every other edit sets `updatedAt` to now.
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

export function settingEdit(setting: FieldSetting): MetadataEdit & { kind: 'set' } {
  return { kind: 'set', ...setting }
}

export function doesNotFit(reason: string): ApiError {
  return userError('does-not-fit', validationMessage(reason))
}

/** The edit that turns one list of tags into another. */
export function tagsEditBetween(before: readonly string[], after: readonly string[]): TagsEdit {
  return {
    add: after.filter((tag) => !before.includes(tag)),
    remove: before.filter((tag) => !after.includes(tag)),
  }
}
