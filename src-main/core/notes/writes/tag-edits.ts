/**
 * A note has tags in two places: its own list, and the `tags` property in its front matter. The device that edits one of them
 * updates the other, with these functions.
 */

import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import type { FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { foldName, hasName, tagUnion } from '../../../../src-shared/notes/scope.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { tagsPropertyEdits } from '../../../../src-shared/notes/tags-property-edits.ts'
import { type Document, dataKindOfDocument, shownNoteOf } from '../../../logic/edits/document.ts'
import type { ShownNote } from '../../../logic/edits/shown-note.ts'
import {
  metadataEditsOf,
  settingEdit,
  tagsEditBetween,
  withMetadataEdits,
} from './metadata-edit.ts'
import type { Edited } from './planned-edit.ts'
import { withTextEdits } from './replacements.ts'
import type { EditNote } from './write-requests.ts'

/** Applies the request to `document`. A whole list of tags counts as its difference to the tags of `seen`. */
export function withNoteEdit(
  seen: Document,
  document: Document,
  request: EditNote,
  at: string,
): Edited {
  if (request.tags === undefined || request.keepsText || dataKindOfDocument(document) !== null) {
    return withMetadataEdits(document, metadataEditsOf(seen, request), at)
  }
  const before = () => tagUnion(shownNoteOf(seen)?.tags ?? [], propertyTagsOf(seen.text))
  const { add, remove } =
    'add' in request.tags ? request.tags : tagsEditBetween(before(), request.tags)
  // A tag that takes another's place in the set takes its place in the text.
  const successors = add.filter((tag) => !propertyTagsOf(document.text).includes(tag))
  const renameTag = (tag: string) => {
    const place = remove.findIndex((each) => hasName([each], tag))
    return place < 0 || add.includes(tag) ? tag : (successors[place] ?? null)
  }
  const edited = withTextEdits(document, tagsPropertyEdits(document.text, renameTag, add), at)
  if (!edited.ok) return edited
  const edits = metadataEditsOf(seen, { ...request, tags: { add, remove } })
  const shown = shownNoteOf(document)
  if (!request.isPatch || shown === null || edited.value.text === document.text) {
    return withMetadataEdits(edited.value, edits, at)
  }
  const staying = patchedTags(shown).filter((tag) => !hasName(remove, tag))
  const record = settingEdit(patchedTagsRecord([...staying, ...add]))
  return withMetadataEdits(edited.value, [record, ...edits], at)
}

/** The text of a new note with these tags. */
export function withPropertyTags(text: string, tags: readonly string[]): string {
  if (tags.length === 0) return text
  return applyEdits(
    text,
    tagsPropertyEdits(text, (tag) => tag, tags),
  )
}

/** A tag that an edit took out of the property leaves the note's own tags too. Deleting all front matter untags nothing. */
export function droppedTags(before: Document, after: Document): readonly string[] {
  if (dataKindOfDocument(before) !== null) return []
  const end = frontMatterOf(before.text)?.end ?? 0
  if (after.text.startsWith(before.text.slice(0, end)) || frontMatterOf(after.text) === null)
    return []
  const was = propertyTagsOf(before.text)
  const is = propertyTagsOf(after.text)
  const own = shownNoteOf(after)?.tags ?? []
  return own.filter((tag) => hasName(was, tag) && !hasName(is, tag))
}

export function withoutDroppedTags(
  before: Document,
  after: Document,
  at: string,
  keepsPatchedTags = false,
): Document {
  const dropped = droppedTags(before, after)
  const shown = dropped.length === 0 ? null : shownNoteOf(after)
  if (shown === null) return after
  const kept = keepsPatchedTags ? patchedTags(shown) : []
  const remove = dropped.filter((tag) => !kept.includes(tag))
  const dates = { kind: 'dates', updatedAt: shown.updatedAt } as const
  const untagged = withMetadataEdits(after, [{ kind: 'tags', add: [], remove }, dates], at)
  return untagged.ok ? untagged.value : after
}

/**
 * Remembers which tags a script's PATCH wrote into the `tags` property. The script may hold the text from before, and its PUT must not
 * take them off again. The record is a note field, which every release replicates without knowing it. It holds a short hash of each
 * name, because the names of `tagsMax` tags would not fit into a field.
 */
const patchedTagsField = 'patchedTags'
const hashLength = 8

function hashOf(tag: string): string {
  return textHash(foldName(tag)).slice(0, hashLength)
}

/** Those of the note's own tags that a PATCH added. */
function patchedTags({ tags, fields }: ShownNote): readonly string[] {
  const recorded = fields[patchedTagsField]
  if (typeof recorded !== 'string') return []
  const hashes = recorded.split(' ')
  return tags.filter((tag) => hashes.includes(hashOf(tag)))
}

function patchedTagsRecord(tags: readonly string[]): FieldSetting {
  return { field: patchedTagsField, value: [...new Set(tags.map(hashOf))].join(' ') || null }
}
