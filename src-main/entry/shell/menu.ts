import type { MenuItemConstructorOptions } from 'electron'
import { isSafeShortcut, type System } from '../../../src-shared/basics/shortcut-rules.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type CommandId, entryOf, isCommandId } from '../../../src-shared/ipc/commands.ts'
import type { ChangedShortcuts, DesktopOptions } from '../../../src-shared/ipc/desktop.ts'
import { type Group, menuBar } from './menu-layout.ts'
import { withMnemonics } from './mnemonics.ts'
import { type ShellItemActions, type ShellItemId, shellItems } from './shell-items.ts'

type Item = MenuItemConstructorOptions

export interface MenuState {
  readonly options: DesktopOptions
  readonly shortcuts: ChangedShortcuts
  /** Default: true. */
  readonly canMinimize?: boolean
}

export interface MenuActions extends ShellItemActions {
  run(id: CommandId): void
}

/** What the items of a layout are made from. */
export interface ItemContext {
  readonly platform: string
  readonly shortcuts: ChangedShortcuts
  readonly shellItems: Partial<Record<ShellItemId, Item | null>>
  run(id: CommandId): void
}

/** On macOS, text fields get these keys only through the menu. */
const fieldCommands: readonly string[] = ['edit.undo', 'edit.redo']

const systems: Readonly<Record<string, System>> = { darwin: 'macos', win32: 'windows' }

/** macOS adds to these menus: the list of windows, the search field. */
const menuRoles: Readonly<Record<string, Item['role']>> = {
  'menu.app': 'appMenu',
  'menu.window': 'windowMenu',
  'menu.help': 'help',
}

/** The menu bar: the palette's commands, and the desktop's own items. */
export function menuTemplate(platform: string, state: MenuState, actions: MenuActions): Item[] {
  const isMac = platform === 'darwin'
  const menus = itemsOf(menuBar(isMac), {
    platform,
    shortcuts: state.shortcuts,
    shellItems: {
      ...shellItems(isMac, state.options, actions),
      ...(state.canMinimize === false && { minimize: null }),
    },
    run: actions.run,
  })
  return withMnemonics(menus, platform)
}

export function itemsOf(group: Group, context: ItemContext): Item[] {
  return group.flatMap((row): Item | Item[] => {
    if (typeof row !== 'string') {
      const { id, label, groups } = row
      const role = menuRoles[id]
      const submenu = joinWithSeparators(groups.map((each) => itemsOf(each, context)))
      return { id, label, submenu, ...(role === undefined ? {} : { role }) }
    }
    if (isCommandId(row)) return commandItem(row, context)
    const item = context.shellItems[row]
    return item ? { ...item, id: row } : []
  })
}

/** Puts a line between the groups that are not empty. */
export function joinWithSeparators(groups: readonly (readonly Item[])[]): Item[] {
  return groups
    .filter((group) => group.length > 0)
    .flatMap((group, at): readonly Item[] => (at === 0 ? group : [{ type: 'separator' }, ...group]))
}

function commandItem(id: CommandId, { platform, shortcuts, run }: ItemContext): Item {
  const command = entryOf(id)
  // The stored changes may be an earlier release's, until a window has sent its own.
  const isChanged =
    Object.hasOwn(shortcuts, id) &&
    isSafeShortcut(id, shortcuts[id] ?? null, systems[platform] ?? 'linux')
  const accelerator = isChanged ? shortcuts[id] : command.accelerator
  const isMac = platform === 'darwin'
  // On Windows Ctrl+Alt is also AltGr. Only the page sees whether the key typed a character.
  const mayType = platform === 'win32' && /Ctrl\+Alt\+(?:Shift\+)?.$/.test(accelerator ?? '')
  const isRegistered =
    (command.keys === 'everywhere' && !mayType) || (isMac && fieldCommands.includes(id))
  // Shortcuts that mean something else while typing must reach the page. Windows and Linux can show a shortcut without
  // registering it; macOS registers every shortcut that it shows.
  return {
    id,
    label: t(command.label),
    ...(accelerator && (isRegistered || !isMac) ? { accelerator } : {}),
    registerAccelerator: isRegistered,
    click: () => run(id),
  }
}

/** Disables these commands in a menu's items, and each submenu in which nothing is left. */
export function enableItems(
  items: readonly Electron.MenuItem[],
  disabled: ReadonlySet<CommandId>,
): void {
  for (const item of items) {
    const rows = item.submenu?.items.filter(({ type }) => type !== 'separator') ?? []
    enableItems(rows, disabled)
    if (rows.length > 0) item.enabled = rows.some(({ enabled }) => enabled)
    else if (isCommandId(item.id)) item.enabled = !disabled.has(item.id)
  }
}
