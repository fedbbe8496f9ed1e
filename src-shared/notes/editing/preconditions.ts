/** Pending commands that depend on what their author saw: purges, uses of a notebook or tag name, and the moves of a rename. */
import { editedTags } from '../replicated/apply.ts'
import type { NoteCommand } from '../replicated/command.ts'
import type { Note } from '../replicated/note.ts'
import { isChangedByOthers, touchedAt } from '../replicated/purging.ts'
import type { Rename } from '../replicated/renaming.ts'
import type { Document } from './document.ts'
import { emptyCommand } from './empty-command.ts'
import type { PendingNote } from './pending.ts'

/** Whether the command names a notebook or a tag, so that a rename may concern it. */
export function usesNames(command: NoteCommand): boolean {
  switch (command.kind) {
    case 'note.create':
      return command.tags.length > 0 || command.fields.notebook !== undefined
    case 'note.set':
      return command.field === 'notebook' && command.value !== null
    case 'note.tags':
      return command.add.length + command.remove.length > 0
    default:
      return false
  }
}

export function isMove(command: NoteCommand): boolean {
  return command.replaces !== undefined
}

/** Records in new commands what this device sees now. `lastRename`: the log index of the newest rename that it knows. */
export function withSeen(pending: PendingNote, note: Note | null, lastRename: number): PendingNote {
  const isNew = (command: NoteCommand) =>
    command.seen === undefined && (command.kind === 'note.purge' || usesNames(command))
  if (!pending.commands.some(isNew)) return pending
  const commands = pending.commands.map((command): NoteCommand => {
    if (!isNew(command)) return command
    if (command.kind !== 'note.purge') return { ...command, seen: lastRename }
    if (note?.rev !== pending.base) return { ...command, seen: 0 }
    return { ...command, seen: touchedAt(note), chain: note.chain }
  })
  return { ...pending, commands }
}

/** For commands that move to another log, whose indices mean something else: a purge holds only for the very same note. */
export function inOtherLog(pending: PendingNote, note: Note): PendingNote {
  const commands = pending.commands.map((command) => {
    if (command.kind !== 'note.purge') return command
    return { ...command, seen: command.chain === note.chain ? touchedAt(note) : 0 }
  })
  return { ...pending, commands }
}

export interface Withdrawal {
  readonly document: Document
  /** The purge that was withdrawn, if any. */
  readonly purge: NoteCommand | null
}

/**
 * Withdraws a purge of a note that another device has changed, and moves of a note that no longer has the old name or that one of
 * the applied `renames` has moved. No-ops take their seqs, which the group may have seen.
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
