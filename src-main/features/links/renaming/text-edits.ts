/** Records a note's former name when an edit changes it. */
import { namesOf, remembering } from '../../../../src-shared/links/note-names.ts'
import type { LinkIndex } from '../../../core/link-index/link-index.ts'
import { readDocument } from '../../../core/link-index/note-reader.ts'
import { settingEdit, withMetadataEdits } from '../../../core/notes/writes/metadata-edit.ts'
import type { Document } from '../../../logic/edits/document.ts'

/**
 * If the edit from `before` to `after` gave the note another name, records both, so that links to the old one keep working. A
 * first line changes often, so its names are recorded only if links may use them.
 */
export function withFormerName(
  { index }: { readonly index: LinkIndex },
  before: Document,
  after: Document,
  at: string,
): Document {
  const [was, is] = before === after ? [null, null] : [readDocument(before), readDocument(after)]
  if (was === null || is === null || was.title === is.title) return after
  const names = [namesOf(was), { ...namesOf(is), since: at }] as const
  if (names[0].name === names[1].name) return after
  if (was.explicitTitle === is.explicitTitle && !index.mayBeLinked(names)) return after
  // Every setting counts as an edit, which must not replace a date that the write has given.
  const edits = [
    ...remembering(is.fields, names).map(settingEdit),
    { kind: 'dates', updatedAt: is.updatedAt } as const,
  ]
  const recorded = withMetadataEdits(after, edits, at)
  return recorded.ok ? recorded.value : after
}
