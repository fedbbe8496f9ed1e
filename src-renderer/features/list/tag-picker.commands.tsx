import { t } from '../../../src-shared/i18n/translate.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { sidebarCountsOf } from '../../notes/browse.ts'
import { tagProblem } from '../../notes/name-problems.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useOrganize } from '../../notes/organize.ts'
import { useSelection } from '../../notes/selection.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'
import { requestInPane } from '../../workspace/command-needs.ts'
import type { Services } from '../../workspace/services.ts'

export function commands(services: Services): CommandTable {
  const { selection, layout, dialogs } = services
  return {
    'note.tags': () => {
      if (selection.picked.get().size <= 1) return requestInPane('note.tags', services)
      layout.showNotes('main')
      dialogs.open(TagPicker)
    },
  }
}

/** Adds a tag to all selected notes, or removes it from all. */
function TagPicker({ onClose }: DialogProps) {
  const selection = useSelection()
  const organize = useOrganize()
  const { byId } = useStore(useNoteStore())
  const ids = selection.chosen()
  const toggle = (tag: string) => () => organize.tag(ids, tag, 'toggles')
  const choices = (typed: string): readonly PickerItem[] => {
    const name = typed.trim().replace(/^#+/, '')
    const known = sidebarCountsOf(byId).tags
    const found = known.filter(({ tag }) => tag.toLowerCase().includes(name.toLowerCase()))
    const hasAll = (tag: string) =>
      ids.every((id) => byId.get(id)?.tags.some((other) => isSameName(other, tag)))
    const isNew = name !== '' && !known.some(({ tag }) => isSameName(tag, name))
    const label = t('New tag “{name}”', { name })
    const made = { key: name, label, blocked: tagProblem(name), run: toggle(name) }
    return [
      ...found.map(({ tag }) => ({
        key: tag,
        label: `#${escapeBidi(tag)}`,
        hint: hasAll(tag) ? t('Remove') : '',
        run: toggle(tag),
      })),
      ...(isNew ? [made] : []),
    ]
  }
  return (
    <Picker
      title={t('Tag {count, plural, one {# note} other {# notes}}', { count: ids.length })}
      placeholder={t('Tag…')}
      choices={choices}
      nothing={() => t('No tags yet. Type a name to create one.')}
      onClose={onClose}
    />
  )
}
