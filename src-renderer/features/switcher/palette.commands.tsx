import { t } from '../../../src-shared/i18n/translate.ts'
import { commands as entries } from '../../../src-shared/ipc/commands.ts'
import { type CommandTable, useCommands } from '../../commands/commands.ts'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import type { Services } from '../../workspace/services.ts'
import { useNoteChoices } from './switcher.commands.tsx'

/** Only a few notes are listed below the commands; the switcher lists more. */
const notesMax = 8

export function commands({ dialogs }: Services): CommandTable {
  return { 'app.commands': () => dialogs.open(Palette) }
}

/** Lists all commands and, once the user types, matching notes too: users look for both here. */
function Palette({ onClose }: DialogProps) {
  const { run, labelOf, keysOf, disabledReason } = useCommands()
  const named = useNoteChoices(notesMax)
  const choices = (typed: string): readonly PickerItem[] => {
    const terms = typed.toLowerCase().split(/\s+/)
    const found = entries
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
        run: () => run(id),
        ...(keysOf(id) === null ? {} : { hint: <kbd>{keysOf(id)}</kbd> }),
      }))
    if (typed.trim() === '') return found
    const available = found.filter(({ blocked }) => blocked === null)
    return [...available, ...found.filter(({ blocked }) => blocked !== null), ...named(typed)]
  }
  return (
    <Picker
      title={t('Commands')}
      placeholder={t('Type a command or a note’s title…')}
      choices={choices}
      nothing={(typed) => t('No results for “{query}”', { query: typed.trim() })}
      onClose={onClose}
    />
  )
}
