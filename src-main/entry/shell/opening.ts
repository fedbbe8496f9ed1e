import { type BrowserWindow, safeStorage } from 'electron'
import { setSystemRegion } from '../../../src-shared/i18n/region.ts'
import {
  type Device,
  type DeviceOptions,
  isKeyLocked,
  openDevice,
} from '../../app/device/open-device.ts'
import { deviceOptionsOf, type ServeOptions } from '../serve/options.ts'
import { askChoice } from './ask-choice.ts'
import type { SettingsFile } from './desktop-settings.ts'
import { keyRing } from './key-ring.ts'
import { systemTimeLocale } from './language.ts'
import { thisInstall } from './mcp-install.ts'
import { mcpProgram } from './mcp-program.ts'
import { ownFolders } from './own-collection.ts'
import { type Choice, conversionQuestion, openErrorQuestion, openKeyQuestion } from './problem.ts'
import type { Question } from './question.ts'
import { startUtilityProcess } from './utility-process.ts'

export interface OpeningPorts
  extends Pick<DeviceOptions, 'key' | 'onConverting' | 'onEncryptionTurned'> {
  /** The built window's folder. */
  readonly assets: string
  /** The device has its folder and its key, and now reads the notes. */
  early(device: Device): void
  /** Shows the window that a question belongs to. Null: there is none. */
  parent(): Promise<BrowserWindow | null>
}

/** Imported from here, it takes no modules out of the files that every start loads. */
export const loadConversion = () => import('../../app/encryption/closed-folder.ts')

/**
 * Opens the device. Shows each failure and retries until it succeeds or the user quits (null). 'again': the retry needs a new
 * process, because Electron asks the key ring only once, because the start asks for a passphrase, or because a window is already bound to the failed device (`early`).
 */
export async function openWithRetry(
  options: ServeOptions,
  settings: SettingsFile,
  { assets, early, parent, onConverting, ...encryption }: OpeningPorts,
): Promise<Device | 'again' | null> {
  const { dataDir } = options
  setSystemRegion(systemTimeLocale())
  const deviceOptions = deviceOptionsOf(options, assets)
  const keyRingErrors = new Set<string>()
  const report = (reason: string): void => {
    if (!keyRingErrors.has(reason)) process.stderr.write(`Quire’s keyring: ${reason}\n`)
    keyRingErrors.add(reason)
  }
  const ask = async (question: Question<Choice>, details: string) =>
    askChoice(question, { notes: dataDir, details }, await parent())
  let hasJustAgreed = false
  for (let isKeyLost = false; ;) {
    const { vault, caution } = await keyRing(safeStorage, process.platform, report)
    const isUnprotected =
      caution !== null && (isKeyLost || !(await isKeyLocked(dataDir, vault, encryption.key)))
    if (isUnprotected && !settings.get().isOpenKeyAgreed) {
      const choice = await ask(openKeyQuestion(process.platform), caution.text)
      if (choice === 'quit') return null
      if (choice === 'again') return 'again'
      settings.change({ isOpenKeyAgreed: true })
      hasJustAgreed = true
    }
    let isVisible = false
    let isConverting = false
    const opened = await openDevice({
      vault,
      caution,
      isKeyLost,
      ...deviceOptions,
      ...encryption,
      onConverting: (progress) => {
        isConverting = progress.doneBytes < progress.totalBytes
        onConverting?.(progress)
      },
      startProcess: startUtilityProcess,
      createCollection: async (name, fill) =>
        (await import('../collections/filling.ts')).createFilled(ownFolders(), name, fill),
      mcpProgram: () => mcpProgram(thisInstall()),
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
    const choice = await ask(
      isConverting
        ? conversionQuestion(opened.error)
        : openErrorQuestion(opened.error, process.platform),
      `${kind}: ${message}`,
    )
    if (choice === 'quit') return null
    if (isVisible || kind === 'encrypted' || (kind === 'locked' && choice === 'again'))
      return 'again'
    isKeyLost = choice === 'new-key'
  }
}
