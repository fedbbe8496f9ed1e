/** Cancels pending commands whose precondition no longer holds (see preconditions.ts and moves.ts). */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Rename } from '../../../src-shared/notes/replicated/renaming.ts'
import { editedTags } from '../replicated/apply.ts'
import { isChangedByOthers } from '../replicated/purging.ts'
import type { Document } from './document.ts'
import { isMove } from './preconditions.ts'
import { emptyCommand } from './queue.ts'

export interface Withdrawal {
  readonly document: Document
  /** The purge that was withdrawn, if any. */
  readonly purge: NoteCommand | null
}

/**
 * Withdraws a purge if another device has changed the note since. Withdraws a move (a rename of the note's notebook or tag) if the note
 * no longer has the old name, or if its rename is among the applied `renames`. No-ops take their seqs, which the group may have seen.
 */
export function withdrawOutdated(document: Document, renames: readonly Rename[]): Withdrawal {
  const { note, pending, client } = document
  const isConditional = (command: NoteCommand) => command.kind === 'note.purge' || isMove(command)
  if (note === null || !pending.commands.some(isConditional)) return { document, purge: null }
  let { tags } = note
  let notebook: unknown = note.fields.notebook
  const isOutdated = (command: NoteCommand): boolean => {
    if (command.kind === 'note.purge') return isChangedByOthers(note, client, command.seen ?? 0)
    const { replaces, renameId } = command
    if (renameId !== undefined && renames.some(({ id }) => id === renameId)) return true
    if (command.kind === 'note.tags') {
      if (replaces !== undefined && !tags.includes(replaces)) return true
      tags = editedTags(tags, command)
    } else if (command.kind === 'note.set' && command.field === 'notebook') {
      if (replaces !== undefined && replaces !== notebook) return true
      notebook = command.value
    }
    return false
  }
  const outdated = pending.commands.filter(isOutdated)
  if (outdated.length === 0) return { document, purge: null }
  const commands = pending.commands.map((each) =>
    outdated.includes(each) ? emptyCommand(each) : each,
  )
  return {
    document: { ...document, pending: { ...pending, commands }, proposedSeq: 0 },
    purge: outdated.find(({ kind }) => kind === 'note.purge') ?? null,
  }
}
