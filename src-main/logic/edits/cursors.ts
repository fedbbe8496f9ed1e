/**
 * Devices exchange cursor positions in the committed text at a revision. Pending changes exist on one device only, so the sender
 * maps positions back through its own, and the receiver maps them forward through its own.
 */

import type { Cursor } from '../../../src-shared/ipc/steps.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Document } from './document.ts'
import { mapPosition, positionBefore } from './text.ts'
import { stepsSince } from './window-steps.ts'

/** In the committed text at `rev`. */
export interface CommittedCursors {
  readonly rev: number
  readonly cursors: readonly Cursor[]
}

/** In the text on screen at `version`. */
export interface ScreenCursors {
  readonly version: number
  readonly cursors: readonly Cursor[]
}

/**
 * Maps cursors to the document's newest version. A cursor moves past text that its owner inserted at its position. Returns null if the
 * steps since `version` are no longer known.
 */
export function advanceCursors(
  document: Document,
  { version, cursors }: ScreenCursors,
  isOwner: (author: string) => boolean,
): ScreenCursors | null {
  const missed = stepsSince(document, version)
  if (missed === null) return null
  const forward = (at: number) =>
    missed.reduce(
      (to, { author, changes }) => mapPosition(changes, to, isOwner(author) ? 1 : -1),
      at,
    )
  return { version: document.version, cursors: mapCursors(cursors, forward) }
}

/** Maps cursors from a window's `version` to the committed text. Null if that version is no longer known. */
export function toCommitted(
  document: Document,
  version: number,
  cursors: readonly Cursor[],
): CommittedCursors | null {
  const missed = stepsSince(document, version)
  if (missed === null) return null
  const pending = changesOf(document.pending.commands).toReversed()
  const mapped = mapCursors(cursors, (at) => {
    let position = at
    for (const { changes } of missed) position = mapPosition(changes, position, -1)
    for (const changes of pending) position = positionBefore(changes, position)
    return position
  })
  return { rev: document.pending.base, cursors: mapped }
}

/** Maps remote cursors to the text on screen. Null if the changes from `rev` to our revision are not known. */
export function toScreen(
  document: Document,
  client: string,
  { rev, cursors }: CommittedCursors,
): readonly Cursor[] | null {
  const { note, pending, text } = document
  if (note === null || rev > pending.base) return null
  const since = note.recent.filter((change) => change.rev > rev && change.rev <= pending.base)
  if (since.length !== pending.base - rev) return null
  const waiting = changesOf(pending.commands)
  return mapCursors(cursors, (at) => {
    let position = at
    // A cursor moves past its owner's insertions, and stays before the insertions of other devices.
    for (const change of since) {
      position = mapPosition(change.changes, position, change.client === client ? 1 : -1)
    }
    for (const changes of waiting) position = mapPosition(changes, position, -1)
    return Math.min(position, text.length)
  })
}

export function changesOf(commands: readonly NoteCommand[]) {
  return commands.flatMap((command) => (command.kind === 'note.change' ? [command.changes] : []))
}

export function mapCursors(
  cursors: readonly Cursor[],
  move: (at: number) => number,
): readonly Cursor[] {
  return cursors.map(({ anchor, head }) => {
    const moved = move(head)
    return { anchor: anchor === head ? moved : move(anchor), head: moved }
  })
}
