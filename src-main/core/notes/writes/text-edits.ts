/** Merging a text into a note, and appending one. These edits name no revision, so they work however much the note has changed. */

import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { validateText } from '../../../../src-shared/notes/replicated/command-check.ts'
import type { FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { replacing, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { conflictRecordSince } from '../../../logic/edits/conflict-records.ts'
import { type Document, dataKindOfDocument, rewritesOf } from '../../../logic/edits/document.ts'
import { conflictWithoutSides, revAfter } from '../../../logic/edits/queue.ts'
import { type RebasedFile, rebaseFile } from '../../../logic/edits/rebase.ts'
import { removalFrom, removesWords } from '../../../logic/edits/removal.ts'
import { appendixTo } from '../../../logic/text/appending.ts'
import { pushEdit, pushFrom, validateBody } from './based-edit.ts'
import { notMarkdown } from './data-checks.ts'
import { doesNotFit, settingEdit, withMetadataEdits } from './metadata-edit.ts'
import type { Edited } from './planned-edit.ts'

export interface TextMerge {
  /** The text that the edit started from. */
  readonly base: string
  readonly body: string
  /** The writer may not have seen all of the base, so a conflict holds the words that the edit removes. */
  readonly listsRemoved?: boolean
  /** The writer may have had this older revision, so a conflict shows the deleted words that return. Null: its number is unknown. */
  readonly staleRev?: number | null
  /** The result stays a version, however soon before or after it the note is edited. */
  readonly isOwnVersion?: boolean
  /** Fields to set in the same write. */
  readonly settings?: readonly FieldSetting[]
}

/** Plans a three-way merge of `body` into the current text. Where both changed one passage, both versions are kept. */
export function planMerge(
  document: Document,
  { base, body, listsRemoved, staleRev, isOwnVersion, settings = [] }: TextMerge,
  baseRev: number | null,
) {
  const error = validateBody(body)
  if (error !== null) return fail(error)
  const kind = dataKindOfDocument(document)
  const args: Parameters<typeof rebaseFile> = [
    document.text,
    { base, text: body, kind },
    rewritesOf(document),
  ]
  const length = Math.max(body.length, document.text.length)
  const pushText = (now: Document, merge: RebasedFile, at: string): Edited => {
    const { changes } = merge
    const rev = revAfter(now.pending)
    if (listsRemoved && removesWords(now.text, splice(now.text, changes), kind))
      return pushEdit(now, { changes, merged: removalFrom(rev) }, at)
    if (staleRev === undefined || merge.conflicting !== null)
      return mergeFinisher(baseRev)(now, merge, at)
    const isKnown = staleRev !== null && staleRev < rev
    return pushEdit(
      now,
      { changes, merged: isKnown ? removalFrom(rev, staleRev) : conflictWithoutSides(rev) },
      at,
    )
  }
  const finish = (now: Document, merge: RebasedFile, at: string): Edited => {
    const close = (each: Document) => (isOwnVersion ? { ...each, openVersion: null } : each)
    const after = pushText(close(now), merge, at)
    return after.ok ? withMetadataEdits(close(after.value), settings.map(settingEdit), at) : after
  }
  return ok({ work: rebaseFile, args, length, finish })
}

/**
 * Returns the last step of a merge, which adds its result to the document, with a conflict record if needed. `baseRev`: the revision
 * that has the merge's base text; null: none is known.
 */
export function mergeFinisher(baseRev: number | null) {
  return (document: Document, { changes, conflicting }: RebasedFile, at: string): Edited => {
    const merged =
      conflicting === null ? undefined : conflictRecordSince(document.pending, baseRev, conflicting)
    return pushFrom('text')(document, { changes, merged }, at)
  }
}

export function withAppended(document: Document, text: string, at: string): Edited {
  if (dataKindOfDocument(document) !== null) return fail(notMarkdown)
  const error = validateText(text)
  if (error !== null) return fail(doesNotFit(error))
  const added = appendixTo(document.text, text)
  const { length } = document.text
  return pushEdit(document, { changes: replacing(length, length, length, added) }, at)
}
