import { msg, t } from '../../../src-shared/i18n/translate.ts'
import {
  type CommandId,
  commands as entries,
  isCommandId,
} from '../../../src-shared/ipc/commands.ts'
import { type CommandTable, useCommands } from '../../commands/commands.ts'
import { notebookRows, sidebarCountsOf, titleOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useOrganize } from '../../notes/organize.ts'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { createStoredList } from '../../ui/stored.ts'
import { isHandheld, useLayout } from '../../workspace/layout-store.ts'
import type { Services } from '../../workspace/services.ts'
import { rankCommands, withRecent } from './command-ranking.ts'
import { namedLists } from './named-lists.ts'
import { useIsLoading, useNoteChoices } from './switcher.commands.tsx'

/** Only a few notes are listed below the commands; the switcher lists more. */
const notesMax = 8

/** Other words that find a command. */
const keywords: Partial<Record<CommandId, string>> = {
  'go.calendar': msg('month tomorrow daily note due'),
  'go.week': msg('weekly note review'),
  'go.today': msg('daily note journal'),
  'help.manual': msg('help documentation guide'),
  'look.appearance': msg('theme dark light mode font size accent color line width'),
  'task.date': msg('task time repeat recurring deadline remind me'),
}

/** Names that rank as a label does, so that `daily` finds today's note before "Previous daily note". */
const aliases: Partial<Record<CommandId, string>> = {
  'go.today': msg('Daily note'),
  'note.pdf': msg('Save as PDF…'),
  'note.word': msg('Save as Word…'),
  'note.html': msg('Save as HTML…'),
}

/** The commands that were last chosen here. Those that run by their keys would crowd them out. */
const recent = createStoredList(
  'quire.recent-commands',
  (value): value is CommandId => typeof value === 'string' && isCommandId(value),
)

export function commands({ dialogs }: Services): CommandTable {
  return { 'app.commands': () => dialogs.open(Palette) }
}

/** Lists all commands and, once the user types, matching notebooks, tags and notes too: users look for them all here. */
function Palette({ onClose }: DialogProps) {
  const { has, run, labelOf, keysOf, disabledReason } = useCommands()
  const named = useNoteChoices(notesMax)
  const lists = useListChoices()
  const isLoading = useIsLoading()
  // In the drawer, a command for the open note would change one that the user cannot see.
  const hidesNote = useSelected(useLayout(), (state) => isHandheld(state) && state.pane !== 'main')
  const choices = (typed: string): readonly PickerItem[] => {
    const offered = entries
      .filter(({ id }) => id !== 'app.commands' && has(id))
      .filter(({ needs }) => !hidesNote || (needs !== 'note' && needs !== 'text'))
      .map(({ id, label }) => ({
        id,
        label: labelOf(id),
        // The manual names commands in English, so those names find them in every language.
        otherNames: [label, aliases[id]].flatMap(inBothLanguages),
        keywords: inBothLanguages(keywords[id]),
        blocked: disabledReason(id),
      }))
    const found = rankCommands(offered, typed, recent.get()).map(({ id, label, blocked }) => ({
      key: id,
      label,
      blocked,
      run: () => {
        recent.set(withRecent(recent.get(), id))
        run(id)
      },
      ...(keysOf(id) === null ? {} : { hint: <kbd>{keysOf(id)}</kbd> }),
    }))
    return typed.trim() === '' ? found : [...found, ...lists(typed), ...named(typed)]
  }
  return (
    <Picker
      title={t('Commands')}
      placeholder={t('Type a command or a note’s title…')}
      choices={choices}
      isLoading={isLoading}
      nothing={(typed) => t('No results for “{query}”', { query: typed.trim() })}
      onClose={onClose}
    />
  )
}

function inBothLanguages(english: string | undefined): readonly string[] {
  return english === undefined ? [] : [english, t(english)]
}

function useListChoices(): (typed: string) => readonly PickerItem[] {
  const browse = useBrowse()
  const layout = useLayout()
  const counts = sidebarCountsOf(useStore(useNoteStore()).byId)
  const notebooks = notebookRows(counts, useStore(useOrganize().empty)).map(({ path }) => path)
  const tags = counts.tags.map(({ tag }) => tag)
  return (typed) =>
    namedLists(notebooks, tags, typed).map((filter) => ({
      key: JSON.stringify(filter),
      label: titleOf(filter),
      hint: filter.kind === 'tag' ? t('Show tag') : t('Show notebook'),
      run: () => {
        browse.search('')
        browse.show(filter)
        layout.showNotes('list')
      },
    }))
}
