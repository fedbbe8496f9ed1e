import type { NoteId } from '../../../src-shared/base/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { Button } from '../../ui/button.tsx'
import { useSelected } from '../../ui/store.ts'
import { useTrash } from '../../workspace/trash.ts'
import { editedInTrash, editedSentence } from './edited-notes.ts'

const titlesMax = 10

interface EditedWarningProps {
  /** The notes that are about to be deleted permanently. */
  readonly ids: readonly NoteId[]
  readonly onClose: () => void
}

/** Names the notes whose latest edits would be deleted unseen. */
export function EditedWarning({ ids, onClose }: EditedWarningProps) {
  const trash = useTrash()
  const edited = useSelected(useNoteStore(), ({ byId }) => editedInTrash(byId))
  const deleted = new Set(ids)
  const notes = edited.filter(({ id }) => deleted.has(id))
  if (notes.length === 0) return null
  const restore = (): void => {
    onClose()
    void trash.restore(notes.map(({ id }) => id))
  }
  return (
    <div className="edited-warning" role="status">
      <p>
        {editedSentence(notes, titlesMax)} {t('Those edits will be deleted too.')}
      </p>
      <Button onClick={restore}>
        {t('Restore {count, plural, one {this note} other {these # notes}}', {
          count: notes.length,
        })}
      </Button>
    </div>
  )
}
