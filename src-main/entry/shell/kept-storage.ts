/**
 * Moves the pages' local storage between Chromium's profile and the device. Each side gives it up only when the other has it, and
 * where both have an item, the profile's is newer. So any step can be repeated after a crash. Loaded only for encryption.
 */
import { existsSync } from 'node:fs'
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { session, WebContentsView } from 'electron'
import { z } from 'zod'
import type { StorageItems } from '../../../src-shared/ipc/desktop.ts'
import type { Device } from '../../app/device/open-device.ts'
import { windowOrigin, windowScheme } from './channels.ts'
import type { SettingsFile } from './desktop-settings.ts'
import { storagePlace } from './page-session.ts'

const localStorageName = 'Local Storage'
const dictionaryName = 'Custom Dictionary.txt'
/** What Chromium may have written words into. Clearing a storage only adds a record to its files. */
const plainNames = [
  'Session Storage',
  'blob_storage',
  'Cache',
  'IndexedDB',
  'WebStorage',
  dictionaryName,
  `${dictionaryName}.backup`,
  localStorageName,
]

export class KeptStorage {
  readonly #device: Device
  /** A page has taken the items. */
  #isDelivered = false

  private constructor(device: Device) {
    this.#device = device
  }

  static async open(device: Device, settings: SettingsFile): Promise<KeptStorage> {
    if (storagePlace() === 'memory') await takeFromProfile(device, settings)
    else await device.windowStorage.open({ items: [], words: [] })
    return new KeptStorage(device)
  }

  /** A page that loads while the device is locked was open before, so its session has them. */
  items(): StorageItems {
    return this.#device.lock.isLocked ? [] : this.#device.windowStorage.data.items
  }

  /** A page reports changes only after it has taken the items. */
  change(key: unknown, value: unknown): void {
    this.#isDelivered = true
    this.#device.windowStorage.set(z.string().parse(key), z.string().nullable().parse(value))
  }

  /** Call when the windows are closed, and before the device closes. */
  async close(): Promise<void> {
    if (storagePlace() !== 'returning' || !this.#isDelivered) return
    const { windowStorage } = this.#device
    const { defaultSession } = session
    for (const word of windowStorage.data.words)
      defaultSession.addWordToSpellCheckerDictionary(word)
    defaultSession.flushStorageData()
    await windowStorage.remove()
  }
}

/** No page may be using the profile's storage. */
export async function takeFromProfile(
  { windowStorage, log }: Device,
  settings: SettingsFile,
): Promise<void> {
  const { folder } = settings
  if (Object.keys(settings.get().folders).length > 0) settings.change({ folders: {} })
  const hasItems = existsSync(join(folder, localStorageName))
  const warn = (error: unknown): null => {
    log.warn(`shell: the profile keeps its plain files: ${String(error)}`)
    return null
  }
  const items = hasItems ? await itemsInProfile().catch(warn) : []
  const words = await wordsInProfile(folder)
  const isStored = await windowStorage.open({ items: items ?? [], words })
  if (items === null || !isStored) return
  // Windows may refuse to remove the open files. Then the next start must not take them for newer.
  if (hasItems) await session.defaultSession.clearStorageData()
  for (const name of plainNames)
    await rm(join(folder, name), { recursive: true, force: true }).catch(warn)
}

/** Only a page of the same origin can read them. This one has no script and no window. */
async function itemsInProfile(): Promise<[string, string][]> {
  const { protocol } = session.defaultSession
  // Otherwise the profile's session serves the app, and has a page for a missing file.
  const isUnserved = storagePlace() === 'memory'
  if (isUnserved)
    protocol.handle(
      windowScheme,
      () => new Response('', { headers: { 'content-type': 'text/html' } }),
    )
  const view = new WebContentsView({ webPreferences: { sandbox: true, spellcheck: false } })
  try {
    await view.webContents.loadURL(`${windowOrigin}/missing.html`)
    return await view.webContents.executeJavaScript('Object.entries(localStorage)')
  } finally {
    view.webContents.close()
    if (isUnserved) protocol.unhandle(windowScheme)
  }
}

async function wordsInProfile(folder: string): Promise<string[]> {
  const text = await readFile(join(folder, dictionaryName), 'utf8').catch(() => '')
  return text.split(/\r?\n/).filter((line) => line !== '' && !line.startsWith('checksum_v1 = '))
}
