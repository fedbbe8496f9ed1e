import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { isSameName } from '../../src-shared/notes/scope.ts'
import { escapeBidi } from '../ui/bidi.ts'
import type { DialogProps } from '../ui/dialog.tsx'
import { Picker, type PickerItem } from '../ui/picker.tsx'
import { useStore } from '../ui/store.ts'
import { useNoteStore } from './notes-store.ts'
import { useNotebookRows, useOrganize } from './organize.ts'

/** Moves the notes to an existing notebook, a new one, or none. */
export function NotebookPicker({
  ids,
  onClose,
}: DialogProps & { readonly ids: readonly NoteId[] }) {
  const organize = useOrganize()
  const { byId } = useStore(useNoteStore())
  const current = new Set(ids.map((id) => byId.get(id)?.notebook ?? null))
  const notebooks = useNotebookRows()
  const moveTo = (notebook: string | null) => () => organize.file(ids, notebook)
  const choices = (typed: string): readonly PickerItem[] => {
    const entered = typed.trim()
    const found = notebooks.filter(({ path: name }) =>
      name.toLowerCase().includes(entered.toLowerCase()),
    )
    const known: PickerItem[] = found.map(({ path: name, notes: number }) => ({
      key: `named:${name}`,
      run: moveTo(name),
      label: escapeBidi(name),
      hint:
        current.size === 1 && current.has(name)
          ? t('Current notebook')
          : t('{count, plural, one {# note} other {# notes}}', { count: number }),
    }))
    const out: PickerItem[] =
      (current.size === 1 && current.has(null)) || entered !== ''
        ? []
        : [{ key: 'none', label: t('No notebook'), run: moveTo(null) }]
    const isNew = entered !== '' && !notebooks.some(({ path: name }) => isSameName(name, entered))
    const label = t('New notebook “{name}”', { name: entered })
    const made = { key: 'new', label, hint: t('Create'), run: moveTo(entered) }
    return [...known, ...out, ...(isNew ? [made] : [])]
  }
  return (
    <Picker
      title={t('Move to a notebook')}
      placeholder={t('Notebook…')}
      choices={choices}
      nothing={() => t('No notebooks yet. Type a name to create one.')}
      onClose={onClose}
    />
  )
}
