import type { MenuItemConstructorOptions } from 'electron'
import { type CommandEntry, type CommandId, commands } from '../../src-shared/ipc/commands.ts'

/** Settings that only the desktop app has. */
export interface Switches {
  readonly keepsRunning: boolean
  readonly atLogin: boolean
  readonly quickNoteKeys: boolean
  /** Null: the system checks spelling by itself. */
  readonly spelling: boolean | null
}

export interface MenuActs {
  run(id: CommandId): void
  turn(name: keyof Switches, on: boolean): void
  quickNote(): void
  about(): void
  licences(): void
  notesFolder(): void
}

type Item = MenuItemConstructorOptions

const titles: readonly (readonly [CommandEntry['menu'], string])[] = [
  ['file', 'File'],
  ['edit', 'Edit'],
  ['note', 'Note'],
  ['format', 'Format'],
  ['view', 'View'],
  ['devices', 'Devices'],
]

/** Builds the native menu from the palette's command table, plus the desktop-only items. */
export function menuTemplate(platform: string, switches: Switches, acts: MenuActs): Item[] {
  const isMac = platform === 'darwin'
  const own = ownItems(platform, switches, acts)
  const menus = titles.map(([menu, label]) => ({
    label,
    submenu: [
      ...commands
        .filter((command) => command.menu === menu)
        .map((command) => item(command, isMac, acts)),
      ...(own[menu] ?? []),
    ],
  }))
  const mac: Item[] = isMac ? [{ role: 'appMenu' }] : []
  return [...mac, ...menus, { role: 'windowMenu' }, helpMenu(isMac, acts)]
}

function item(
  command: CommandEntry & { readonly id: CommandId },
  isMac: boolean,
  acts: MenuActs,
): Item {
  const isEverywhere = command.keys === 'everywhere'
  // Shortcuts that mean something else while typing must reach the page. Windows and Linux can show a shortcut without
  // registering it; macOS intercepts every shortcut that it shows.
  const isShown = command.accelerator !== null && (isEverywhere || !isMac)
  return {
    id: command.id,
    label: command.label,
    ...(isShown ? { accelerator: command.accelerator } : {}),
    registerAccelerator: isEverywhere,
    click: () => acts.run(command.id),
  }
}

type OwnItems = Partial<Record<CommandEntry['menu'], readonly Item[]>>

/** The shortcut with each platform's key names; elsewhere the key is called Super. */
const quickNoteKeysOn: Readonly<Record<string, string>> = { darwin: '⌥⌘N', win32: 'Windows+Alt+N' }

function ownItems(platform: string, switches: Switches, acts: MenuActs): OwnItems {
  const isMac = platform === 'darwin'
  const toggle = (name: keyof Switches, label: string): Item => ({
    id: `switch.${name}`,
    type: 'checkbox',
    label,
    checked: switches[name] === true,
    click: ({ checked }) => acts.turn(name, checked),
  })
  return {
    file: [
      { type: 'separator' },
      { id: 'quick-note', label: 'Quick note', click: () => acts.quickNote() },
      toggle(
        'quickNoteKeys',
        `Quick note from anywhere (${quickNoteKeysOn[platform] ?? 'Super+Alt+N'})`,
      ),
      { type: 'separator' },
      ...(isMac ? [] : [toggle('keepsRunning', 'Keep running when the window is closed')]),
      toggle('atLogin', 'Start at login'),
      { type: 'separator' },
      // Only on macOS does the Window menu lack a Close item.
      isMac ? { role: 'close' } : { role: 'quit' },
    ],
    edit: [
      { type: 'separator' },
      { role: 'cut' },
      { role: 'copy' },
      { role: 'paste' },
      { role: 'pasteAndMatchStyle', label: 'Paste as plain text' },
      { role: 'selectAll' },
      ...(switches.spelling === null ? [] : [toggle('spelling', 'Check spelling')]),
    ],
    view: [
      { type: 'separator' },
      { role: 'zoomIn' },
      // The plus key without Shift, as in browsers.
      { role: 'zoomIn', accelerator: 'CommandOrControl+=', visible: false },
      { role: 'zoomOut' },
      { role: 'resetZoom' },
      { type: 'separator' },
      { role: 'togglefullscreen' },
    ],
  }
}

function helpMenu(isMac: boolean, acts: MenuActs): Item {
  return {
    role: 'help',
    submenu: [
      { label: 'Open the folder of the notes', click: () => acts.notesFolder() },
      { label: 'Licences', click: () => acts.licences() },
      ...(isMac ? [] : [{ label: 'About Quire', click: () => acts.about() }]),
    ],
  }
}
