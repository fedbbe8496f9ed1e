import { Check, TriangleAlert } from 'lucide-react'
import { type KeyboardEvent, useId } from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ChangedNote } from '../../../../src-shared/ipc/assistants.ts'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { classes } from '../../../ui/button.tsx'
import { first } from '../../../ui/dialog.tsx'
import { rowForKey } from '../../../ui/keys.ts'
import { useStore } from '../../../ui/store.ts'
import { useScrollIntoView } from '../../../ui/use-scroll-into-view.ts'
import { displayTitle } from '../../../workspace/open-button.tsx'
import { stateLabel } from './wording.ts'

interface ChangedNoteListProps {
  readonly notes: readonly ChangedNote[]
  readonly chosen: number
  readonly onChoose: (id: NoteId) => void
}

/** Lists the notes that an assistant has changed, each with the result of its undo, if any. */
export function ChangedNoteList({ notes, chosen, onChoose }: ChangedNoteListProps) {
  const id = useId()
  const { byId } = useStore(useNoteStore())
  const chosenRow = useScrollIntoView<HTMLDivElement>(chosen)
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = notes[rowForKey(event.key, chosen, notes.length) ?? -1]
    if (next === undefined) return
    event.preventDefault()
    onChoose(next.id)
  }
  return (
    <div
      role="listbox"
      aria-label={t('Changed notes')}
      aria-activedescendant={`${id}-${chosen}`}
      tabIndex={0}
      className="versions"
      onKeyDown={onKeyDown}
      {...first}
    >
      {notes.map((note, at) => (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the keys, as a listbox does.
        // biome-ignore lint/a11y/useFocusableInteractive: the focus stays on the list; aria-activedescendant points here.
        <div
          key={note.id}
          ref={at === chosen ? chosenRow : null}
          id={`${id}-${at}`}
          role="option"
          aria-selected={at === chosen}
          className={classes('version', at === chosen && 'is-chosen')}
          onClick={() => onChoose(note.id)}
        >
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
