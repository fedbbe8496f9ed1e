import { t } from '../../../src-shared/i18n/translate.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { notebookRows, sidebarCountsOf } from '../../notes/browse.ts'
import { useNotes } from '../../notes/notes.ts'
import { escapeBidi } from '../../ui/number-format.ts'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'

const noneKey = 'none'
const makeKey = 'make'
const named = 'named:'

/** Moves the selected notes, or the open note, to an existing notebook, a new one, or none. */
export function NotebookPicker() {
  const notes = useNotes()
  const { byId } = useStore(notes.store)
  const ids = notes.organise.chosen()
  const current = new Set(ids.map((id) => byId.get(id)?.notebook ?? null))
  const empty = useStore(notes.organise.empty)
  const choices = (typed: string): readonly PickerItem[] => {
    const entered = typed.trim()
    const all = notebookRows(sidebarCountsOf(byId), empty)
    const found = all.filter(({ path: name }) => name.toLowerCase().includes(entered.toLowerCase()))
    const known: PickerItem[] = found.map(({ path: name, notes: number }) => ({
      key: `${named}${name}`,
      label: escapeBidi(name),
      hint:
        current.size === 1 && current.has(name)
          ? t('Current notebook')
          : t('{count, plural, one {# note} other {# notes}}', { count: number }),
    }))
    const out: PickerItem[] =
      (current.size === 1 && current.has(null)) || entered !== ''
        ? []
        : [{ key: noneKey, label: t('No notebook') }]
    const isNew = entered !== '' && !all.some(({ path: name }) => isSameName(name, entered))
    const made = {
      key: makeKey,
      label: t('New notebook “{name}”', { name: entered }),
      hint: t('Create'),
    }
    return [...known, ...out, ...(isNew ? [made] : [])]
  }
  return (
    <Picker
      title={t('Move to a notebook')}
      placeholder={t('Notebook…')}
      choices={choices}
      nothing={() => t('No notebooks yet. Type a name to create one.')}
      onChoose={(key, typed) => void notes.organise.file(ids, chosen(key, typed))}
      onClose={() => notes.openDialog.set(null)}
    />
  )
}

function chosen(key: string, typed: string): string | null {
  if (key === noneKey) return null
  return key === makeKey ? typed.trim() : key.slice(named.length)
}
