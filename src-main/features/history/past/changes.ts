/** What has changed since a moment, and what restoring would make of each note. */

import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { isUnknown, type PastChange, type RestoreScope } from '../../../../src-shared/ipc/past.ts'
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

export interface Plan {
  readonly change: PastChange
  /** The values to set; the others stay as they are by then. Null: the note is left alone. */
  readonly target: Partial<Content> | null
  /** The other notes of the notebook that it returns to stay as they are today. */
  readonly isAlone?: boolean
}

export function hasWaitingText(document: Document | null): boolean {
  return document?.pending.commands.some(raisesRev) ?? false
}

/** The notes with a command after the moment, applied or pending. */
export function touchedSince(past: PastNotes, { moment }: Collection): ReadonlySet<NoteId> {
  const { machine, documents } = past.ports
  const ids = new Set(Array.from(documents.withPending(), ({ noteId }) => noteId))
  for (const { id, index } of machine.state.notes.values()) if (index > moment.index) ids.add(id)
  return ids
}

/** Null: the note is as it was, or outside the scope. What is in Trash now as then is not compared. */
export async function planOf(
  past: PastNotes,
  { view, derived }: ChangePorts,
  { byId }: Collection,
  scope: RestoreScope,
  id: NoteId,
): Promise<Plan | null> {
  const known = byId.get(id)
  const then = known === undefined ? null : past.shown(known)
  const today = view.metadata(id)
  if (today === null || (scope.kind === 'note' && scope.id !== id)) return null
  const isWithin = (note: NoteMetadata | null): boolean =>
    scope.kind !== 'notebook' ||
    (note?.trashed === false &&
      isInNotebook(fieldsWithDefaults(note.fields).notebook, scope.notebook))
  if (!isWithin(then) && !isWithin(today)) return null
  const isWaiting = hasWaitingText(past.ports.documents.pending(id))
  const plan = (kind: PastChange['kind'], target: Plan['target']): Plan => {
    const title = view.summary(id)?.title ?? ''
    const late = then?.arrivedLater && { arrivedLater: then.arrivedLater }
    return { change: { id, title, kind, aspects: [], isWaiting, ...late }, target }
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
  // A note that has come into the notebook only leaves it again.
  const target = isWithin(then) ? whole : { notebook: whole.notebook }
  const aspects = aspectsBetween(now, { ...now, ...target })
  if (aspects.length === 0 && !today.trashed) return null
  const change: PastChange = {
    id,
    title: displayTitleOf(then, text),
    kind: today.trashed ? 'trashed' : 'edited',
    aspects,
    ...(target !== whole && { onlyMovesTo: whole.notebook }),
    isWaiting: isWaiting && aspects.includes('text'),
  }
  return { change, target, isAlone: scope.kind === 'note' || target !== whole }
}
