import { plainly } from '../../ui/number-format.ts'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'
import { relativeTime, useNow } from '../../ui/time.ts'
import { useNotes } from '../notes.ts'
import { notesNamed } from './browse.ts'

const shownMax = 50
const makeKey = 'new'

/** The notes that match the typed text, in list order. */
export function useNoteChoices(max = shownMax): (typed: string) => readonly PickerItem[] {
  const { byId } = useStore(useNotes().store)
  const now = useNow()
  return (typed) =>
    notesNamed(byId, typed)
      .slice(0, max)
      .map((note) => ({
        key: note.id,
        label: note.title === '' ? 'Empty note' : plainly(note.title),
        aside: relativeTime(note.updatedAt, now),
      }))
}

/** Opens a note by part of its title, or creates a note with that title. */
export function Switcher({
  onClose,
  onChosen,
}: {
  readonly onClose: () => void
  readonly onChosen: () => void
}) {
  const notes = useNotes()
  const named = useNoteChoices()
  const choices = (typed: string): readonly PickerItem[] => {
    const found = named(typed)
    if (typed.trim() === '') return found
    return [...found, { key: makeKey, label: `New note “${typed.trim()}”`, aside: 'Create' }]
  }
  const choose = (key: string, typed: string): void => {
    onChosen()
    if (key === makeKey) notes.newNote(`# ${typed.trim()}\n\n`)
    else notes.open(key, 'text')
  }
  return (
    <Picker
      title="Go to note"
      placeholder="Go to note…"
      choices={choices}
      nothing={() => 'No notes yet.'}
      onChoose={choose}
      onClose={onClose}
    />
  )
}
