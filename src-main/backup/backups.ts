/** A device's backups: made on request or daily, one at a time, and reported only after a trial restore. */

import { mkdir, rm, stat } from 'node:fs/promises'
import { isAbsolute, join, resolve } from 'node:path'
import type { Clock } from '../../src-shared/base/clock.ts'
import type { Random } from '../../src-shared/base/random.ts'
import { causeOf, englishOf, type Text, textField } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import type { BackupInfo, BackupStatus } from '../../src-shared/ipc/backup-calls.ts'
import type { Disk } from '../disk/disk.ts'
import { syncDirOrFail } from '../disk/durable.ts'
import { withDisk } from '../host/node-disk.ts'
import { isWithin } from '../host/paths.ts'
import type { Log } from '../replica/ports.ts'
import { BackupError, explained } from './errors.ts'
import {
  backupsIn,
  type FoundBackup,
  nameAt,
  partialSuffix,
  prune,
  removePartial,
  setOf,
} from './folder.ts'
import { readManifest } from './manifest.ts'
import { DamagedAttachment } from './read.ts'
import { verifyBackup } from './restore.ts'
import {
  type BackupSettings,
  noSettings,
  readBackupSettings,
  unreadableSettings,
  writeBackupSettings,
} from './settings.ts'
import { type BackupSource, poolDir, writeBackup } from './write.ts'

const hourMs = 3_600_000
export const intervalMs = 24 * hourMs
export const overdueMs = 2 * intervalMs
/** How often the schedule is checked, and so how soon a failed backup is tried again. */
export const checkMs = hourMs / 4
/** The first check waits, so that it does not slow the start. */
export const afterStartMs = 60_000
const rememberedMax = 20
const scratchDir = 'backup-trial'

export interface BackupsPorts {
  readonly dataDir: string
  readonly disk: Disk
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly install: string
  name(): string
  source(): Promise<BackupSource>
  /** The status has changed. */
  changed(): void
}

/** Its calls reject with `BackupError`. */
export class Backups {
  readonly #ports: BackupsPorts
  readonly #closing = new AbortController()
  /** Where a trial restore goes. */
  readonly #scratch: string
  #settings = noSettings
  #turn: Promise<unknown> = Promise.resolve()
  #loading: Promise<void> | null = null
  #running = 0
  /** The last error of this run. Only its English is stored. */
  #error: Text = unreadableSettings
  #stopTimer: () => void = () => undefined

  constructor(ports: BackupsPorts) {
    this.#ports = ports
    this.#scratch = join(ports.dataDir, scratchDir)
  }

  async start(): Promise<void> {
    await this.#load()
    void this.#inTurn(() => this.#clearScratch()).catch(() => undefined) // the next trial tries again
    this.#checkIn(afterStartMs)
    if (this.#settings !== noSettings) this.#ports.changed()
  }

  async close(): Promise<void> {
    this.#stopTimer()
    this.#closing.abort(new BackupError(message('device.closing', 'Quire is closing.')))
    await this.#turn
  }

  get status(): BackupStatus {
    const { schedule, verifiedAt, scheduledAt, error } = this.#settings
    const isOverdue = schedule !== null && this.#msSince(scheduledAt ?? schedule.since) > overdueMs
    return {
      folder: schedule?.folder ?? null,
      lastFolder: this.#settings.folders[0] ?? null,
      isRunning: this.#running > 0,
      verifiedAt,
      ...textField('error', error === englishOf(this.#error) ? this.#error : error),
      isOverdue,
    }
  }

  /** Null: all folders that this device has used. */
  async list(folder: string | null): Promise<readonly BackupInfo[]> {
    await this.#load()
    const found = await Promise.all(
      (folder === null ? this.#settings.folders : [folder]).map(backupsIn),
    )
    const infos = found.flat().map((each) => this.#infoOf(each))
    return infos.sort((a, b) => b.createdAt.localeCompare(a.createdAt))
  }

  async create(given: string): Promise<BackupInfo> {
    return this.#backUp(await this.#prepare(given), false)
  }

  /** Null turns the daily backup off. The first one starts at once. */
  async schedule(given: string | null): Promise<BackupStatus> {
    await this.#load()
    const folder = given === null ? null : await this.#prepare(given)
    if (folder === this.status.folder && folder !== null) return this.status
    const schedule = folder === null ? null : { folder, since: this.#ports.clock.wall() }
    await this.#inTurn(() => this.#save({ schedule, scheduledAt: null, error: null }))
    this.#check()
    return this.status
  }

  verify(given: string): Promise<BackupInfo> {
    const path = resolve(given)
    return this.#inTurn(async () => {
      const others = this.#settings.failed.filter((each) => each !== path)
      try {
        await this.#verify(path)
      } catch (error) {
        const isDamage = error instanceof BackupError && !this.#closing.signal.aborted
        if (isDamage) await this.#save({ failed: [path, ...others].slice(0, rememberedMax) })
        throw error
      }
      await this.#save({ failed: others })
      return this.#infoAt(path)
    })
  }

  /** Once. A request may come before `start`, while the device still reads its log. */
  #load(): Promise<void> {
    this.#loading ??= readBackupSettings(this.#ports.disk).then((settings) => {
      this.#settings = settings
    })
    return this.#loading
  }

  async #prepare(given: string): Promise<string> {
    if (!isAbsolute(given))
      throw new BackupError(
        message('backup.full-path', 'Enter the full path of the backup folder.'),
      )
    const folder = resolve(given)
    if (isWithin(folder, this.#ports.dataDir)) {
      throw new BackupError(
        message('backup.inside-data', 'Choose a backup folder outside Quire’s data folder.'),
      )
    }
    await mkdir(setOf(folder, this.#ports.install), { recursive: true, mode: 0o700 }).catch(
      (error: unknown) => {
        throw explained(error, folder)
      },
    )
    return folder
  }

  #check(): void {
    const { schedule, scheduledAt } = this.#settings
    this.#checkIn(checkMs)
    if (schedule === null || this.#running > 0) return
    // A clock that was set back must not put the next backup off.
    if (scheduledAt !== null && Math.abs(this.#msSince(scheduledAt)) < intervalMs) return
    this.#backUp(schedule.folder, true).catch(() => undefined) // the status has the error
  }

  #checkIn(ms: number): void {
    this.#stopTimer()
    if (this.#settings.schedule === null || this.#closing.signal.aborted) return
    this.#stopTimer = this.#ports.clock.after(ms, () => this.#check())
  }

  #backUp(folder: string, isScheduled: boolean): Promise<BackupInfo> {
    this.#running++
    this.#ports.changed()
    return this.#inTurn(async () => {
      try {
        const info = await this.#write(setOf(folder, this.#ports.install), isScheduled)
        const others = this.#settings.folders.filter((each) => each !== folder)
        const scheduled = folder === this.status.folder ? { scheduledAt: info.createdAt } : {}
        const folders = [folder, ...others].slice(0, rememberedMax)
        await this.#save({ folders, verifiedAt: info.createdAt, error: null, ...scheduled })
        return info
      } catch (cause) {
        const error = explained(cause, folder)
        this.#ports.log.error(`backup: ${String(cause)}`)
        this.#error = causeOf(error)
        if (!this.#closing.signal.aborted) await this.#save({ error: error.message })
        throw error
      } finally {
        this.#running--
        this.#ports.changed()
      }
    })
  }

  async #write(set: string, isScheduled: boolean): Promise<BackupInfo> {
    const { clock, log } = this.#ports
    await stat(set) // never created here: the mount point of an unplugged disk would be filled
    await removePartial(set)
    const about = { createdAt: clock.wall(), device: this.#ports.name(), isScheduled }
    const name = nameAt(about.createdAt)
    const partial = name + partialSuffix
    const source = await this.#ports.source()
    await withDisk(set, async (disk) => {
      const [replaced, leftOut] = [new Set<string>(), new Set<string>()]
      const content: BackupSource['content'] = async (file) =>
        leftOut.has(file.hash) ? null : source.content(file)
      for (;;) {
        try {
          await writeBackup(disk, partial, { ...source, content }, about, this.#closing.signal)
          await this.#verify(join(set, partial))
          break
        } catch (error) {
          await disk.close()
          await removePartial(set).catch(() => undefined)
          if (!(error instanceof DamagedAttachment) || leftOut.has(error.hash)) throw error
          // Damaged twice: this device's own copy is bad, and must not stop the backup of the rest.
          if (replaced.has(error.hash)) leftOut.add(error.hash)
          // Storing the attachment anew repairs the older backups too.
          replaced.add(error.hash)
          await rm(join(set, poolDir, error.hash), { force: true })
        }
      }
      await disk.close()
      await disk.rename(partial, name)
      await syncDirOrFail(disk, '')
    })
    await prune(set).catch((error: unknown) => log.warn(`backup: old ones stay: ${String(error)}`))
    return this.#infoAt(join(set, name))
  }

  async #verify(path: string): Promise<void> {
    await this.#clearScratch()
    try {
      await withDisk(this.#scratch, (scratch) =>
        verifyBackup(path, scratch, this.#ports, this.#closing.signal),
      )
    } finally {
      await this.#clearScratch().catch(() => undefined)
    }
  }

  #clearScratch(): Promise<void> {
    return rm(this.#scratch, { recursive: true, force: true, maxRetries: 3 })
  }

  async #infoAt(path: string): Promise<BackupInfo> {
    const manifest = await readManifest(path)
    return this.#infoOf({ path, manifest, createdAt: manifest.createdAt })
  }

  #infoOf({ path, manifest, createdAt }: FoundBackup): BackupInfo {
    const { device = '', notes = 0, trashed = 0, files = [], missingFiles = 0 } = manifest ?? {}
    const verified = manifest !== null && !this.#settings.failed.includes(path)
    const counts = { notes, trashed, files: files.length, missingFiles }
    return { path, createdAt, device, clusterId: manifest?.clusterId ?? '', ...counts, verified }
  }

  /** The status shows the change even if the data directory cannot store it. */
  async #save(change: Partial<BackupSettings>): Promise<void> {
    const { disk, log, changed } = this.#ports
    this.#settings = { ...this.#settings, ...change }
    changed()
    await writeBackupSettings(disk, this.#settings).catch((error: unknown) =>
      log.error(`backup: ${String(error)}`),
    )
  }

  #msSince(time: string): number {
    return Date.parse(this.#ports.clock.wall()) - Date.parse(time)
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const mine = this.#turn.then(() => this.#load()).then(work)
    this.#turn = mine.catch(() => undefined) // the caller gets the error
    return mine
  }
}
