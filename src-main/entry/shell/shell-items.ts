/** The menu items that are no commands of the window. Roles get labels too, because Electron's own are always English. */
import type { MenuItemConstructorOptions } from 'electron'
import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import type { DesktopOptionName, DesktopOptions } from '../../../src-shared/ipc/desktop.ts'
import { quickNoteLabel, quitLabel } from './own-collection.ts'

type Item = MenuItemConstructorOptions

export interface ShellItemActions {
  turn(name: DesktopOptionName, on: boolean): void
  quickNote(): void
  about(): void
  licenses(): void
  notesFolder(): void
}

export type ShellItemId = keyof ReturnType<typeof shellItems>

export function editingItems() {
  return {
    cut: { role: 'cut', label: t('Cut') },
    copy: { role: 'copy', label: t('Copy') },
    paste: { role: 'paste', label: t('Paste') },
    // The role's own keys on macOS are ⌥⇧⌘V.
    'paste-plain': {
      role: 'pasteAndMatchStyle',
      label: t('Paste as plain text'),
      accelerator: 'CmdOrCtrl+Shift+V',
    },
    'select-all': { role: 'selectAll', label: t('Select all') },
  } satisfies Record<string, Item>
}

/** Null: this system does not offer it. */
export function shellItems(isMac: boolean, options: DesktopOptions, actions: ShellItemActions) {
  const toggle = (name: DesktopOptionName, label: string): Item | null => {
    const checked = options[name]
    if (checked === null) return null
    const click: Item['click'] = (clicked) => actions.turn(name, clicked.checked)
    return { type: 'checkbox', label, checked, click }
  }
  const keys = options.quickNoteKeysLabel
  return {
    ...editingItems(),
    'quick-note': { label: quickNoteLabel(), click: () => actions.quickNote() },
    'switch.quickNoteKeys': toggle('quickNoteKeys', t('Quick note shortcut ({keys})', { keys })),
    'switch.keepsRunning': toggle('keepsRunning', t('Keep running when the window is closed')),
    'switch.atLogin': toggle('atLogin', t('Start at login')),
    'switch.reminders': toggle('reminders', t('Show reminders')),
    'switch.spelling': toggle('spelling', t('Check spelling')),
    'close-window': { role: 'close', label: t('Close window') },
    quit: { role: 'quit', label: quitLabel() },
    'zoom-in': { role: 'zoomIn', label: t('Zoom in') },
    // The plus key without Shift, as in browsers.
    'zoom-in-unshifted': {
      role: 'zoomIn',
      label: t('Zoom in'),
      accelerator: 'CommandOrControl+=',
      visible: false,
    },
    'zoom-out': { role: 'zoomOut', label: t('Zoom out') },
    'zoom-reset': { role: 'resetZoom', label: t('Actual size') },
    'full-screen': { role: 'togglefullscreen', label: t('Toggle full screen') },
    minimize: { role: 'minimize', label: t('Minimize') },
    'data-folder': { label: t('Open data folder'), click: () => actions.notesFolder() },
    licenses: { label: t('Licenses'), click: () => actions.licenses() },
    about: isMac
      ? { role: 'about', label: t('About Quire') }
      : { label: t('About Quire'), click: () => actions.about() },
    'zoom-window': { role: 'zoom', label: tIn('window', 'Zoom') },
    front: { role: 'front', label: t('Bring all to front') },
    services: { role: 'services', label: t('Services') },
    hide: { role: 'hide', label: t('Hide Quire') },
    'hide-others': { role: 'hideOthers', label: t('Hide others') },
    unhide: { role: 'unhide', label: t('Show all') },
  } satisfies Record<string, Item | null>
}
