/** Tells when text was deleted for good: a note, or its older versions. */
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import type { NotesState } from '../../logic/replicated/state.ts'

/** Each deletion makes a pair of counts that the group has not had before. */
export interface Deletions {
  readonly notes: number
  /** Of the notes that still exist. */
  readonly versions: number
  /** No deletion has a later log index; 0: there is none. */
  readonly upTo: number
}

export function deletesText(applied: Applied): boolean {
  if (applied.kind !== 'note' || applied.result.kind !== 'applied') return false
  return ['note.purge', 'note.forget'].includes(applied.command.kind)
}

/** A device that has not heard of a deletion, or of a commit, may still propose the deleted text. It changes nothing, but is in the log. */
export function repeatsDeleted(applied: Applied, { notes, purged }: NotesState): boolean {
  if (applied.kind !== 'note' || applied.result.kind === 'applied') return false
  const { noteId } = applied.command
  if (applied.result.kind === 'duplicate' && notes.get(noteId)?.historyStart !== undefined)
    return true
  return purged.has(noteId) && applied.command.kind !== 'note.purge'
}

export function deletionsIn({ notes, purged }: NotesState): Deletions {
  let versions = 0
  let upTo = 0
  for (const { index } of purged.values()) upTo = Math.max(upTo, index)
  for (const { index, historyStart } of notes.values()) {
    if (historyStart === undefined) continue
    versions += historyStart.rev - 1
    upTo = Math.max(upTo, index)
  }
  return { notes: purged.size, versions, upTo }
}
