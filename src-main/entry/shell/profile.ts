/** What comes before the shell is loaded: the command line, and Chromium's profile. It imports little, because it has no code cache. */
import { accessSync, constants, mkdirSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { app } from 'electron'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { folderMeantBy, isMissing, readCollections } from '../collections/list.ts'
import type { ServeOptions } from '../serve/options.ts'
import {
  deviceOptions,
  optionValue,
  quickNoteFlag,
  withCollection,
  workingDir,
} from './arguments.ts'

export interface Launch {
  readonly args: readonly string[]
  readonly options: Outcome<ServeOptions, string>
  /** The folder of the default collection. */
  readonly defaultDir: string
  /** What `--collection` asked for, if it is unknown or its folder is missing. */
  readonly unfound: string | null
  /** The profile's folder, or why there is none. */
  readonly profile: Outcome<string, unknown>
  /** The folder for the main process's compiled code. Null: it is not stored. */
  readonly codeCache: string | null
  /** Its files lie in an archive, which Electron keeps open. */
  readonly isPackaged: boolean
}

export function prepareLaunch(): Launch {
  const args = process.argv.slice(process.defaultApp ? 2 : 1)
  const from = workingDir()
  const defaultDir = app.getPath('userData')
  const dataDir = settleCollection(args, defaultDir)
  const unfound = dataDir.ok ? null : dataDir.error
  const options = dataDir.ok ? deviceOptions(args, { from, dataDir: dataDir.value }) : dataDir
  const profile = options.ok ? settleProfile(`${options.value.dataDir}-window`) : options
  // The keychain trusts the app's signature, which does not cover code in the profile.
  const isSigned = process.platform === 'darwin' && app.isPackaged
  const codeCache = profile.ok && !isSigned ? join(profile.value, 'Main Code Cache') : null
  return { args, options, defaultDir, unfound, profile, codeCache, isPackaged: app.isPackaged }
}

/** The data folder, unless `--data-dir` names one. The error is the collection that was asked for. */
function settleCollection(args: readonly string[], defaultDir: string): Outcome<string, string> {
  const named = optionValue(args, 'collection')
  const isQuickNote = args.includes(quickNoteFlag)
  if (optionValue(args, 'data-dir') !== null || (named === null && !isQuickNote))
    return ok(defaultDir)
  const list = readCollections(defaultDir)
  const wanted = named ?? list.quickNote
  const dataDir = folderMeantBy(list, wanted)
  if (dataDir === undefined || isMissing(list, dataDir)) return fail(wanted)
  // A relaunch and the start at login repeat these arguments, and must open the same folder.
  process.argv = withCollection(process.argv, dataDir === defaultDir ? null : dataDir)
  return ok(dataDir)
}

/** Chromium's profile is next to the notes folder, never inside it: Chromium keeps its files open and manages them itself. */
function settleProfile(folder: string): Outcome<string, unknown> {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    accessSync(folder, constants.W_OK)
    app.setPath('userData', folder)
    return ok(folder)
  } catch (error) {
    // Chromium needs a writable profile even to show the error dialog.
    app.setPath('userData', mkdtempSync(join(tmpdir(), 'quire-')))
    return fail(error)
  }
}
