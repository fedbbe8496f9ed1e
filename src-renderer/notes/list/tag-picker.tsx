import { tagFault } from '../../../src-shared/notes/replicated/command-check.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { count, plainly } from '../../ui/number-format.ts'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'
import { useNotes } from '../notes.ts'
import { placesOf } from './browse.ts'

/** Adds a tag to all selected notes, or removes it from all. */
export function TagPicker() {
  const notes = useNotes()
  const { byId } = useStore(notes.store)
  const ids = notes.organise.chosen()
  const choices = (typed: string): readonly PickerItem[] => {
    const wanted = typed.trim().replace(/^#+/, '')
    const known = placesOf(byId).tags
    const found = known.filter(({ tag }) => tag.toLowerCase().includes(wanted.toLowerCase()))
    const hasAll = (tag: string) =>
      ids.every((id) => byId.get(id)?.tags.some((other) => isSameName(other, tag)))
    const isNew = wanted !== '' && !known.some(({ tag }) => isSameName(tag, wanted))
    const made = { key: wanted, label: `New tag “${wanted}”`, blocked: tagFault(wanted) }
    return [
      ...found.map(({ tag }) => ({
        key: tag,
        label: `#${plainly(tag)}`,
        aside: hasAll(tag) ? 'Take off' : '',
      })),
      ...(isNew ? [made] : []),
    ]
  }
  return (
    <Picker
      title={`Tag ${count(ids.length, 'note')}`}
      placeholder="Tag…"
      choices={choices}
      nothing={() => 'There is no tag yet. Type a name for one.'}
      onChoose={(tag) => void notes.organise.tag(ids, tag, 'toggles')}
      onClose={() => notes.asked.set(null)}
    />
  )
}
