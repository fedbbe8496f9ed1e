/** Sets one property of a note, whether or not a window has it open. */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { PropertyChange } from '../../../../src-shared/properties/property-change.ts'
import { explainPropertyError } from '../../../../src-shared/properties/property-errors.ts'
import { setProperty } from '../../../../src-shared/properties/set-property.ts'
import { dataKindOfDocument, requireMerge } from '../../../logic/edits/document.ts'
import { failWith, type Result } from '../../requests/errors.ts'
import type { Wait } from '../../requests/wait.ts'
import { pushEdit } from './based-edit.ts'
import { notMarkdown } from './data-checks.ts'
import { keepDate } from './metadata-edit.ts'
import type { Edit } from './planned-edit.ts'
import type { Written } from './write-requests.ts'
import type { Writes } from './writes.ts'

export interface PropertyRequest {
  readonly id: NoteId
  readonly name: string
  readonly change: PropertyChange
  /** The note keeps the time of its last edit. */
  readonly keepsDate?: boolean | undefined
}

/** The result's `change` undoes the request. */
export async function writeProperty(
  writes: Pick<Writes, 'changeAmended'>,
  { id, name, change, keepsDate }: PropertyRequest,
  wait: Wait,
): Result<Written & { readonly change: PropertyChange; readonly unchanged?: true }> {
  let undo = change
  let isUnchanged = false
  const edit: Edit = (document, at) => {
    if (dataKindOfDocument(document) !== null) return fail(notMarkdown)
    const set = setProperty(document.text, name, change)
    if (!set.ok) return failWith('does-not-fit', explainPropertyError(set.error, name))
    undo = set.value.undo
    isUnchanged = set.value.text === document.text
    const edited = pushEdit(document, { changes: diff(document.text, set.value.text) }, at)
    if (!edited.ok || edited.value === document) return edited
    const merged = ok(requireMerge(edited.value))
    return keepsDate ? keepDate(document, merged, at) : merged
  }
  const written = await writes.changeAmended(id, edit, wait)
  if (!written.ok) return written
  const result = { ...written.value, change: undo }
  return ok(isUnchanged ? { ...result, unchanged: true } : result)
}
