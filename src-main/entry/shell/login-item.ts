import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { app } from 'electron'
import { appExecutable } from './app-executable.ts'
import { backgroundFlag, givenOptions, withCollection } from './arguments.ts'
import {
  argumentsOf,
  autostartEntry,
  isSwitchedOn,
  launchAgent,
  programOf,
} from './autostart-entry.ts'
import { appId } from './channels.ts'
import { ownCollection } from './own-collection.ts'

/** The folder of a collection that has a login item of its own. Null: the default collection, or a folder that is not on the list. */
function ownItem(): string | null {
  const { list, collection, isListed } = ownCollection()
  return isListed && collection !== list.all[0] ? collection.dataDir : null
}

function itemName(dataDir: string | null): string {
  if (dataDir === null) return appId
  // Loading this module at the top would delay the window.
  const { createHash } = process.getBuiltinModule('node:crypto')
  return `${appId}.${createHash('sha256').update(dataDir).digest('hex').slice(0, 8)}`
}

/**
 * Linux has no login item API: desktops start the entries in the autostart folder. macOS has one item for an app, so further
 * collections are launch agents. Null: the system keeps the item.
 */
function itemFile(platform: string, dataDir: string | null): string | null {
  const name = itemName(dataDir)
  if (platform === 'linux') return join(app.getPath('appData'), 'autostart', `${name}.desktop`)
  if (platform !== 'darwin' || dataDir === null) return null
  return join(app.getPath('home'), 'Library', 'LaunchAgents', `${name}.plist`)
}

export function opensAtLogin(platform: string): boolean {
  const dataDir = ownItem()
  const file = itemFile(platform, dataDir)
  if (file === null) {
    if (dataDir === null) return app.getLoginItemSettings({ args: launchArguments() }).openAtLogin
    // Electron reads this path as a command line, which ends at a space (`GetLoginItemSettingsHelper` in browser_win.cc).
    const { launchItems } = app.getLoginItemSettings({ path: `"${process.execPath}"` })
    return launchItems.some(({ name, enabled }) => name === itemName(dataDir) && enabled)
  }
  if (!existsSync(file)) return false
  const entry = readFileSync(file, 'utf8')
  const isOwn = dataDir !== null || argumentsOf(entry) === argumentsOf(itemText(platform))
  return isOwn && isSwitchedOn(entry)
}

/** Throws when the folder cannot be written. `dataDir`: to turn off the item of a collection that was removed. */
export function openAtLogin(platform: string, on: boolean, dataDir = ownItem()): void {
  const file = itemFile(platform, dataDir)
  if (file === null) {
    const name = dataDir === null ? {} : { name: itemName(dataDir) }
    return app.setLoginItemSettings({ openAtLogin: on, args: launchArguments(), ...name })
  }
  if (!on) return rmSync(file, { force: true })
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, itemText(platform))
}

/** macOS passes no arguments to login items, but reports whether the app was started as one. */
export function isOpenedAtLogin(platform: string): boolean {
  return platform === 'darwin' && app.getLoginItemSettings().wasOpenedAtLogin
}

/** An update changes the path of an AppImage, so the entry would point to a missing file. */
export function isLoginItemStale(platform: string): boolean {
  if (platform !== 'linux' || !app.isPackaged || !opensAtLogin(platform)) return false
  const entry = readFileSync(itemFile(platform, ownItem()) ?? '', 'utf8')
  return programOf(entry) !== programOf(itemText(platform))
}

function itemText(platform: string): string {
  const command = [appExecutable(), ...launchArguments()]
  return platform === 'linux' ? autostartEntry(command) : launchAgent(itemName(ownItem()), command)
}

/**
 * Includes the project folder when run from source, and the current options, so that `--data-dir` also applies at login. Not
 * quoted: on Windows Electron does that, whatever its manual says (electron/electron#50016).
 */
function launchArguments(): string[] {
  const project = process.defaultApp ? [app.getAppPath()] : []
  const given = givenOptions(process.argv.slice(1 + project.length), process.cwd())
  const dataDir = ownItem()
  return [
    ...project,
    ...(dataDir === null ? given : withCollection(given, dataDir)),
    backgroundFlag,
  ]
}
