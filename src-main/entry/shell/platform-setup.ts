import { app, safeStorage, systemPreferences } from 'electron'
import { noteScheme } from '../../../src-shared/ipc/note-link.ts'
import { appId } from './channels.ts'
import type { Colors } from './desktop-settings.ts'
import { needsSecretService } from './key-ring.ts'

/** What each platform needs before the app is ready. */
export function preparePlatform(colors: Colors = 'system'): void {
  // Chromium otherwise writes local storage only about once a minute, and a kill would bring back older tabs and settings.
  app.commandLine.appendSwitch('enable-aggressive-domstorage-flushing')
  if (process.platform === 'linux') prepareLinux(colors)
  if (process.platform === 'win32') {
    // The taskbar identifies the app by the id in the installer's shortcut. Bare Electron must not pass for the installed app.
    app.setAppUserModelId(app.isPackaged ? appId : `${appId}.Source`)
    // On other platforms the package registers the link scheme.
    if (app.isPackaged) app.setAsDefaultProtocolClient(noteScheme)
    // Elsewhere Electron itself turns Ctrl-C into an orderly quit.
    process.once('SIGINT', () => app.quit())
  }
  // App Nap delays timers by seconds, and so a leader's heartbeats. `powerSaveBlocker` would also keep the Mac from sleeping.
  if (process.platform === 'darwin') {
    systemPreferences.setUserDefault('NSAppSleepDisabled', 'boolean', true)
  }
  // Wayland needs this feature for global shortcuts (Electron's page on globalShortcut).
  if (process.env.WAYLAND_DISPLAY) {
    app.commandLine.appendSwitch('enable-features', 'GlobalShortcutsPortal')
  }
}

function prepareLinux(colors: Colors): void {
  const { commandLine } = app
  // The window class of GTK's dialogs, by which the desktop finds their icon and name.
  commandLine.appendSwitch('class', appId)
  if (!commandLine.hasSwitch('password-store') && needsSecretService(safeStorage, process.env))
    commandLine.appendSwitch('password-store', 'gnome-libsecret')
  // The menu bar and the dialogs have GTK's colors, which `nativeTheme` does not change (electron/electron#28887).
  if (colors === 'dark' && process.env.GTK_THEME === undefined) {
    process.env.GTK_THEME = 'Adwaita:dark'
    // GTK has read it by then. The programs that Quire starts, itself included, must not inherit it.
    app.once('ready', () => delete process.env.GTK_THEME)
  }
}
