/** Entry point of the desktop app: chooses folders, takes the single-instance lock and handles Electron's app events. */

import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { app, dialog } from 'electron'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Device } from '../../app/device/open-device.ts'
import { addFromTerminal } from '../serve/inbox.ts'
import type { ServeOptions } from '../serve/options.ts'
import { argumentsFor, deviceOptions, parseStartRequest, textToAdd } from './arguments.ts'
import { DesktopApp } from './desktop.ts'
import { SettingsFile } from './desktop-settings.ts'
import { applyLanguage } from './language.ts'
import { registerScheme } from './pages.ts'
import { preparePlatform } from './platform-setup.ts'
import { failureQuestion } from './problem.ts'
import { notice, showQuestion } from './question.ts'
import { startAgain } from './relaunch.ts'
import { askChoice, openWithRetry } from './starting.ts'

const args = process.argv.slice(process.defaultApp ? 2 : 1)
const text = textToAdd(args)
// npm runs scripts in the project folder; INIT_CWD is the user's working directory.
const from = process.env.INIT_CWD ?? process.cwd()
const options = deviceOptions(args, { from, dataDir: app.getPath('userData') })

// Without this listener Electron would quit. Whether to quit is decided before the last window closes.
app.on('window-all-closed', () => undefined)

if (!options.ok) {
  await applyLanguage('system')
  dialog.showErrorBox(t('Quire couldn’t start'), options.error)
  app.exit(2)
} else {
  const { dataDir } = options.value
  const profile = `${dataDir}-window`
  const prepared = settleProfile(profile)
  if (text !== null) void add(dataDir, text)
  else if (!prepared.ok) {
    void applyLanguage('system').then(() =>
      stop(prepared.error, { notes: dataDir, isStarting: true }),
    )
  } else if (app.requestSingleInstanceLock()) run(options.value, new SettingsFile(profile))
  else app.quit() // the running instance gets our arguments through 'second-instance'
}

/** Chromium's profile is next to the notes folder, never inside it: Chromium keeps its files open and manages them itself. */
function settleProfile(folder: string): Outcome<null, unknown> {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    app.setPath('userData', folder)
    return ok(null)
  } catch (error) {
    // Chromium needs a writable profile even to show the error dialog.
    app.setPath('userData', mkdtempSync(join(tmpdir(), 'quire-')))
    return fail(error)
  }
}

/** `quire add`: writes the text to disk first; a running Quire then turns it into a note. */
async function add(notes: string, given: string): Promise<void> {
  const isRunning = (): boolean => !app.requestSingleInstanceLock()
  try {
    const body = given === '' ? readFileSync(0, 'utf8') : given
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

function run(options: ServeOptions, settings: SettingsFile): void {
  const { dataDir: notes } = options
  let device: Device | null = null
  let desktop: DesktopApp | null = null
  let hasFailed = false

  const failed = async (error: unknown): Promise<void> => {
    if (hasFailed) return // report only the first error, which is the cause
    hasFailed = true
    // Close now, so that another Quire can open the notes while the error dialog is still shown.
    device?.close().catch((also: unknown) => process.stderr.write(`${also}\n`))
    await stop(error, { notes, isStarting: desktop === null })
  }

  /** Null: the start failed, and the user has been told. */
  const start = async (): Promise<DesktopApp | null> => {
    try {
      await applyLanguage(settings.get().language)
      if (settings.isNewer) void reportNewerSettings()
      let beginning: Promise<void> | null = null
      const begin = (given: Device): Promise<void> => {
        device = given
        const built = import.meta.dirname
        desktop = new DesktopApp({ device, settings, notes, built, failed })
        beginning ??= desktop.begin(parseStartRequest(args))
        return beginning
      }
      const opened = await openWithRetry(options, settings, (early) => void begin(early))
      if (opened === null || opened === 'again') {
        if (opened === 'again') startAgain(process.argv.slice(1))
        // With open windows, quit() would wait for a device that never opens.
        if (desktop === null) app.quit()
        else app.exit()
        return null
      }
      if (hasFailed) {
        await opened.close()
        return null
      }
      await (beginning ?? begin(opened))
      return desktop
    } catch (error) {
      await failed(error)
      return null
    }
  }

  process.on('uncaughtException', failed)
  // By default Electron only prints a warning, which the user does not see.
  process.on('unhandledRejection', failed)
  registerScheme()
  preparePlatform(settings.get().colours)
  const started = app.whenReady().then(start)
  /** A request during startup waits until the app has started. A request during shutdown relaunches the app. */
  const handleStart = async (argv: readonly string[]): Promise<void> => {
    const request = parseStartRequest(argv)
    const isDone = await (await started)?.handleStartRequest(request)
    if (isDone === false) startAgain(argumentsFor(request, process.argv.slice(1)))
  }

  app.on('second-instance', (_event, argv) => void handleStart(argv))
  app.on('open-url', (event, address) => {
    event.preventDefault()
    void handleStart([address])
  })
  app.on('activate', () => void handleStart([]))
  app.on('before-quit', (event) => {
    if (desktop !== null && !hasFailed && !desktop.mayQuit()) event.preventDefault()
  })
}
