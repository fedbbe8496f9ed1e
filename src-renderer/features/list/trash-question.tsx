import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { Confirm } from '../../ui/confirm.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import type { Dialogs } from '../../ui/dialogs.tsx'
import { useSelected } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import { useTrash } from '../../workspace/trash.ts'

interface TrashQuestionProps extends DialogProps {
  readonly ids: readonly NoteId[]
}

/** The Delete key also edits text, so in the list it only asks. */
export function askToTrash(dialogs: Dialogs, ids: readonly NoteId[]): void {
  dialogs.open((props) => <TrashQuestion {...props} ids={ids} />)
}

function TrashQuestion({ ids, onClose }: TrashQuestionProps) {
  const trash = useTrash()
  const [id = '', ...others] = ids
  const title = useSelected(useNoteStore(), ({ byId }) => byId.get(id)?.title ?? '')
  const isSingle = others.length === 0
  return (
    <Confirm
      destroys
      onClose={onClose}
      title={t('Move {count, plural, one {# note} other {# notes}} to Trash?', {
        count: ids.length,
      })}
      confirmLabel={t('Move to Trash')}
      onConfirm={() => void (isSingle ? trash.trash(id) : trash.trashAll(ids))}
    >
      <p>
        {isSingle
          ? t('“{title}” will be moved to Trash on all your devices. You can restore it later.', {
              title: displayTitle(title),
            })
          : t(
              'The selected notes will be moved to Trash on all your devices. You can restore them later.',
            )}
      </p>
    </Confirm>
  )
}
