import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { app } from 'electron'
import { appExecutable } from './app-executable.ts'
import { backgroundFlag, givenOptions } from './arguments.ts'
import { argumentsOf, autostartEntry, isSwitchedOn } from './autostart-entry.ts'
import { appId } from './channels.ts'

/** Linux has no login item API: desktops start the entries in the autostart folder. */
function autostartFile(): string {
  return join(app.getPath('appData'), 'autostart', `${appId}.desktop`)
}

export function opensAtLogin(platform: string): boolean {
  if (platform !== 'linux') return app.getLoginItemSettings({ args: launchArguments() }).openAtLogin
  const file = autostartFile()
  if (!existsSync(file)) return false
  const entry = readFileSync(file, 'utf8')
  return isSwitchedOn(entry) && argumentsOf(entry) === argumentsOf(appAutostartEntry())
}

/** Throws when the folder cannot be written. */
export function openAtLogin(platform: string, on: boolean): void {
  if (platform !== 'linux') {
    return app.setLoginItemSettings({ openAtLogin: on, args: launchArguments() })
  }
  const file = autostartFile()
  if (!on) return rmSync(file, { force: true })
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, appAutostartEntry())
}

/** macOS passes no arguments to login items, but reports whether the app was started as one. */
export function isOpenedAtLogin(platform: string): boolean {
  return platform === 'darwin' && app.getLoginItemSettings().wasOpenedAtLogin
}

/** An update changes the path of an AppImage, so the entry would point to a missing file. */
export function isLoginItemStale(platform: string): boolean {
  if (platform !== 'linux' || !app.isPackaged || !opensAtLogin(platform)) return false
  return readFileSync(autostartFile(), 'utf8') !== appAutostartEntry()
}

function appAutostartEntry(): string {
  return autostartEntry([appExecutable(), ...launchArguments()])
}

/**
 * Includes the project folder when run from source, and the current options, so that `--data-dir` also applies at login. Not
 * quoted: on Windows Electron does that, whatever its manual says (electron/electron#50016).
 */
function launchArguments(): string[] {
  const project = process.defaultApp ? [app.getAppPath()] : []
  const given = givenOptions(process.argv.slice(1 + project.length), process.cwd())
  return [...project, ...given, backgroundFlag]
}
