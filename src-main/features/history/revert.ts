/**
 * "Undo this change": previews or writes a new edit that undoes the changes between two revisions, and keeps all later ones. This file
 * reads the history and writes the note; `revert-change.ts` computes the edit.
 */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { RevertPreview } from '../../../src-shared/ipc/history.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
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
import { type Reverted, revertChange } from './revert-change.ts'

export interface RevertPorts {
  readonly historyView: Pick<HistoryView, 'change' | 'document'>
  readonly offload: Offload
  readonly links: { readonly keeper: Pick<LinkKeeper, 'returningFrom'> }
}

export async function previewRevert(
  { historyView, offload, links }: RevertPorts,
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
  const { history, from, to, hash } = change.value
  const returning = await links.keeper.returningFrom(history, from)
  const text = returning.respelled(splice(current, changes), current)
  return ok({ from, to, current, text, isOverlapping, ...(hash !== undefined && { hash }) })
}

export async function revert(
  { historyView, offload, links }: RevertPorts,
  writes: Pick<Writes, 'changeAmended'>,
  id: NoteId,
  range: RevisionRange & VersionOption,
  wait: Wait,
): Result<Written> {
  const change = await historyView.change(id, range)
  if (!change.ok) return change
  const returning = await links.keeper.returningFrom(change.value.history, range.from)
  const finish = (now: Document, { changes }: Reverted, at: string) => {
    const reverted = splice(now.text, changes)
    const text = returning.respelled(reverted, now.text)
    if (text === reverted) return pushRestoration(now, { changes }, at)
    // The respelling may take back a part of the undo, or all of it.
    return pushRestoration(now, { changes: diff(now.text, text) }, at)
  }
  const edit = offloadEdit(offload, (document) =>
    ok({ ...planRevert(change.value, document), work: revertChange, finish }),
  )
  const written = await writes.changeAmended(id, edit, wait)
  if (written.ok) await returning.pinMissing()
  return written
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
