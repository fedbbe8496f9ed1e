import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import { useCommands } from '../../commands/commands.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useSelection } from '../../notes/selection.ts'
import { Menu } from '../../ui/menu.tsx'
import { createService } from '../../ui/service.ts'
import { type Store, useSelected, useStore } from '../../ui/store.ts'

export interface MenuRequest {
  readonly about: 'note' | 'notebook' | 'tag' | 'search' | 'trash'
  readonly x: number
  readonly y: number
}

/** Position and target of the open context menu. */
export const [useMenu, provideMenu] = createService<Store<MenuRequest | null>>()

/** The groups of commands offered for each kind of target. The palette has the same commands and labels. */
const about: Readonly<Record<MenuRequest['about'], readonly (readonly CommandId[])[]>> = {
  note: [
    ['tab.detach', 'tab.detach-beside', 'note.window'],
    ['note.pin', 'note.title', 'note.tags', 'note.notebook'],
    ['note.duplicate', 'note.link', 'note.history', 'note.export'],
    ['note.archive', 'note.trash', 'note.restore', 'note.purge'],
  ],
  notebook: [
    ['note.new', 'notebook.new-inside'],
    ['notebook.rename', 'list.export'],
    ['notebook.remove'],
  ],
  tag: [['tag.rename', 'list.export'], ['tag.remove']],
  search: [['search.rename', 'search.remove']],
  trash: [['trash.empty']],
}

/** Commands that act on a single note; hidden when several are selected. */
const ofOneNote: ReadonlySet<CommandId> = new Set([
  'tab.detach',
  'tab.detach-beside',
  'note.title',
  'note.duplicate',
  'note.link',
  'note.window',
  'note.history',
])

/** A note in Trash is read-only. */
const changesNote: ReadonlySet<CommandId> = new Set([
  'note.pin',
  'note.title',
  'note.tags',
  'note.notebook',
])

export function ContextMenu() {
  const { menuItem, disabledReason } = useCommands()
  const opened = useMenu()
  const menu = useStore(opened)
  const picked = useStore(useSelection().picked)
  const isInTrash = useSelected(useBrowse(), ({ filter }) => filter.kind === 'trash')
  if (menu === null) return null
  const isSeveral = menu.about === 'note' && picked.size > 1
  const isOffered = (id: CommandId) =>
    !(isSeveral && ofOneNote.has(id)) &&
    !(isInTrash && changesNote.has(id)) &&
    // Trash has a single item, and a menu cannot be empty.
    (menu.about === 'trash' || disabledReason(id) === null)
  const items = about[menu.about]
    .map((group) => group.filter(isOffered))
    .filter((group) => group.length > 0)
    .flatMap((group, index) =>
      group.map((id, at) => ({
        ...menuItem(id),
        isDisabled: disabledReason(id) !== null,
        startsGroup: index > 0 && at === 0,
      })),
    )
  const label = t('{count, plural, one {# note} other {# notes}}', { count: picked.size })
  return (
    <Menu
      label={isSeveral ? label : null}
      at={menu}
      items={items}
      onClose={() => opened.set(null)}
    />
  )
}
