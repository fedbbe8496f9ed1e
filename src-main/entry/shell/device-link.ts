import { existsSync } from 'node:fs'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { WebContents } from 'electron'
import { translateText } from '../../../src-shared/i18n/fields.ts'
import { remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { type DeviceEvent, isForWindow } from '../../app/device/device-events.ts'
import type { Device } from '../../app/device/open-device.ts'
import { leavingDetail, unsentCount } from '../../core/cluster/quit-warning.ts'
import { collectionsFolder } from '../collections/list.ts'
import { importInbox } from '../serve/inbox.ts'
import { eventChannel } from './channels.ts'
import type { GroupState } from './closing.ts'
import type { SettingsFile } from './desktop-settings.ts'
import { deviceHandlers } from './device-ipc.ts'
import { type FileServer, fileServer } from './file-server.ts'
import { removeOpenedCopies } from './files-out.ts'
import { type DeviceHandlers, windowName } from './ipc.ts'
import type { KeptStorage } from './kept-storage.ts'
import { ownFolders } from './own-collection.ts'
import { storagePlace } from './page-session.ts'
import type { Windows } from './windows.ts'

/** What the shell does with its device. The windows open before this code is loaded. */
export class DeviceLink {
  readonly device: Device
  readonly handlers: DeviceHandlers
  readonly serveFile: FileServer
  readonly #notes: string
  readonly #settings: SettingsFile
  #kept: Promise<KeptStorage> | null
  #closeChannel: (() => Promise<void>) | null = null
  #isClosed = false

  /** `notes`: the device's folder. */
  constructor(device: Device, settings: SettingsFile, notes: string) {
    this.device = device
    const serveFile = fileServer(device.files)
    this.serveFile = async (request) =>
      device.lock.isLocked ? new Response(null, { status: 423 }) : serveFile(request)
    this.#kept = storagePlace() === 'profile' ? null : openKeptStorage(device, settings)
    this.handlers = deviceHandlers(device, settings, this.#kept)
    device.subscribe(() => device.lock.isLocked && removeOpenedCopies(), ['lock'])
    this.#notes = notes
    this.#settings = settings
  }

  sendEvent(contents: WebContents, event: DeviceEvent): void {
    if (contents.isDestroyed() || !isForWindow(event, windowName(contents.id))) return
    if (this.device.lock.isLocked && event.name !== 'lock') return
    contents.send(eventChannel(event.name), event.event)
  }

  /** Lets the `quire` command reach the device. */
  async publish(): Promise<void> {
    // The server needs Node's `fetch` classes, which load at their first use. Both take long, so each gets a turn.
    void globalThis.Response
    await nextTurn()
    const { publishChannel } = await import('../serve/private-channel.ts')
    if (!this.#isClosed) this.#closeChannel = publishChannel(this.device, this.#notes)
  }

  async openFiles(paths: readonly string[], windows: Windows): Promise<void> {
    if (paths.length > 0)
      await (await import('./given-files.ts')).openGivenFiles(paths, this.device, windows)
  }

  async importInbox(): Promise<void> {
    if (!this.#isClosed) await importInbox(this.device)
  }

  /** Finishes or removes a collection that this one was restoring when it was killed. If that fails, the next start tries again. */
  async settleRestores(): Promise<void> {
    const maker = ownFolders()
    if (!existsSync(collectionsFolder(maker.defaultDir))) return
    const { settleFilled } = await import('../collections/filling.ts')
    await settleFilled(maker).catch((error: Error) =>
      this.device.log.warn(`shell: ${error.message}`),
    )
  }

  async groupState(): Promise<GroupState> {
    const status = await this.device.status()
    const { outbox, members } = status
    const count = members.filter(({ removed }) => !removed).length
    const detail = leavingDetail(status)
    return {
      others: count - 1,
      unsent: count > 1 && this.#settings.get().asksBeforeQuitting ? unsentCount(outbox) : 0,
      unsentDetail: translateText(detail),
      unsentRemedy: remedyOf(detail),
    }
  }

  /** Call when the windows are closed, and the folder is about to be encrypted. If it fails, the first unlock does it. */
  async emptyProfile(): Promise<void> {
    // What was on its way back to the profile stays with the device.
    this.#kept = null
    const { takeFromProfile } = await import('./kept-storage.ts')
    await takeFromProfile(this.device, this.#settings).catch((error: Error) =>
      this.device.log.error(`shell: ${error.message}`),
    )
  }

  async close(): Promise<void> {
    const { device } = this
    this.#isClosed = true
    await this.#closeChannel?.()
    await (await this.#kept)?.close()
    await device.close().catch((error: Error) => device.log.error(`shell: ${error.message}`))
  }
}

async function openKeptStorage(device: Device, settings: SettingsFile): Promise<KeptStorage> {
  return (await import('./kept-storage.ts')).KeptStorage.open(device, settings)
}
