/**
 * Edits that bring old text back. Each is recorded in a field of the note, so that a merge keeps only one copy of the text if
 * another device has restored it too [D7].
 */
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { isIdle, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { restorationMark } from '../../../logic/edits/metadata-edits.ts'
import type { Rebased } from '../../../logic/edits/rebase.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import { planText, pushEdit } from './based-edit.ts'
import { withMetadataEdits } from './metadata-edit.ts'
import { type Edit, type Edited, offloadEdit } from './planned-edit.ts'

export function pushRestoration(document: Document, edit: Rebased, at: string): Edited {
  if (isIdle(edit.changes)) return ok(document)
  const mark = restorationMark(document, splice(document.text, edit.changes), at)
  const recorded = withMetadataEdits(document, [mark], at)
  return recorded.ok ? pushEdit(recorded.value, edit, at) : recorded
}

/** The edit that replaces the text by an older one. */
export function restorationEdit(offload: Offload, body: string): Edit {
  return offloadEdit(offload, (document) => {
    const planned = planText(document, { body, baseRev: null, isLive: () => false })
    return planned.ok ? ok({ ...planned.value, finish: pushRestoration }) : planned
  })
}
