import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import { useCommands } from '../../commands/commands.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useSelection } from '../../notes/selection.ts'
import { Menu } from '../../ui/menu.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { createService } from '../../ui/service.ts'
import { type Store, useSelected, useStore } from '../../ui/store.ts'

export interface MenuRequest {
  readonly about: 'note' | 'notebook' | 'tag' | 'search' | 'trash' | 'pdfs' | 'sidebar'
  /** Shown before the commands: the PDFs in which a search found its words. */
  readonly pdfs?: readonly MenuItem[]
  /** Shown after the commands. */
  readonly more?: readonly MenuItem[]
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
    ['note.duplicate', 'note.merge', 'note.link', 'note.share', 'note.history', 'note.export'],
    ['collections.move-notes', 'collections.copy-notes'],
    ['note.archive', 'note.trash', 'note.restore', 'note.purge'],
  ],
  notebook: [
    ['note.new', 'notebook.new-inside'],
    ['notebook.pin', 'notebook.rename', 'list.share', 'list.export'],
    ['notebook.remove'],
  ],
  tag: [['tag.pin', 'tag.rename', 'list.share', 'list.export'], ['tag.remove']],
  search: [['search.rename', 'search.remove']],
  trash: [['trash.empty']],
  pdfs: [],
  sidebar: [['sidebar.collapse', 'sidebar.customize']],
}

/** Commands that act on a single note; hidden when several are selected. */
const ofOneNote: ReadonlySet<CommandId> = new Set([
  'tab.detach',
  'tab.detach-beside',
  'note.title',
  'note.duplicate',
  'note.merge',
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

/** Trash's one command stays in sight. The tag's label says why it cannot run. */
const shownDisabled: ReadonlySet<CommandId> = new Set(['trash.empty', 'tag.remove'])

/** Returns a function that lists the items for a kind of target. */
export function useMenuItems(): (target: MenuRequest['about']) => readonly MenuItem[] {
  const { has, menuItem, disabledReason } = useCommands()
  const picked = useStore(useSelection().picked)
  const isInTrash = useSelected(useBrowse(), ({ filter }) => filter.kind === 'trash')
  const isOffered = (id: CommandId) =>
    has(id) &&
    !(picked.size > 1 && ofOneNote.has(id)) &&
    !(isInTrash && changesNote.has(id)) &&
    (shownDisabled.has(id) || disabledReason(id) === null)
  return (target) =>
    about[target]
      .map((group) => group.filter(isOffered))
      .filter((group) => group.length > 0)
      .flatMap((group, index) =>
        group.map((id, at) => ({
          ...menuItem(id),
          isDisabled: disabledReason(id) !== null,
          startsGroup: index > 0 && at === 0,
        })),
      )
}

export function ContextMenu() {
  const opened = useMenu()
  const menu = useStore(opened)
  const picked = useStore(useSelection().picked)
  const itemsAbout = useMenuItems()
  if (menu === null) return null
  const isSeveral = menu.about === 'note' && picked.size > 1
  const label = t('{count, plural, one {# note} other {# notes}}', { count: picked.size })
  const pdfs = isSeveral ? [] : (menu.pdfs ?? [])
  const commands = itemsAbout(menu.about).map((item, at) =>
    at === 0 ? { ...item, startsGroup: pdfs.length > 0 } : item,
  )
  const more = (menu.more ?? []).map((item, at) =>
    at === 0 ? { ...item, startsGroup: commands.length > 0 } : item,
  )
  return (
    <Menu
      label={isSeveral ? label : null}
      at={menu}
      items={[...pdfs, ...commands, ...more]}
      onClose={() => opened.set(null)}
    />
  )
}
