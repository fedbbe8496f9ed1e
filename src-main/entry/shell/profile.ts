/** What comes before the shell is loaded: the command line, and Chromium's profile. It imports little, because it has no code cache. */
import { mkdirSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { app } from 'electron'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { ServeOptions } from '../serve/options.ts'
import { deviceOptions } from './arguments.ts'

export interface Launch {
  readonly args: readonly string[]
  readonly options: Outcome<ServeOptions, string>
  /** The profile's folder, or why there is none. */
  readonly profile: Outcome<string, unknown>
  /** The folder for the main process's compiled code. Null: it is not stored. */
  readonly codeCache: string | null
  /** Its files lie in an archive, which Electron keeps open. */
  readonly isPackaged: boolean
}

export function prepareLaunch(): Launch {
  const args = process.argv.slice(process.defaultApp ? 2 : 1)
  // npm runs scripts in the project folder; INIT_CWD is the user's working directory.
  const from = process.env.INIT_CWD ?? process.cwd()
  const options = deviceOptions(args, { from, dataDir: app.getPath('userData') })
  const profile = options.ok ? settleProfile(`${options.value.dataDir}-window`) : options
  // The keychain trusts the app's signature, which does not cover code in the profile.
  const isSigned = process.platform === 'darwin' && app.isPackaged
  const codeCache = profile.ok && !isSigned ? join(profile.value, 'Main Code Cache') : null
  return { args, options, profile, codeCache, isPackaged: app.isPackaged }
}

/** Chromium's profile is next to the notes folder, never inside it: Chromium keeps its files open and manages them itself. */
function settleProfile(folder: string): Outcome<string, unknown> {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    app.setPath('userData', folder)
    return ok(folder)
  } catch (error) {
    // Chromium needs a writable profile even to show the error dialog.
    app.setPath('userData', mkdtempSync(join(tmpdir(), 'quire-')))
    return fail(error)
  }
}
