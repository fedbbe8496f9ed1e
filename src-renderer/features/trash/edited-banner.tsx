import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { Button } from '../../ui/button.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { createStoredList } from '../../ui/stored.ts'
import { useLayout, visiblePanes } from '../../workspace/layout-store.ts'
import { useTrash } from '../../workspace/trash.ts'
import { editedInTrash, editedSentence } from './edited-notes.ts'

const titlesMax = 3

/** The notes that the user has chosen to leave in Trash. A later edit is reported again. */
const kept = createStoredList('quire.keptInTrash', (key) => typeof key === 'string')
const keyOf = ({ id, updatedAt }: NoteSummary): string => `${id} ${updatedAt}`

/** Warns of edits that exist only in a trashed note, where nobody would look for them. It stands below the list, apart from the open note. */
export function EditedInTrashBanner() {
  const trash = useTrash()
  const blocked = useReadOnlyReason()
  const edited = useSelected(useNoteStore(), ({ byId }) => editedInTrash(byId))
  const current = useSelected(useBrowse(), (browse) => browse.current)
  const isMainVisible = useSelected(useLayout(), (state) => visiblePanes(state).includes('main'))
  const keptKeys = useStore(kept)
  const isKept = (note: NoteSummary): boolean => keptKeys.includes(keyOf(note))
  // The open note says so above its text, but a narrow window hides it behind the list.
  const inView = isMainVisible ? current : null
  const notes = edited.filter((note) => !isKept(note) && note.id !== inView)
  if (notes.length === 0) return null
  const keep = (): void => kept.set([...edited.filter(isKept), ...notes].map(keyOf))
  return (
    <div className="banner edited-banner" role="status">
      <p>{editedSentence(notes, titlesMax)}</p>
      <Button blocked={blocked} onClick={() => void trash.restore(notes.map(({ id }) => id))}>
        {t('Restore')}
      </Button>
      <Button variant="quiet" onClick={keep}>
        {t('Keep in Trash')}
      </Button>
    </div>
  )
}
