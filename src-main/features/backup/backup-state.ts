/** What a device knows of its backups, from `backups.json` and from its keys, and the status that follows from that. */

import { englishOf, type Text, textField } from '../../../src-shared/i18n/fields.ts'
import { plainWarning } from '../../../src-shared/ipc/backup-passphrase.ts'
import type { BackupStatus } from '../../../src-shared/ipc/backups.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import { writeJsonFile } from '../../storage/disk/json-file.ts'
import type { Cleaning } from './cleaning.ts'
import type { DeviceKeys, KeySummary } from './device-keys.ts'
import { BackupError, setMissing } from './errors.ts'
import {
  type BackupSettings,
  newerSettings,
  noSettings,
  readBackupSettings,
  settingsFile,
  unreadableSettings,
} from './settings.ts'

export const intervalMs = 24 * 3_600_000
export const overdueMs = 2 * intervalMs

interface Ports extends HostPorts<'disk' | 'clock' | 'log'> {
  /** The status has changed. */
  changed(): void
}

export class BackupState {
  readonly #ports: Ports
  readonly #keys: DeviceKeys
  #settings = noSettings
  #summary: KeySummary = { isInUse: false, isDefault: false, secrets: [] }
  #loading: Promise<void> | null = null
  /** Set if a later release wrote the settings or the keys. Every change and every backup is then refused. */
  #newer: Text | null = null
  /** The last error of this run. Only its English is stored. */
  error: Text = unreadableSettings

  constructor(ports: Ports, keys: DeviceKeys) {
    this.#ports = ports
    this.#keys = keys
  }

  get settings(): BackupSettings {
    return this.#settings
  }

  get summary(): KeySummary {
    return this.#summary
  }

  get isEncrypted(): boolean {
    return this.#settings.isEncrypted || this.#summary.isDefault
  }

  get usedFolders(): readonly string[] {
    const { folders, schedule } = this.#settings
    return schedule === null ? folders : [schedule.folder, ...folders]
  }

  status(isRunning: boolean, cleaning: Pick<Cleaning, 'problemIn'>): BackupStatus {
    const { schedule, verifiedAt, scheduledAt, error, plainBackups, missingFiles } = this.#settings
    const { isEncrypted } = this
    const isOverdue = schedule !== null && this.msSince(scheduledAt ?? schedule.since) > overdueMs
    const untidy =
      cleaning.problemIn(this.#settings.folders[0]) ?? cleaning.problemIn(schedule?.folder)
    const missingIn = this.usedFolders.find((folder) => error === setMissing(folder).text)
    const cause = missingIn === undefined ? this.error : setMissing(missingIn)
    return {
      folder: schedule?.folder ?? null,
      lastFolder: this.#settings.folders[0] ?? null,
      isRunning,
      verifiedAt,
      ...textField('error', error === englishOf(cause) ? cause : error),
      ...(missingIn !== undefined && { missingIn }),
      isOverdue,
      ...(missingFiles ? { missingFiles } : {}),
      isEncrypted,
      opensWith: isEncrypted ? this.#summary.secrets : [],
      ...textField('warning', isEncrypted && plainBackups > 0 ? plainWarning(plainBackups) : null),
      ...(untidy === undefined ? {} : textField('cleanupError', untidy)),
    }
  }

  /** Once. A request may come before the start of the backups, while the device still reads its log. */
  load(): Promise<void> {
    this.#loading ??= readBackupSettings(this.#ports.disk).then(async (settings) => {
      await this.readKeys()
      // Either file is enough, so that losing one never turns encryption off.
      this.#settings = this.#summary.isInUse ? { ...settings, isEncrypted: true } : settings
      this.#newer = await newerSettings(this.#ports.disk)
      if (this.#newer === null) return
      this.error = this.#newer
      this.#settings = { ...this.#settings, schedule: null, error: englishOf(this.#newer) }
    })
    return this.#loading
  }

  async loadForChange(): Promise<void> {
    await this.load()
    if (this.#newer !== null) throw new BackupError(this.#newer)
  }

  /** Call after the keys may have changed. */
  async readKeys(): Promise<void> {
    this.#summary = await this.#keys.summary()
  }

  /** The status shows the change even if the data directory cannot store it. */
  async save(change: Partial<BackupSettings>): Promise<void> {
    const { disk, log, changed } = this.#ports
    this.#settings = { ...this.#settings, ...change }
    changed()
    await writeJsonFile(disk, settingsFile, this.#settings).catch((error: unknown) =>
      log.error(`backup: ${String(error)}`),
    )
  }

  msSince(time: string): number {
    return Date.parse(this.#ports.clock.wall()) - Date.parse(time)
  }
}
