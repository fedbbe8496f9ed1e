/**
 * Edits that Quire makes by itself after a rename. They keep the note's date, and are recorded in one of its fields, so that a merge
 * can let people's edits win over them.
 */

import { ok } from '../../../../src-shared/basics/outcome.ts'
import type { Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { noteLinksMax } from '../../../../src-shared/markdown/limits.ts'
import { trashRecordOf } from '../../../../src-shared/notes/edited-in-trash.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { type Document, shownNoteOf } from '../../../logic/edits/document.ts'
import {
  hasStep,
  recordRewrites,
  repairRecord,
  stepRecord,
} from '../../../logic/edits/rewrites/records.ts'
import { isShownAsEditedInTrash } from '../../../logic/edits/trash-records.ts'
import { keepDate, settingEdit, withMetadataEdits } from './metadata-edit.ts'
import type { Edited } from './planned-edit.ts'
import { withTextEdits } from './replacements.ts'

/**
 * Each edit replaces a link's path, heading or label, or a tag's name. `renameTag`: what the edits do to the `tags` property. `step`:
 * an id for these edits. The note records it, so that a job that is resumed does not make them twice.
 */
export function withRewrites(
  document: Document,
  edits: readonly TextEdit[],
  at: string,
  renameTag?: (tag: string) => string,
  step?: string,
): Edited {
  if (edits.length === 0 || (step !== undefined && isStepMade(document, step))) return ok(document)
  const { text } = document
  const inText = new Map<string, readonly [string, string]>()
  for (const { from, to, insert } of edits) {
    const mark = renameTag !== undefined || text[from - 1] === '#' ? '#' : ''
    const pair = [mark + text.slice(from, to), mark + insert] as const
    if (inText.set(JSON.stringify(pair), pair).size === noteLinksMax) break
  }
  const inProperty = (renameTag ? propertyTagsOf(text) : []).map(
    (tag) => [`#${tag}`, `#${renameTag?.(tag)}`] as const,
  )
  const replaced = [...inProperty, ...inText.values()].filter(([before, after]) => before !== after)
  const records = step === undefined ? replaced : [stepRecord(step), ...replaced]
  return withRecordedEdits(document, edits, records, at)
}

/** The same for links that are respelled to keep their targets. Others of the same spelling may have other targets, so they do not follow. */
export function withRepairs(document: Document, edits: readonly TextEdit[], at: string): Edited {
  const records = edits.flatMap(({ from, to, insert }) => {
    const before = document.text.slice(from, to)
    return [[before, insert] as const, repairRecord(before, insert)]
  })
  // A repair that is made again would leave the field as it is, and so pass for typing.
  return withRecordedEdits(document, edits, [stepRecord(at), ...records], at)
}

function withRecordedEdits(
  document: Document,
  edits: readonly TextEdit[],
  records: readonly (readonly [before: string, after: string])[],
  at: string,
): Edited {
  // The record goes first, so that no device gets the text without it.
  const recorded = withRecords(document, records, at)
  if (!recorded.ok) return recorded
  const rewritten = withTextEdits(recorded.value, edits, at)
  return keepDate(document, keepUnedited(document, rewritten, at), at)
}

/** A rewrite in Trash is nobody's unseen edit. */
function keepUnedited(before: Document, after: Edited, at: string): Edited {
  const shown = shownNoteOf(before)
  if (!after.ok || !shown?.trashed || isShownAsEditedInTrash(before, shown)) return after
  const record = trashRecordOf({ title: shown.title, text: after.value.text })
  return withMetadataEdits(after.value, [settingEdit(record)], at)
}

export function isStepMade(document: Document, step: string): boolean {
  return hasStep(shownNoteOf(document)?.fields ?? {}, document.client, step)
}

export function withRecords(
  document: Document,
  records: readonly (readonly [before: string, after: string])[],
  at: string,
): Edited {
  const setting = recordRewrites(shownNoteOf(document)?.fields ?? {}, document.client, records)
  return withMetadataEdits(document, [settingEdit(setting)], at)
}
