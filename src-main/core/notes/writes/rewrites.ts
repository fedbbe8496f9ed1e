/** Edits that Quire makes by itself after a rename. They are recorded, so that they yield to people's edits in a merge, and keep the note's date. */
import { ok } from '../../../../src-shared/base/outcome.ts'
import type { Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { type Document, draftOfDocument } from '../../../logic/edits/document.ts'
import { recording } from '../../../logic/edits/rewrites/records.ts'
import { keepingDate, settingEdit, withMetadataEdits } from './metadata-edit.ts'
import type { Edited } from './planned-edit.ts'
import { withTextEdits } from './replacements.ts'

/** Each edit replaces a link's path or label, or a tag's name. `renamed`: what the edits do to the `tags` property. */
export function withRewrites(
  document: Document,
  edits: readonly TextEdit[],
  at: string,
  renamed?: (tag: string) => string,
): Edited {
  if (edits.length === 0) return ok(document)
  const { text, client } = document
  const inText = edits.map(({ from, to, insert }) => {
    const mark = renamed !== undefined || text[from - 1] === '#' ? '#' : ''
    return [mark + text.slice(from, to), mark + insert] as const
  })
  const inProperty = (renamed ? propertyTagsOf(text) : []).map(
    (tag) => [`#${tag}`, `#${renamed?.(tag)}`] as const,
  )
  const replaced = [...inProperty, ...inText].filter(([before, after]) => before !== after)
  const setting = recording(draftOfDocument(document)?.fields ?? {}, client, replaced)
  // The record goes first, so that no device gets the text without it.
  const recorded = withMetadataEdits(document, [settingEdit(setting)], at)
  if (!recorded.ok) return recorded
  return keepingDate(document, withTextEdits(recorded.value, edits, at), at)
}
