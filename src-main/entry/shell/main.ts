/** The desktop app's process: takes the single-instance lock, opens the windows and then the device, and handles Electron's app events. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { app, dialog, Menu } from 'electron'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { FolderKey } from '../../app/encryption/folder-key.ts'
import { findCollection, isEncryptedFolder, readCollections } from '../collections/list.ts'
import { setCollectionsTranslator } from '../collections/translate.ts'
import type { ServeOptions } from '../serve/options.ts'
import { argumentsFor, optionValue, parseStartRequest, textToAdd } from './arguments.ts'
import { askChoice } from './ask-choice.ts'
import { DesktopApp } from './desktop.ts'
import { SettingsFile } from './desktop-settings.ts'
import { requestInstanceLock } from './instance-lock.ts'
import { applyLanguage } from './language.ts'
import { loadDeviceCode } from './load-device.ts'
import { ownCollection, readOwnCollection } from './own-collection.ts'
import { chooseStoragePlace } from './page-session.ts'
import { registerScheme } from './pages.ts'
import { preparePlatform } from './platform-setup.ts'
import { failureQuestion } from './problem.ts'
import type { Launch } from './profile.ts'
import { notice, showQuestion } from './question.ts'
import { startAgain } from './relaunch.ts'

export interface Program {
  /** The folder of the built files. */
  readonly built: string
  /** Stores the code that has been compiled, for the next start, and holds on to the code that has not been loaded. */
  storeCode(): Promise<void>
}

/** The code is stored when the functions of the first screen have run too, in ms after the start. */
const storeCodeMs = 1_000

export function main(launch: Launch, program: Program): void {
  const { args, options, profile, defaultDir } = launch
  setCollectionsTranslator(t)
  // Without this listener Electron would quit. Whether to quit is decided before the last window closes.
  app.on('window-all-closed', () => undefined)
  if (!options.ok) return void refuse(options.error, launch)
  const { dataDir } = options.value
  readOwnCollection(defaultDir, dataDir)
  const text = textToAdd(args)
  if (text !== null) return void add(dataDir, text, launch)
  if (!profile.ok) return void stopEarly(dataDir, () => profile.error)
  const lock = requestInstanceLock(profile.value, defaultDir)
  if (lock === 'taken') run(args, options.value, new SettingsFile(profile.value), program)
  else if (lock === 'passed') app.quit()
  else void stopEarly(dataDir, () => lockError(profile.value))
}

/** `errorOf` is called when the language is known. */
async function stopEarly(notes: string, errorOf: () => unknown): Promise<void> {
  await applyLanguage('system')
  await stop(errorOf(), { notes, isStarting: true })
}

function lockError(folder: string): Error {
  return new Error(
    t('Couldn’t lock {folder}. It or the folder for temporary files may be full or read-only.', {
      folder,
    }),
  )
}

async function refuse(reason: string, { defaultDir, unfound }: Launch): Promise<void> {
  await applyLanguage('system')
  const found = unfound === null ? null : findCollection(readCollections(defaultDir), unfound)
  // Before the app is ready, Linux would only print it, which nobody sees at login.
  if (found !== null) await app.whenReady()
  dialog.showErrorBox(t('Quire couldn’t start'), found?.ok === false ? found.error : reason)
  app.exit(2)
}

/** `quire add`: writes the text to disk first; a running Quire then turns it into a note. */
async function add(notes: string, given: string, { profile, defaultDir }: Launch): Promise<void> {
  const isRunning = (): boolean =>
    profile.ok && requestInstanceLock(profile.value, defaultDir) === 'passed'
  try {
    const body = given === '' ? readFileSync(0, 'utf8') : given
    const { addFromTerminal } = await import('../serve/inbox.ts')
    const added = await addFromTerminal(notes, body, isRunning)
    process[added.ok ? 'stdout' : 'stderr'].write(`${added.ok ? added.value : added.error}\n`)
    app.exit(added.ok ? 0 : 1)
  } catch (error) {
    process.stderr.write(`Couldn’t read the text: ${error}\n`)
    app.exit(1)
  }
}

interface Stopped {
  readonly notes: string
  readonly isStarting: boolean
}

/** Shows the error and exits. */
async function stop(error: unknown, { notes, isStarting }: Stopped): Promise<void> {
  const details = error instanceof Error ? (error.stack ?? error.message) : String(error)
  await app.whenReady()
  const choice = await askChoice(failureQuestion(error, isStarting), { notes, details })
  if (choice === 'again') startAgain(process.argv.slice(1))
  app.exit(1)
}

async function reportNewerSettings(): Promise<void> {
  await app.whenReady()
  await showQuestion(
    notice(
      t('A newer version of Quire stored the desktop settings'),
      t(
        'Until you update Quire, changes to them last only until you quit. Your notes aren’t affected.',
      ),
    ),
  )
}

function run(
  args: readonly string[],
  options: ServeOptions,
  settings: SettingsFile,
  { built, storeCode }: Program,
): void {
  const { dataDir: notes } = options
  let device: Device | null = null
  let desktop: DesktopApp | null = null
  let isStarting = true
  let hasFailed = false
  /** On macOS, a link that launches the app is an event and no argument. Null: the start has read them. */
  let earlyLinks: string[] | null = []
  /** macOS tells of each file by an event of its own, also at a launch. */
  const givenFiles: string[] = []

  const onFailure = async (error: unknown): Promise<void> => {
    if (hasFailed) return // report only the first error, which is the cause
    hasFailed = true
    // Close now, so that another Quire can open the notes while the error dialog is still shown.
    device?.close().catch((also: unknown) => process.stderr.write(`${also}\n`))
    await stop(error, { notes, isStarting })
  }

  /** False: the user has been told why the device did not open, and the app is ending. */
  const connect = async (shell: DesktopApp, key: FolderKey | undefined): Promise<boolean> => {
    const { openWithRetry, DeviceLink } = await loadDeviceCode()
    const attach = (given: Device): void => {
      if (device !== null || hasFailed) return
      device = given
      shell.attach(new DeviceLink(given, settings, notes))
    }
    const opened = await openWithRetry(options, settings, {
      assets: join(built, 'renderer'),
      key,
      ...shell.encryptionPorts,
      early: attach,
      parent: () => shell.windowForQuestion(),
    })
    if (opened === null || opened === 'again') {
      if (opened === 'again') startAgain(process.argv.slice(1))
      app.exit() // quit() would wait for a device that never opens
      return false
    }
    if (hasFailed) await opened.close()
    else attach(opened)
    return !hasFailed
  }

  /** Several links may be for several collections, so they wait for the start. */
  const takeLaunchLink = (): readonly string[] => {
    const links = earlyLinks ?? []
    earlyLinks = null
    if (links.length === 1) return links
    for (const link of links) void handleStart([link])
    return []
  }

  /** Null: the start failed, and the user has been told; or it was meant for another collection. */
  const start = async (): Promise<DesktopApp | null> => {
    try {
      await applyLanguage(settings.get().language)
      const request = [...args, ...takeLaunchLink()]
      if (await handLinkOver(request)) {
        app.exit()
        return null
      }
      if (settings.isNewer) await reportNewerSettings()
      const isEncrypted = isEncryptedFolder(notes)
      chooseStoragePlace(notes, isEncrypted)
      desktop = new DesktopApp({ settings, notes, built, failed: onFailure })
      const key = isEncrypted ? await desktop.findKey(options.keyFile) : undefined
      await desktop.openFirst(parseStartRequest(request))
      if (!(await connect(desktop, key))) return null
      await desktop.finishStart()
      isStarting = false
      const { files } = parseStartRequest(request)
      if (files.length > 0) void handleStart(files)
      setTimeout(() => storeCode().catch(reportUnstored), storeCodeMs).unref()
      return desktop
    } catch (error) {
      await onFailure(error)
      return null
    }
  }

  process.on('uncaughtException', onFailure)
  // By default Electron only prints a warning, which the user does not see.
  process.on('unhandledRejection', onFailure)
  registerScheme()
  Menu.setApplicationMenu(null) // or Electron builds a menu of its own first
  preparePlatform(settings.get().colours)
  const started = app.whenReady().then(start)
  /** A request during startup waits until the app has started. A request during shutdown relaunches the app. */
  const handleStart = async (argv: readonly string[], from?: string): Promise<void> => {
    const request = parseStartRequest(argv, from)
    if (!request.isAdding && !request.isBackground) desktop?.showLock()
    const isDone = await (await started)?.handleStartRequest(request)
    if (isDone === false) startAgain(argumentsFor(request, process.argv.slice(1)))
  }

  app.on('second-instance', (_event, argv, from) => void handleStart(argv, from))
  app.on('open-file', (event, path) => {
    event.preventDefault()
    if (givenFiles.push(path) === 1) setImmediate(() => void handleStart(givenFiles.splice(0)))
  })
  app.on('open-url', (event, address) => {
    event.preventDefault()
    if (earlyLinks === null) void handleStart([address])
    else earlyLinks.push(address)
  })
  app.on('activate', () => void handleStart([]))
  app.on('before-quit', (event) => {
    if (desktop !== null && !hasFailed && !desktop.mayQuit()) event.preventDefault()
  })
}

/** The system gives every link to the default collection, which must not show its notes for another one's link. */
async function handLinkOver(args: readonly string[]): Promise<boolean> {
  const { note } = parseStartRequest(args)
  const isNamed = (optionValue(args, 'collection') ?? optionValue(args, 'data-dir')) !== null
  if (note === null || isNamed || ownCollection().list.all.length === 1) return false
  return (await import('./collection-processes.ts')).openNoteElsewhere(note)
}

function reportUnstored(error: unknown): void {
  process.stderr.write(`Quire could not store its compiled code: ${String(error)}\n`)
}
