/** Classifies commands as the actions that "Go back in time" names in its list of recent changes, such as "edited" or "moved". */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { type ActionKind, actionKinds, type BurstAction } from '../../../../src-shared/ipc/past.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'

export function actionOf(command: NoteCommand): ActionKind {
  switch (command.kind) {
    case 'note.create':
      return command.origin === null ? 'created' : 'imported'
    case 'note.change':
      return 'edited'
    case 'note.title':
      return 'renamed'
    case 'note.tags':
      return 'tagged'
    case 'note.trash':
      return 'trashed'
    case 'note.restore':
      return 'restored'
    case 'note.set':
      if (command.field === 'archived' && command.value) return 'archived'
      return command.field === 'notebook' ? 'moved' : 'changed'
    default:
      return 'changed'
  }
}

/**
 * Picks which of two actions on one note is listed: the one that comes first in `actionKinds`. Trashing and then restoring a note
 * counts as a plain change.
 */
export function dominantAction(earlier: ActionKind | undefined, later: ActionKind): ActionKind {
  if (earlier === undefined) return later
  if (earlier === 'trashed' && later === 'restored') return 'changed'
  return actionKinds.indexOf(later) < actionKinds.indexOf(earlier) ? later : earlier
}

export function countActions(byNote: ReadonlyMap<NoteId, ActionKind>): readonly BurstAction[] {
  const ids = [...byNote.keys()]
  return actionKinds.flatMap((kind) => {
    const some = ids.filter((id) => byNote.get(id) === kind)
    return some[0] === undefined ? [] : { kind, notes: some.length, firstNote: some[0] }
  })
}
