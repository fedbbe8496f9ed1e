import { app, systemPreferences } from 'electron'
import { noteScheme } from '../../../src-shared/ipc/note-link.ts'
import { appId } from './channels.ts'

/** What each platform needs before the app is ready. */
export function preparePlatform(): void {
  if (process.platform === 'win32') {
    // The taskbar identifies the app by the id in the installer's shortcut.
    app.setAppUserModelId(appId)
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
