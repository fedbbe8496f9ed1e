/**
 * Keeps a note's undo history right when the device takes back a title that was typed here. The device's edit arrives like anyone
 * else's, so the history would undo the typing once more, and add the former title to itself.
 */
import type { EditorState, Transaction } from '@codemirror/state'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { ErrorMessage } from '../../bridge/bridge.ts'
import { difference } from '../../session/difference.ts'
import { earlierStates } from '../../session/outside-steps.ts'
import type { Sessions } from '../../session/sessions.ts'
import { type HistoryOwner, historyOwner, takeOver } from '../../session/shared-history.ts'
import { asUndoGroup } from '../../session/undo-groups.ts'
import { whenOpened } from '../../session/when-opened.ts'

export function historyOwnerOf(sessions: Pick<Sessions, 'open'>, id: NoteId): HistoryOwner {
  const session = sessions.open(id)
  return historyOwner(session.state) ?? session
}

/** `undo` asks the device. Call it when the device has all that was typed. */
export async function undoTypedTitle(
  sessions: Pick<Sessions, 'open'>,
  id: NoteId,
  undo: () => Promise<ErrorMessage>,
): Promise<ErrorMessage> {
  await whenOpened(sessions.open(id))
  const before = historyOwnerOf(sessions, id).state
  const error = await undo()
  if (error === null) historyOwnerOf(sessions, id).change((state) => asOwnEdit(state, before))
  return error
}

/** If Undo leads from `before` to this text, those steps count as undone. Otherwise the change is a new step. */
function asOwnEdit(state: EditorState, before: EditorState): Transaction {
  if (state.doc.eq(before.doc)) return state.update()
  const owned =
    earlierStates(before).find(({ doc }) => doc.eq(state.doc)) ??
    asUndoGroup(before, difference(before.doc, state.doc)).state
  return state.update({ effects: takeOver(state, owned) })
}
