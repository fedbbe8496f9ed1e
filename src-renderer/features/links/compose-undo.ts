/** Makes an extraction, a merge or a heading's rename one step of both the window's undo stack and the note's undo history. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Renamed } from '../../../src-shared/ipc/links.ts'
import { type ErrorMessage, errorMessageOf } from '../../bridge/bridge.ts'
import { withUnchangedQueries, withUpdatedLinks } from '../../notes/rename-notice.ts'
import { type OutsideStep, recordOutsideStep, rewindHistory } from '../../session/outside-steps.ts'
import { whenOpened } from '../../session/when-opened.ts'
import { undoAction } from '../../ui/announce.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import type { Services } from '../../workspace/services.ts'
import { waitUntilSent } from './note-links.ts'
import { historyOwnerOf } from './title-undo.ts'

/** Call it before the device edits the note, and its result afterward, which announces what was done. */
export async function prepareUndo(
  { bridge, notices, sessions }: Pick<Services, 'bridge' | 'notices' | 'sessions'>,
  id: NoteId,
): Promise<(done: string, result: Renamed, about?: readonly NoteId[]) => void> {
  await Promise.all([whenOpened(sessions.open(id)), waitUntilSent(sessions, id)])
  const owner = () => historyOwnerOf(sessions, id)
  const before = owner().state
  return (done, { updated, undo, unchangedQueries }, about) => {
    const text = withUnchangedQueries(withUpdatedLinks(done, updated), unchangedQueries)
    if (undo === null) return notices.notify(text, null, about)
    let isSpent = false
    const takeBack = async (): Promise<ErrorMessage> => {
      isSpent = true
      await waitUntilSent(sessions, id)
      const error = await errorMessageOf(bridge.call('links/undo', { undo }))
      owner().change((state) => rewindHistory(state, step, before))
      return error
    }
    const action = undoAction(() => {
      const undoing = takeBack()
      // The next Ctrl+Z needs the text that comes back.
      keysWaitFor(undoing.then(() => true))
      return undoing
    })
    notices.notify(text, action, about)
    const notice = notices.nextUndo()
    const step: OutsideStep = () => {
      if (isSpent) return false
      isSpent = true
      void notices.undo(notice)
      return true
    }
    owner().change((state) => recordOutsideStep(state, step))
  }
}
