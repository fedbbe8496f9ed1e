/**
 * One process for each profile. Electron refuses its lock both when another instance has it and when it cannot be made
 * (`App::RequestSingleInstanceLock`). Except on Windows it consists of symbolic links, which exFAT and a full disk do not take.
 */
import { existsSync, lstatSync, mkdirSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { app } from 'electron'

/** `passed`: the running instance has got this one's arguments, through 'second-instance'. */
export type LockResult = 'taken' | 'passed' | 'failed'

/** Only the lock moves if it must. The profile holds unsaved typing, so it stays beside the notes. */
export function requestInstanceLock(profile: string, defaultDir: string): LockResult {
  const all = lockFolders(profile, defaultDir)
  try {
    // The disk may have been full when the running instance started.
    for (const folder of new Set([...all.filter(isHeld), ...all])) {
      if (requestIn(folder)) return 'taken'
      if (isHeld(folder)) return 'passed'
    }
    return 'failed'
  } finally {
    app.setPath('userData', profile)
  }
}

function lockFolders(profile: string, defaultDir: string): readonly string[] {
  if (process.platform === 'win32') return [profile]
  const own = process.env.XDG_RUNTIME_DIR || `${defaultDir}-window`
  return [profile, join(own, 'quire-locks', realpathSync(profile))]
}

function requestIn(folder: string): boolean {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    app.setPath('userData', folder)
  } catch {
    return false
  }
  return app.requestSingleInstanceLock()
}

/** After a request this is exact: Chromium removes the lock of a dead process, and Windows its file (chrome/browser/process_singleton_*.cc). */
function isHeld(folder: string): boolean {
  if (process.platform === 'win32') return existsSync(join(folder, 'lockfile'))
  try {
    return lstatSync(join(folder, 'SingletonLock')).isSymbolicLink()
  } catch {
    return false
  }
}
