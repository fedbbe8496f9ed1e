/** When a stored draft has no more use. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { changedItems, type Draft, tagIn } from '../../../src-shared/ipc/drafts.ts'
import { hasName } from '../../../src-shared/notes/scope.ts'
import { textsOf } from '../../../src-shared/properties/property-edits.ts'
import { readProperties } from '../../../src-shared/properties/property-model.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { TextEviction } from '../../core/state/text-eviction.ts'

export interface DraftNotes {
  readonly machine: Pick<StateMachine, 'state'>
  readonly documents: Pick<Documents, 'pending' | 'whenDurable'>
  readonly texts: Pick<TextEviction, 'load'>
  readonly view: Pick<NotesView, 'metadata' | 'summary' | 'detail'>
}

/** A new card becomes a note with the draft's id. */
function noteOf({ id, note, field }: Draft): NoteId | null {
  return field.kind === 'card' ? id : note
}

/** A note that is only unknown may still arrive. */
export function isPurged({ view, machine, documents }: DraftNotes, draft: Draft): boolean {
  const isGone = (id: NoteId | null): boolean => {
    if (id === null || view.metadata(id) !== null) return false
    return machine.state.purged.has(id) || documents.pending(id) !== null
  }
  return isGone(draft.note) || isGone(noteOf(draft))
}

/** Whether its note durably has what was typed. A window can end between saving a draft and removing it. */
export async function isSaved(notes: DraftNotes, draft: Draft): Promise<boolean> {
  const id = noteOf(draft)
  if (id === null || !(await isInNote(notes, id, draft))) return false
  await notes.documents.whenDurable(id)
  return true
}

async function isInNote(notes: DraftNotes, id: NoteId, { field, text }: Draft): Promise<boolean> {
  const note = notes.view.summary(id)
  if (note === null) return false
  const typed = text.trim()
  switch (field.kind) {
    case 'title':
      return typed === '' ? note.titleDerived : note.title === typed
    case 'tag':
      return hasName(note.tags, tagIn(typed))
    case 'property-name': {
      const values = await valuesOf(notes, id)
      return values.has(typed) && !values.has(field.name)
    }
    case 'property-value': {
      const value = (await valuesOf(notes, id)).get(field.name)?.join('\n')
      return value === typed || (field.type === 'number' && value === typed.replace(',', '.'))
    }
    case 'property-items': {
      const items = (await valuesOf(notes, id)).get(field.name) ?? []
      const { add, remove } = changedItems(field.replaced, text)
      const isListed = (item: string): boolean => items.includes(item)
      return add.every(isListed) && !remove.some(isListed)
    }
    case 'card':
      return true
    case 'other':
      return false
  }
}

async function valuesOf(
  { texts, view }: DraftNotes,
  id: NoteId,
): Promise<ReadonlyMap<string, readonly string[]>> {
  await texts.load(id)
  const note = view.detail(id)
  const properties = readProperties(note?.draft ?? note?.body ?? '')?.list ?? []
  return new Map(properties.map((property) => [property.name, textsOf(property)]))
}
