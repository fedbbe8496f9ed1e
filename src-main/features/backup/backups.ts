/** A device's backups: made on request or daily, one at a time, and reported only after a trial restore. */

import { join, resolve } from 'node:path'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import {
  causeOf,
  englishOf,
  sentences,
  type Text,
  textField,
} from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { plainWarning } from '../../../src-shared/ipc/backup-passphrase.ts'
import type { BackupInfo, BackupStatus } from '../../../src-shared/ipc/backups.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Vault } from '../../network/identity/vault.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type BackupKeys, DeviceKeys } from './device-keys.ts'
import { BackupError, PassphraseError, setMissing, toBackupError } from './errors.ts'
import {
  backupAt,
  backupsIn,
  type FoundBackup,
  infoOf,
  type NewSetRule,
  prepareFolder,
  prune,
  setOf,
  shareKeys,
} from './folder.ts'
import { unlock } from './identity-file.ts'
import { cleaningMsMax, Patience, type PatiencePorts } from './patience.ts'
import { clearScratch } from './scratch.ts'
import {
  type BackupSettings,
  newerSettings,
  noSettings,
  readBackupSettings,
  unreadableSettings,
  writeBackupSettings,
} from './settings.ts'
import type { BackupInput } from './write.ts'

const hourMs = 3_600_000
export const intervalMs = 24 * hourMs
export const overdueMs = 2 * intervalMs
/** How often the schedule is checked, and so how soon a failed backup is tried again. */
export const checkMs = hourMs / 4
/** The first check waits, so that it does not slow the start. */
const afterStartMs = 60_000
const rememberedMax = 20
const scratchDir = 'backup-trial'

const notCleanedUp = message(
  'backup.not-cleaned-up',
  'Older backups couldn’t be cleaned up yet. Quire will try again.',
)

export interface BackupsPorts {
  readonly dataDir: string
  readonly disk: Disk
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly install: string
  readonly vault: Vault
  /** The binary logarithm of the cost of a passphrase. Only tests lower it. */
  readonly workFactor?: number | undefined
  /** Whether the data folder is encrypted. */
  readonly isEncrypted?: boolean | undefined
  /** Node's name of the system, by default this one. */
  readonly platform?: string
  name(): string
  input(): Promise<BackupInput>
  /** The status has changed. */
  changed(): void
  /** A backup was made (null), or has failed. */
  ended?(error: Text | null): void
}

interface Creation extends Pick<NewSetRule, 'startNew'> {
  readonly passphrase?: string | undefined
}

/** Its calls reject with `BackupError`. */
export class Backups {
  readonly #ports: BackupsPorts
  readonly keys: DeviceKeys
  readonly #closing = new AbortController()
  /** Where a trial restore goes. */
  readonly #scratch: string
  #settings = noSettings
  readonly #lock = new Lock()
  #loading: Promise<void> | null = null
  #running = 0
  /** The last error of this run. Only its English is stored. */
  #error: Text = unreadableSettings
  /** Set if a later release wrote the settings or the keys. Every change and every backup is then refused. */
  #newer: Text | null = null
  /** Why the older backups in a folder are not cleaned up. */
  readonly #untidy = new Map<string, Text>()
  #stopTimer: () => void = () => undefined

  constructor(ports: BackupsPorts) {
    this.#ports = ports
    this.keys = new DeviceKeys(ports.disk, ports.vault)
    this.#scratch = join(ports.dataDir, scratchDir)
  }

  async start(): Promise<void> {
    await this.#load()
    void this.#inTurn(() => clearScratch(this.#scratch)).catch(() => undefined) // the next trial tries again
    void this.#inTurn(() => this.keys.reseal()).catch(() => undefined) // or the next start
    this.#checkIn(afterStartMs)
    if (this.#settings !== noSettings) this.#ports.changed()
  }

  async close(): Promise<void> {
    this.#stopTimer()
    this.#closing.abort(new BackupError(message('device.closing', 'Quire is closing.')))
    await this.#lock.settled()
  }

  get status(): BackupStatus {
    const { schedule, verifiedAt, scheduledAt, error, isEncrypted, plainBackups } = this.#settings
    const isOverdue = schedule !== null && this.#msSince(scheduledAt ?? schedule.since) > overdueMs
    const untidy =
      this.#untidy.get(this.#settings.folders[0] ?? '') ?? this.#untidy.get(schedule?.folder ?? '')
    const missingIn = this.#usedFolders.find((folder) => error === setMissing(folder).text)
    const cause = missingIn === undefined ? this.#error : setMissing(missingIn)
    return {
      folder: schedule?.folder ?? null,
      lastFolder: this.#settings.folders[0] ?? null,
      isRunning: this.#running > 0,
      verifiedAt,
      ...textField('error', error === englishOf(cause) ? cause : error),
      ...(missingIn !== undefined && { missingIn }),
      isOverdue,
      isEncrypted,
      ...textField('warning', isEncrypted && plainBackups > 0 ? plainWarning(plainBackups) : null),
      ...(untidy === undefined ? {} : textField('cleanupError', untidy)),
    }
  }

  get #usedFolders(): readonly string[] {
    const { folders, schedule } = this.#settings
    return schedule === null ? folders : [schedule.folder, ...folders]
  }

  /** Null: all folders that this device has used. */
  async list(folder: string | null): Promise<readonly BackupInfo[]> {
    await this.#load()
    const cipher = (await this.keys.open())?.cipher ?? null
    const folders = folder === null ? this.#settings.folders : [folder]
    const found = await Promise.all(folders.map((each) => backupsIn(each, cipher)))
    const infos = found.flat().map((each) => this.#infoOf(each))
    return infos.sort((a, b) => b.createdAt.localeCompare(a.createdAt))
  }

  /** A passphrase turns encryption on. If it is on, the passphrase must be the present one, and no vault is needed. */
  async create(given: string, { passphrase, startNew }: Creation = {}): Promise<BackupInfo> {
    await this.#loadForChange()
    const folder = await this.#prepare(given, startNew)
    if (passphrase === undefined) return this.#backUp(folder, false)
    const keys = await this.#inTurn(() =>
      this.#settings.isEncrypted ? this.keys.openWith(passphrase) : this.#encrypt(passphrase),
    )
    if (keys === null) throw new PassphraseError('wrong')
    return this.#backUp(folder, false, keys)
  }

  /** Null turns encryption off. The encrypted backups keep their passphrase, and this device still opens them. */
  setPassphrase(passphrase: string | null): Promise<BackupStatus> {
    return this.#inTurn(async () => {
      if (passphrase !== null) await this.#encrypt(passphrase)
      else {
        await this.keys.retire()
        await this.#save({ isEncrypted: false })
      }
      return this.status
    })
  }

  /** Null turns the daily backup off. The first one starts at once. */
  async schedule(given: string | null, startNew?: boolean): Promise<BackupStatus> {
    await this.#loadForChange()
    const folder = given === null ? null : await this.#prepare(given, startNew)
    if (folder !== this.status.folder || folder === null) {
      const schedule = folder === null ? null : { folder, since: this.#ports.clock.wall() }
      await this.#inTurn(() => this.#save({ schedule, scheduledAt: null, error: null }))
    }
    this.#check()
    return this.status
  }

  verify(given: string, passphrase?: string): Promise<BackupInfo> {
    const path = resolve(given)
    return this.#inTurn(async () => {
      const others = this.#settings.failed.filter((each) => each !== path)
      const keys = await unlock(path, { keys: await this.keys.open(), passphrase })
      try {
        await this.#verify(path, keys)
      } catch (error) {
        const isDamage = error instanceof BackupError && !this.#closing.signal.aborted
        if (isDamage) await this.#save({ failed: [path, ...others].slice(0, rememberedMax) })
        throw error
      }
      await this.#save({ failed: others })
      return this.#infoOf(await backupAt(path, keys?.cipher ?? null))
    })
  }

  #prepare(given: string, startNew: boolean | undefined): Promise<string> {
    return prepareFolder(given, this.#ports, { used: this.#usedFolders, startNew })
  }

  /** Once. A request may come before `start`, while the device still reads its log. */
  #load(): Promise<void> {
    this.#loading ??= readBackupSettings(this.#ports.disk).then(async (settings) => {
      // Either file is enough, so that losing one never turns encryption off.
      this.#settings = (await this.keys.isInUse()) ? { ...settings, isEncrypted: true } : settings
      this.#newer = await newerSettings(this.#ports.disk)
      if (this.#newer === null) return
      this.#error = this.#newer
      this.#settings = { ...this.#settings, schedule: null, error: englishOf(this.#newer) }
    })
    return this.#loading
  }

  async #loadForChange(): Promise<void> {
    await this.#load()
    if (this.#newer !== null) throw new BackupError(this.#newer)
  }

  async #encrypt(passphrase: string): Promise<BackupKeys> {
    const keys = await this.keys.renew(passphrase, this.#ports.workFactor)
    const { folders } = this.#settings
    for (const folder of folders)
      await this.#tidy(folder, (set, patience) => shareKeys(set, keys, patience))
    await this.#save({ isEncrypted: true, plainBackups: await this.#plainBackupsIn(folders) })
    return keys
  }

  async #plainBackupsIn(folders: readonly string[]): Promise<number> {
    const sets = folders.map((folder) => setOf(folder, this.#ports.install))
    const found = await Promise.all(sets.map((set) => backupsIn(set, null)))
    return found.flat().filter(({ isEncrypted }) => !isEncrypted).length
  }

  /** Prunes the folder, and puts its backups under the present passphrase. */
  async #cleanUp(folder: string, known: BackupKeys | null): Promise<void> {
    this.#untidy.delete(folder)
    await this.#tidy(folder, (set, patience) => prune(set, known?.cipher ?? null, patience))
    if (known !== null && this.#settings.isEncrypted)
      await this.#tidy(folder, (set, patience) => shareKeys(set, known, patience))
  }

  /** After a failure, the next check of the schedule or the next backup to the folder tries again. */
  async #tidy(
    folder: string,
    work: (set: string, patience: Patience) => Promise<void>,
  ): Promise<void> {
    const { install, log } = this.#ports
    try {
      await work(setOf(folder, install), new Patience(this.#patiencePorts, cleaningMsMax))
    } catch (error) {
      log.warn(`backup: cannot clean up older backups: ${String(error)}`)
      const cause = causeOf(toBackupError(error, folder))
      this.#untidy.set(folder, sentences(notCleanedUp, cause))
    }
  }

  get #patiencePorts(): PatiencePorts {
    const { clock, platform = process.platform } = this.#ports
    return { clock, platform, signal: this.#closing.signal }
  }

  #check(): void {
    const { schedule, scheduledAt } = this.#settings
    this.#checkIn(checkMs)
    if (schedule === null || this.#running > 0) return
    // A clock that was set back must not put the next backup off.
    const isDue = scheduledAt === null || Math.abs(this.#msSince(scheduledAt)) >= intervalMs
    const work = isDue ? this.#backUp(schedule.folder, true) : this.#cleanUpAgain(schedule.folder)
    work.catch(() => undefined) // the status has the error
  }

  async #cleanUpAgain(folder: string): Promise<void> {
    if (!this.#untidy.has(folder)) return
    await this.#inTurn(async () => this.#cleanUp(folder, await this.keys.open()))
    this.#ports.changed()
  }

  #checkIn(ms: number): void {
    this.#stopTimer()
    if (this.#settings.schedule === null || this.#closing.signal.aborted) return
    this.#stopTimer = this.#ports.clock.after(ms, () => this.#check())
  }

  #backUp(folder: string, isScheduled: boolean, keys?: BackupKeys): Promise<BackupInfo> {
    this.#running++
    this.#ports.changed()
    return this.#inTurn(async () => {
      try {
        const info = await this.#write(folder, isScheduled, keys ?? (await this.keys.open()))
        const others = this.#settings.folders.filter((each) => each !== folder)
        const scheduled = folder === this.status.folder ? { scheduledAt: info.createdAt } : {}
        const folders = [folder, ...others].slice(0, rememberedMax)
        const plainBackups = info.isEncrypted ? await this.#plainBackupsIn([folder]) : 0
        const verifiedAt = info.createdAt
        await this.#save({ folders, verifiedAt, plainBackups, error: null, ...scheduled })
        this.#ports.ended?.(null)
        return info
      } catch (cause) {
        const error = toBackupError(cause, folder)
        this.#ports.log.error(`backup: ${String(cause)}`)
        this.#error = causeOf(error)
        if (this.#closing.signal.aborted) throw error
        this.#ports.ended?.(this.#error)
        await this.#save({ error: error.message })
        throw error
      } finally {
        this.#running--
        this.#ports.changed()
      }
    })
  }

  /** [K8] `known` also opens the encrypted backups from before the passphrase was removed. */
  async #write(
    folder: string,
    isScheduled: boolean,
    known: BackupKeys | null,
  ): Promise<BackupInfo> {
    const { clock, install } = this.#ports
    const { isEncrypted } = this.#settings
    if (isEncrypted && known === null) throw new PassphraseError('unavailable')
    const keys = isEncrypted ? known : null
    const cipher = known?.cipher ?? null
    const { makeBackup } = await import('./make-backup.ts')
    const about = { createdAt: clock.wall(), device: this.#ports.name(), isScheduled }
    const path = await makeBackup(
      setOf(folder, install),
      await this.#ports.input(),
      { ...about, keys, signal: this.#closing.signal },
      (partial) => this.#verify(partial, keys),
      this.#patiencePorts,
    )
    await this.#cleanUp(folder, known)
    return this.#infoOf(await backupAt(path, cipher))
  }

  async #verify(path: string, keys: BackupKeys | null): Promise<void> {
    const { verifyBackup } = await import('./trial.ts')
    const trial = { ...this.#ports, scratch: this.#scratch, signal: this.#closing.signal }
    return verifyBackup(path, { keys }, trial)
  }

  #infoOf(found: FoundBackup): BackupInfo {
    const info = infoOf(found)
    return this.#settings.failed.includes(info.path) ? { ...info, verified: false } : info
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
    return this.#lock.run(() => this.#loadForChange().then(work))
  }
}
