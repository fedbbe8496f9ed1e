import { t } from '../../src-shared/i18n/translate.ts'
import { type CommandId, commands } from '../../src-shared/ipc/commands.ts'
import type { MenuRequest } from '../notes/notes.ts'
import { useNotes } from '../notes/notes.ts'
import { useCommands } from '../notes/window-context.ts'
import { Menu } from '../ui/menu.tsx'
import { useStore } from '../ui/store.ts'

/** The commands offered for each kind of target. The palette has the same commands and labels. */
const about: Readonly<Record<MenuRequest['about'], readonly CommandId[]>> = {
  note: [
    'note.pin',
    'note.notebook',
    'note.tags',
    'note.title',
    'note.link',
    'tab.detach',
    'tab.detach-beside',
    'note.window',
    'note.history',
    'note.export',
    'note.trash',
    'note.restore',
    'note.purge',
  ],
  notebook: ['note.new', 'notebook.new', 'notebook.rename', 'list.export', 'notebook.remove'],
  tag: ['tag.rename', 'list.export', 'tag.remove'],
  search: ['search.rename', 'search.remove'],
}

/** Commands that act on a single note; hidden when several are selected. */
const ofOneNote: ReadonlySet<CommandId> = new Set([
  'tab.detach',
  'tab.detach-beside',
  'note.title',
  'note.link',
  'note.window',
  'note.history',
])

export function ContextMenu() {
  const notes = useNotes()
  const { run, labelOf, keysOf, disabledReason } = useCommands()
  const menu = useStore(notes.menu)
  const picked = useStore(notes.organise.picked)
  if (menu === null) return null
  const isSeveral = menu.about === 'note' && picked.size > 1
  const items = commands
    .filter(({ id }) => about[menu.about].includes(id) && !(isSeveral && ofOneNote.has(id)))
    .filter(({ id }) => disabledReason(id) === null)
    .map(({ id }) => ({ key: id, label: labelOf(id), keys: keysOf(id) }))
  return (
    <Menu
      label={
        isSeveral
          ? t('{count, plural, one {# note} other {# notes}}', { count: picked.size })
          : null
      }
      at={menu}
      items={items}
      onChoose={(key) => run(key as CommandId)}
      onClose={() => notes.menu.set(null)}
    />
  )
}
