/** What a Linux desktop offers. Electron does not report it, and accepts calls that then do nothing. */
import { execFile } from 'node:child_process'
import { app } from 'electron'

const requestTimeoutMs = 1_000

/** Chromium sets this switch to the display system that it chose. Under XWayland that is X11. */
export function isWayland(): boolean {
  return app.commandLine.getSwitchValue('ozone-platform') === 'wayland'
}

/** A compositor may ignore the request. The window then stays on the screen and drops all keys, because Chromium takes it for minimized. */
export function canMinimize(): boolean {
  return !isWayland()
}

/** Windows and macOS always show tray icons; plain GNOME never does. No answer counts as no tray. */
export async function isTrayVisible(platform: string): Promise<boolean> {
  if (platform !== 'linux') return true
  const watcher = 'org.kde.StatusNotifierWatcher'
  const name = 'IsStatusNotifierHostRegistered'
  return /\btrue\b/.test(await busProperty(watcher, '/StatusNotifierWatcher', watcher, name))
}

/** Wayland has them only through a portal. */
export async function hasGlobalShortcuts(): Promise<boolean> {
  if (!isWayland()) return true
  const version = await busProperty(
    'org.freedesktop.portal.Desktop',
    '/org/freedesktop/portal/desktop',
    'org.freedesktop.portal.GlobalShortcuts',
    'version',
  )
  return version !== ''
}

/** A property on the session bus, as one of the usual tools prints it. Empty without an answer. */
async function busProperty(
  service: string,
  path: string,
  interfaceName: string,
  name: string,
): Promise<string> {
  const get = 'org.freedesktop.DBus.Properties.Get'
  const target = ['--dest', service, '--object-path', path, '--method', get]
  const typed = [`string:${interfaceName}`, `string:${name}`]
  return (
    (await output('gdbus', ['call', '--session', ...target, interfaceName, name])) ||
    output('dbus-send', ['--session', '--print-reply', `--dest=${service}`, path, get, ...typed])
  )
}

/** Empty if the command is missing or fails. */
function output(command: string, args: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(command, args, { timeout: requestTimeoutMs }, (error, stdout) => {
      resolve(error === null ? stdout : '')
    })
  })
}
