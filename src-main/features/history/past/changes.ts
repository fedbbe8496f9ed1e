/** Compares a note at a past moment with the note today, and plans what restoring it would set. Nothing is written here. */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import {
  isUnknown,
  missingCauseOf,
  type PastChange,
  type RestoreScope,
} from '../../../../src-shared/ipc/past.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import { isInNotebook } from '../../../../src-shared/notes/scope.ts'
import { displayTitleOf } from '../../../../src-shared/notes/title.ts'
import type { NoteTexts } from '../../../core/derived/note-texts.ts'
import type { NoteMetadata, NotesView } from '../../../core/notes/reading/notes-view.ts'
import {
  aspectsBetween,
  type Content,
  contentOf,
  pastContent,
} from '../../../core/undoing/contents.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { raisesRev } from '../../../logic/edits/queue.ts'
import type { PastNotes } from './past-notes.ts'
import type { Collection } from './timelines.ts'

export interface ChangePorts {
  readonly view: Pick<NotesView, 'metadata' | 'summary'>
  readonly derived: { readonly texts: Pick<NoteTexts, 'read'> }
}

export interface RestorePlan {
  readonly change: PastChange
  /** The values to set. Values that it lacks are not touched. Null if the note's past is unknown, so that it cannot be restored. */
  readonly target: Partial<Content> | null
  /** True if the note is restored without the rest of its old notebook, where another note may have taken its path. */
  readonly isAlone?: boolean
  /** The revision that has the text of `target`. */
  readonly rev?: number
}

export function hasPendingText(document: Document | null): boolean {
  return document?.pending.commands.some(raisesRev) ?? false
}

/** The notes with a command after the moment, applied or pending. */
export function notesChangedSince(past: PastNotes, { moment }: Collection): ReadonlySet<NoteId> {
  const { machine, documents } = past.ports
  const ids = new Set(Array.from(documents.withPending(), ({ noteId }) => noteId))
  for (const { id, index } of machine.state.notes.values()) if (index > moment.index) ids.add(id)
  return ids
}

/** Resolves to null if there is nothing to restore: the note is unchanged, outside the scope, or in Trash both then and now. */
export async function planRestore(
  past: PastNotes,
  { view, derived }: ChangePorts,
  { byId }: Collection,
  scope: RestoreScope,
  id: NoteId,
): Promise<RestorePlan | null> {
  const known = byId.get(id)
  const then = known === undefined ? null : past.visibleState(known)
  const today = view.metadata(id)
  if (today === null || (scope.kind === 'note' && scope.id !== id)) return null
  const isWithin = (note: NoteMetadata | null): boolean =>
    scope.kind !== 'notebook' ||
    (note?.trashed === false &&
      isInNotebook(fieldsWithDefaults(note.fields).notebook, scope.notebook))
  if (!isWithin(then) && !isWithin(today)) return null
  const isWaiting = hasPendingText(past.ports.documents.pending(id))
  const plan = (kind: PastChange['kind'], target: RestorePlan['target']): RestorePlan => {
    const title = view.summary(id)?.title ?? ''
    const cause = missingCauseOf(then ?? {})
    return { change: { id, title, kind, aspects: [], isWaiting, ...cause }, target }
  }
  if (isUnknown(then?.history)) return plan(then.history, null)
  if (then === null || then.trashed) {
    return today.trashed ? null : plan(then === null ? 'added' : 'recovered', { trashed: true })
  }
  const text = await past.text(then)
  const current = await derived.texts.read(id)
  if (current === null) return null
  if (text === null) return plan('missing', null)
  const now = contentOf(today, current.text)
  const whole = pastContent(then, text, today)
  // When a notebook is restored, a note that was moved into it later only moves back, and keeps its other values.
  const target = isWithin(then) ? whole : { notebook: whole.notebook }
  const aspects = aspectsBetween(now, { ...now, ...target })
  if (aspects.length === 0 && !today.trashed) return null
  const into = today.trashed ? past.timelines.mergedInto(id) : undefined
  const mergedInto = into === undefined ? undefined : view.summary(into)?.title
  const change: PastChange = {
    id,
    title: displayTitleOf(then, text),
    kind: today.trashed ? 'trashed' : 'edited',
    ...(mergedInto !== undefined && { mergedInto }),
    aspects,
    ...(target !== whole && { onlyMovesTo: whole.notebook }),
    isWaiting: isWaiting && aspects.includes('text'),
  }
  return { change, target, isAlone: scope.kind === 'note' || target !== whole, rev: then.rev }
}
