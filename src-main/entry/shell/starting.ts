import { app, clipboard, safeStorage } from 'electron'
import { type Device, isKeyLocked, openDevice } from '../../app/device/open-device.ts'
import { appVersion } from '../../app/version.ts'
import { deviceOptionsOf, type ServeOptions } from '../serve/options.ts'
import type { SettingsFile } from './desktop-settings.ts'
import { keyRing } from './key-ring.ts'
import { openPath } from './outside.ts'
import { type Choice, openErrorQuestion, openKeyQuestion } from './problem.ts'
import { type Question, showQuestion } from './question.ts'
import { startUtilityProcess } from './utility-process.ts'

/**
 * Opens the device. Shows each failure and retries until it succeeds or the user quits (null). 'again': the retry needs a new
 * process, because Electron asks the key ring only once, or because a window is already bound to the failed device (`early`).
 */
export async function openWithRetry(
  options: ServeOptions,
  settings: SettingsFile,
  early: (device: Device) => void,
): Promise<Device | 'again' | null> {
  const { dataDir } = options
  const keyRingErrors = new Set<string>()
  const report = (reason: string): void => {
    if (!keyRingErrors.has(reason)) process.stderr.write(`Quire’s keyring: ${reason}\n`)
    keyRingErrors.add(reason)
  }
  let hasJustAgreed = false
  for (let isKeyLost = false; ; ) {
    const { vault, caution } = await keyRing(safeStorage, process.platform, report)
    const isUnprotected = caution !== null && (isKeyLost || !(await isKeyLocked(dataDir, vault)))
    if (isUnprotected && !settings.get().isOpenKeyAgreed) {
      const choice = await askChoice(openKeyQuestion(process.platform), {
        notes: dataDir,
        details: caution.text,
      })
      if (choice === 'quit') return null
      if (choice === 'again') return 'again'
      settings.change({ isOpenKeyAgreed: true })
      hasJustAgreed = true
    }
    let isVisible = false
    const opened = await openDevice({
      vault,
      caution,
      isKeyLost,
      importReader: { start: startUtilityProcess },
      ...deviceOptionsOf(options),
      early: (device) => {
        isVisible = true
        early(device)
      },
    })
    if (opened.ok) {
      const device = opened.value
      for (const reason of keyRingErrors) device.log.warn(`shell: keyring: ${reason}`)
      // The window's banner would repeat the question.
      if (hasJustAgreed) device.dismiss('caution')
      return device
    }
    const { kind, message } = opened.error
    const choice = await askChoice(openErrorQuestion(opened.error, process.platform), {
      notes: dataDir,
      details: `${kind}: ${message}`,
    })
    if (choice === 'quit') return null
    if (isVisible || (kind === 'locked' && choice === 'again')) return 'again'
    isKeyLost = choice === 'new-key'
  }
}

/** Asks again after "Open the folder" and "Copy details", until the user continues or quits. */
export async function askChoice(
  question: Question<Choice>,
  { notes, details }: { readonly notes: string; readonly details: string },
): Promise<Exclude<Choice, 'folder' | 'copy'>> {
  for (;;) {
    const choice = await showQuestion(question)
    // On Linux, Electron never reports that it has opened a path.
    if (choice === 'folder') void openPath(notes)
    else if (choice === 'copy') await copy(`${versions()}\n${details}`)
    else return choice
  }
}

/** Newer versions of Electron write asynchronously. If that fails, the terminal gets the text. */
async function copy(text: string): Promise<void> {
  try {
    await clipboard.writeText(text)
  } catch (error) {
    process.stderr.write(`Couldn’t copy the details (${error}):\n${text}\n`)
  }
}

function versions(): string {
  const { electron = 'unknown', node } = process.versions
  return `Quire ${appVersion}, Electron ${electron}, Node ${node}, ${process.platform} ${process.arch}, packaged: ${app.isPackaged}`
}
