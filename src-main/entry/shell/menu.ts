import type { MenuItemConstructorOptions } from 'electron'
import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import { type CommandEntry, type CommandId, commands } from '../../../src-shared/ipc/commands.ts'
import type {
  ChangedShortcuts,
  DesktopOptionName,
  DesktopOptions,
} from '../../../src-shared/ipc/desktop.ts'

export interface MenuState {
  readonly options: DesktopOptions
  readonly shortcuts: ChangedShortcuts
}

export interface MenuActions {
  run(id: CommandId): void
  turn(name: DesktopOptionName, on: boolean): void
  quickNote(): void
  about(): void
  licences(): void
  notesFolder(): void
}

type Item = MenuItemConstructorOptions
type Command = CommandEntry & { readonly id: CommandId }

const separator: Item = { type: 'separator' }
/** On macOS this command belongs in the app menu. */
const settingsCommand: string = 'settings.open'
/** On macOS, text fields get these keys only through the menu. */
const fieldCommands: readonly string[] = ['edit.undo', 'edit.redo']

/**
 * Builds the native menu from the palette's command table, plus the desktop-only items. Roles get labels too, because Electron's
 * own are always English.
 */
export function menuTemplate(platform: string, state: MenuState, actions: MenuActions): Item[] {
  const isMac = platform === 'darwin'
  const items = appItems(isMac, state.options, actions)
  const itemsOf = (isIncluded: (command: Command) => boolean): Item[] =>
    commands.filter(isIncluded).map((command) => item(command, platform, state.shortcuts, actions))
  const isInAppMenu = ({ id }: Command): boolean => isMac && id === settingsCommand
  const titles: readonly (readonly [CommandEntry['menu'], string])[] = [
    ['file', tIn('menu', 'File')],
    ['edit', tIn('menu', 'Edit')],
    ['note', tIn('menu', 'Note')],
    ['format', tIn('menu', 'Format')],
    ['view', tIn('menu', 'View')],
    ['devices', t('Devices')],
  ]
  const menus = titles.map(([menu, label]) => ({
    label,
    submenu: [
      ...itemsOf((command) => command.menu === menu && !isInAppMenu(command)),
      ...(items[menu] ?? []),
    ],
  }))
  const mac = isMac ? [appMenu(itemsOf(isInAppMenu))] : []
  return [...mac, ...menus, windowMenu(isMac), helpMenu(isMac, actions)]
}

function item(
  command: Command,
  platform: string,
  changed: ChangedShortcuts,
  actions: MenuActions,
): Item {
  const accelerator = Object.hasOwn(changed, command.id) ? changed[command.id] : command.accelerator
  const isMac = platform === 'darwin'
  // On Windows Ctrl+Alt is also AltGr. Only the page sees whether the key typed a character.
  const mayType = platform === 'win32' && /Ctrl\+Alt\+(?:Shift\+)?.$/.test(accelerator ?? '')
  const isRegistered =
    (command.keys === 'everywhere' && !mayType) || (isMac && fieldCommands.includes(command.id))
  // Shortcuts that mean something else while typing must reach the page. Windows and Linux can show a shortcut without
  // registering it; macOS registers every shortcut that it shows.
  return {
    id: command.id,
    label: t(command.label),
    ...(accelerator && (isRegistered || !isMac) ? { accelerator } : {}),
    registerAccelerator: isRegistered,
    click: () => actions.run(command.id),
  }
}

/** The role's own keys on macOS are ⌥⇧⌘V. */
export function pastePlainItem(): Item {
  const label = t('Paste as plain text')
  return { role: 'pasteAndMatchStyle', label, accelerator: 'CmdOrCtrl+Shift+V' }
}

type AppItems = Partial<Record<CommandEntry['menu'], readonly Item[]>>

function appItems(isMac: boolean, options: DesktopOptions, actions: MenuActions): AppItems {
  const toggle = (name: DesktopOptionName, label: string): Item[] => {
    const checked = options[name]
    if (checked === null) return []
    const click: Item['click'] = (clicked) => actions.turn(name, clicked.checked)
    return [{ id: `switch.${name}`, type: 'checkbox', label, checked, click }]
  }
  const keys = options.quickNoteKeysLabel
  return {
    file: [
      separator,
      { id: 'quick-note', label: t('Quick note'), click: () => actions.quickNote() },
      ...toggle('quickNoteKeys', t('Quick note shortcut ({keys})', { keys })),
      separator,
      ...toggle('keepsRunning', t('Keep running when the window is closed')),
      ...toggle('atLogin', t('Start at login')),
      separator,
      // Only on macOS does the Window menu lack a Close item.
      isMac
        ? { role: 'close', label: t('Close window') }
        : { role: 'quit', label: t('Quit Quire') },
    ],
    edit: [
      separator,
      { role: 'cut', label: t('Cut') },
      { role: 'copy', label: t('Copy') },
      { role: 'paste', label: t('Paste') },
      pastePlainItem(),
      { role: 'selectAll', label: t('Select all') },
      ...toggle('spelling', t('Check spelling')),
    ],
    view: [
      separator,
      { role: 'zoomIn', label: t('Zoom in') },
      // The plus key without Shift, as in browsers.
      { role: 'zoomIn', label: t('Zoom in'), accelerator: 'CommandOrControl+=', visible: false },
      { role: 'zoomOut', label: t('Zoom out') },
      { role: 'resetZoom', label: t('Actual size') },
      separator,
      { role: 'togglefullscreen', label: t('Toggle full screen') },
    ],
  }
}

function appMenu(settings: readonly Item[]): Item {
  return {
    role: 'appMenu',
    submenu: [
      { role: 'about', label: t('About Quire') },
      separator,
      ...settings,
      separator,
      { role: 'services', label: t('Services') },
      separator,
      { role: 'hide', label: t('Hide Quire') },
      { role: 'hideOthers', label: t('Hide others') },
      { role: 'unhide', label: t('Show all') },
      separator,
      { role: 'quit', label: t('Quit Quire') },
    ],
  }
}

function windowMenu(isMac: boolean): Item {
  const rest: Item[] = isMac
    ? [
        { role: 'zoom', label: tIn('window', 'Zoom') },
        separator,
        { role: 'front', label: t('Bring all to front') },
      ]
    : [{ role: 'close', label: t('Close window') }]
  return {
    role: 'windowMenu',
    label: tIn('menu', 'Window'),
    submenu: [{ role: 'minimize', label: t('Minimize') }, ...rest],
  }
}

function helpMenu(isMac: boolean, actions: MenuActions): Item {
  return {
    role: 'help',
    label: tIn('menu', 'Help'),
    submenu: [
      { label: t('Open data folder'), click: () => actions.notesFolder() },
      { label: t('Licenses'), click: () => actions.licences() },
      ...(isMac ? [] : [{ label: t('About Quire'), click: () => actions.about() }]),
    ],
  }
}
