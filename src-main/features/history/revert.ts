/**
 * "Undo this change": previews or writes a new edit that undoes the changes between two revisions, and keeps all later ones. This file
 * reads the history and writes the note; `revert-change.ts` computes the edit.
 */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { RevertPreview } from '../../../src-shared/ipc/history.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import { offloadEdit } from '../../core/notes/writes/planned-edit.ts'
import { pushRestoration } from '../../core/notes/writes/restoring.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { noSuchNote, type Result } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { type Document, dataKindOfDocument, rewritesOf } from '../../logic/edits/document.ts'
import { spliceAll } from '../../logic/edits/text.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import { changesSince, isEditedByOthers } from './current-text.ts'
import type { HistoryView, OldChange, RevisionRange, VersionOption } from './history-view.ts'
import { revertChange } from './revert-change.ts'

export interface RevertPorts {
  readonly historyView: Pick<HistoryView, 'change' | 'document'>
  readonly offload: Offload
}

export async function previewRevert(
  { historyView, offload }: RevertPorts,
  id: NoteId,
  range: RevisionRange & VersionOption,
): Result<RevertPreview> {
  const change = await historyView.change(id, range)
  if (!change.ok) return change
  const document = await historyView.document(id)
  if (document === null) return fail(noSuchNote)
  const { args, length } = planRevert(change.value, document)
  const { changes, isOverlapping } = await offloadFor(offload, length).run(revertChange, ...args)
  const current = document.text
  const { from, to, hash } = change.value
  const text = splice(current, changes)
  return ok({ from, to, current, text, isOverlapping, ...(hash !== undefined && { hash }) })
}

export async function revert(
  { historyView, offload }: RevertPorts,
  writes: Pick<Writes, 'changeAmended'>,
  id: NoteId,
  range: RevisionRange & VersionOption,
  wait: Wait,
): Result<Written> {
  const change = await historyView.change(id, range)
  if (!change.ok) return change
  const edit = offloadEdit(offload, (document) =>
    ok({ ...planRevert(change.value, document), work: revertChange, finish: pushRestoration }),
  )
  return writes.changeAmended(id, edit, wait)
}

/** The arguments for `revertChange`, and the text length that decides whether it runs in a worker thread. */
function planRevert({ history, before, changes, to }: OldChange, document: Document) {
  const later = changesSince(history, document, to) ?? [
    diff(spliceAll(before, changes), document.text),
  ]
  const author = history.known.get(to)?.version.deviceId ?? document.client
  const args: Parameters<typeof revertChange> = [
    before,
    changes,
    later,
    isEditedByOthers(document, author, to),
    dataKindOfDocument(document),
    rewritesOf(document),
  ]
  return { args, length: Math.max(before.length, document.text.length) }
}
