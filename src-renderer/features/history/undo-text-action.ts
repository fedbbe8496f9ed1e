import type { Text } from '@codemirror/state'
import { t } from '../../../src-shared/i18n/translate.ts'
import { difference } from '../../session/difference.ts'
import { dataKindOfState } from '../../session/note-of.ts'
import type { NoteSession } from '../../session/session.ts'
import type { Sessions } from '../../session/sessions.ts'
import { asUndoGroup, mergeUndo } from '../../session/undo-groups.ts'
import type { NoticeAction } from '../../ui/announce.ts'

/**
 * Creates the Undo button of a notice. It reverts the change from `before` to `after`, and keeps what was written since by merging.
 * The Undo shortcut is left to the editor, whose history has that change.
 */
export function undoTextAction(
  sessions: Pick<Sessions, 'change'>,
  session: NoteSession,
  before: Text,
  after: Text,
): NoticeAction {
  const run = (): void =>
    void sessions.change(session, (state) => {
      const target = state.doc.eq(after)
        ? before
        : mergeUndo(after, state.doc, before, dataKindOfState(state))
      return asUndoGroup(state, difference(state.doc, target))
    })
  return { label: t('Undo'), run }
}
