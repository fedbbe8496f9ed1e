import { Check, TriangleAlert } from 'lucide-react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ChangedNote } from '../../../../src-shared/ipc/assistants.ts'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { useStore } from '../../../ui/store.ts'
import { displayTitle } from '../../../workspace/open-button.tsx'
import { useListbox } from '../use-listbox.ts'
import { stateLabel } from './wording.ts'

interface ChangedNoteListProps {
  readonly notes: readonly ChangedNote[]
  readonly chosen: number
  readonly onChoose: (at: number) => void
}

/** Lists the notes that an assistant has changed, each with the result of its undo, if any. */
export function ChangedNoteList({ notes, chosen, onChoose }: ChangedNoteListProps) {
  const { byId } = useStore(useNoteStore())
  const { list, option } = useListbox(t('Changed notes'), notes.length, chosen, onChoose)
  return (
    <div {...list}>
      {notes.map((note, at) => (
        <div key={note.id} {...option(at)}>
          <span className="version-when" dir="auto">
            {displayTitle(note.title)}
          </span>
          <span className="version-who">
            {note.undo === 'conflict' ? (
              <TriangleAlert className="is-conflict" size={13} aria-hidden />
            ) : (
              note.undo !== null && <Check size={13} aria-hidden />
            )}
            {stateLabel(note, byId.get(note.id)?.trashed === true)}
          </span>
        </div>
      ))}
    </div>
  )
}
