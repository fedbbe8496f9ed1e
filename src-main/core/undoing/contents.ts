/**
 * A note's content is what a restoration or an undo can set: its text, title, tags, fields, date and whether it is in Trash. This file
 * reads and compares contents, and builds the metadata edits that lead from one to another.
 */

import type { Aspect } from '../../../src-shared/ipc/past.ts'
import { namesOf, pathOf, remembering, renamedField } from '../../../src-shared/links/note-names.ts'
import {
  type FieldValues,
  fieldNames,
  fieldsIn,
  fieldsWithDefaults,
  settingsOf,
} from '../../../src-shared/notes/fields.ts'
import { displayTitleOf } from '../../../src-shared/notes/title.ts'
import { type Document, shownNoteOf } from '../../logic/edits/document.ts'
import type { MetadataEdit } from '../../logic/edits/metadata-edits.ts'
import { editedTags } from '../../logic/replicated/apply.ts'
import { readDocument } from '../link-index/note-reader.ts'
import type { NoteMetadata } from '../notes/reading/notes-view.ts'
import { settingEdit, tagsEditBetween, withMetadataEdits } from '../notes/writes/metadata-edit.ts'
import type { Edited } from '../notes/writes/planned-edit.ts'

export interface Content extends FieldValues {
  readonly text: string
  readonly title: string | null
  /** True if an imported note takes its name from its title, and no longer from its file. */
  readonly isRenamed: boolean
  readonly tags: readonly string[]
  readonly trashed: boolean
  readonly updatedAt: string
}

export function contentOf(note: NoteMetadata, text: string): Content {
  const { title, tags, trashed, updatedAt, fields } = note
  const isRenamed = fields[renamedField] === true
  return { text, title, isRenamed, tags, trashed, updatedAt, ...fieldsWithDefaults(fields) }
}

/** The content with the pending edits, or null if the note is purged. */
export function contentIn(document: Document): Content | null {
  const shown = shownNoteOf(document)
  return shown === null || shown.purged ? null : contentOf(shown, document.text)
}

/**
 * The content that makes today's note look like the old one. The record of its last import stays, or the next import would
 * apply old changes again. So if its file has another name by now, the note gets the old name as a title.
 */
export function pastContent(then: NoteMetadata, text: string, today: NoteMetadata): Content {
  const content = contentOf(then, text)
  if (then.title !== null || then.origin?.path === today.origin?.path) return content
  const title = displayTitleOf(then, text)
  const isSame = title === '' || title === displayTitleOf({ ...today, title: null }, text)
  return isSame ? content : { ...content, title, isRenamed: true }
}

export function aspectsBetween(one: Content, other: Content): readonly Aspect[] {
  const aspects: Aspect[] = []
  if (one.text !== other.text) aspects.push('text')
  if (one.title !== other.title || one.isRenamed !== other.isRenamed) aspects.push('title')
  if (one.tags.join('\n') !== other.tags.join('\n')) aspects.push('tags')
  return [...aspects, ...fieldNames.filter((name) => one[name] !== other[name])]
}

/** Undoes the change from `before` to `after` in each value that has not changed again since. The caller merges the text. */
export function revertContent(now: Content, before: Content, after: Content): Content {
  const names = Object.keys(now) as (keyof Content)[]
  const values = names.map((name) => [name, now[name] === after[name] ? before[name] : now[name]])
  const content = Object.fromEntries(values) as Content
  return {
    ...content,
    tags: editedTags(now.tags, tagsEditBetween(after.tags, before.tags)),
    // A note in which somebody has written since does not go back to Trash.
    trashed: content.trashed && (now.trashed || now.text === after.text),
  }
}

/**
 * Sets all of `target` except the text and `trashed`. `edited` is `document` with its new text. `isAlone` says that the other notes of
 * the notebook are not restored, so one of them may have taken the note's old path.
 */
export function withContent(
  document: Document,
  edited: Document,
  now: Content,
  target: Content,
  at: string,
  isAlone: boolean,
): Edited {
  const edits: MetadataEdit[] = [
    { kind: 'title', title: target.title },
    settingEdit({ field: renamedField, value: target.isRenamed || null }),
    ...settingsOf(fieldsIn(target))
      .filter(({ field }) => now[field as keyof FieldValues] !== target[field as keyof FieldValues])
      .map(settingEdit),
    { kind: 'tags', ...tagsEditBetween(now.tags, target.tags) },
  ]
  const set = withMetadataEdits(edited, edits, at)
  if (!set.ok) return set
  const dates = { kind: 'dates', updatedAt: target.updatedAt } as const
  const names = formerNameEdits(document, set.value, isAlone ? at : null)
  return withMetadataEdits(set.value, [...names, dates], at)
}

/**
 * Records the name that the note gives up as a former name, so that links which use it still resolve without being rewritten. With
 * `since`, the note claims its old path only from that time, so a note that has taken the path keeps its links.
 */
function formerNameEdits(
  before: Document,
  after: Document,
  since: string | null,
): readonly MetadataEdit[] {
  const was = readDocument(before)
  const is = readDocument(after)
  if (was === null || is === null) return []
  const from = namesOf(was)
  const to = namesOf(is)
  if (pathOf(from) === pathOf(to)) return []
  return remembering(is.fields, [from, { ...to, since: since ?? to.since }]).map(settingEdit)
}
