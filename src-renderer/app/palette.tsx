import { t } from '../../src-shared/i18n/translate.ts'
import { commands } from '../../src-shared/ipc/commands.ts'
import { useNoteChoices } from '../features/list/switcher.tsx'
import { useNotes } from '../notes/notes.ts'
import { useCommands } from '../notes/window-context.ts'
import { Picker, type PickerItem } from '../ui/picker.tsx'
import { whereFor } from '../workspace/open-options.ts'

/** Only a few notes are listed below the commands; the switcher lists more. */
const notesMax = 8

interface PaletteProps {
  readonly onClose: () => void
  /** Called when the user chose a note, to reveal the note pane. */
  readonly onNote: () => void
}

/** Lists all commands and, once the user types, matching notes too: users look for both here. */
export function Palette({ onClose, onNote }: PaletteProps) {
  const { run, labelOf, keysOf, disabledReason } = useCommands()
  const notes = useNotes()
  const named = useNoteChoices(notesMax)
  const choices = (typed: string): readonly PickerItem[] => {
    const terms = typed.toLowerCase().split(/\s+/)
    const found = commands
      .filter(({ id }) => id !== 'app.commands')
      .map(({ id, label }) => ({ id, label: labelOf(id), english: label }))
      // The manual names commands in English, so those names find them in every language.
      .filter(({ label, english }) =>
        terms.every((word) => `${label} ${t(english)} ${english}`.toLowerCase().includes(word)),
      )
      .map(({ id, label }) => ({
        key: id,
        label,
        blocked: disabledReason(id),
        ...(keysOf(id) === null ? {} : { hint: <kbd>{keysOf(id)}</kbd> }),
      }))
    if (typed.trim() === '') return found
    const available = found.filter(({ blocked }) => blocked === null)
    return [...available, ...found.filter(({ blocked }) => blocked !== null), ...named(typed)]
  }
  const choose = (key: string, _typed: string, event: Parameters<typeof whereFor>[0]): void => {
    const command = commands.find(({ id }) => id === key)
    if (command !== undefined) return run(command.id)
    onNote()
    notes.openAt(key, { where: whereFor(event) })
  }
  return (
    <Picker
      title={t('Commands')}
      placeholder={t('Type a command or a note’s title…')}
      choices={choices}
      nothing={(typed) => t('No results for “{query}”', { query: typed.trim() })}
      onChoose={choose}
      onClose={onClose}
    />
  )
}
