import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { homedir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { findElectron } from '../../../../src-main/entry/launch/desktop-runtime.ts'
import { readText } from '../../../../src-main/entry/launch/read-text.ts'

export const root = resolve(import.meta.dirname, '../../../..')

export const electronBuilder = join(root, 'node_modules/electron-builder/cli.js')

const packageDir = dirname(createRequire(import.meta.url).resolve('electron/package.json'))
const cacheDir = process.env.XDG_CACHE_HOME || join(homedir(), '.cache')
const cached = join(cacheDir, 'quire-electron/electron')

/** Electron's executable: from ELECTRON_OVERRIDE_DIST_PATH, Electron's own download, or the project's cache folder. */
export const runtime: string | null =
  findElectron({ env: process.env, packageDir, exists: existsSync, read: readText }) ??
  (existsSync(cached) ? cached : null)

export const noRuntime = 'Electron’s runtime is not installed'

const displayPrograms = ['Xvfb', 'openbox', 'xdotool', 'xprop', 'xwininfo', 'import']

/** Null: the desktop app can be started on a display of the test's own. */
export function desktopSkipReason(): string | null {
  if (process.platform !== 'linux') return 'it needs Linux'
  if (runtime === null) return noRuntime
  const missing = displayPrograms.find((name) => !isOnPath(name))
  return missing === undefined ? null : `${missing} is not installed`
}

export function isOnPath(program: string): boolean {
  return spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0
}
