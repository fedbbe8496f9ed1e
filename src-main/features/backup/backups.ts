/** A device's backups: made on request or daily, one at a time, and reported only after a trial restore. */

import { join, resolve } from 'node:path'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { causeOf, type Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { BackupInfo, BackupStatus, DeletedBackups } from '../../../src-shared/ipc/backups.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import type { Vault } from '../../network/identity/vault.ts'
import type { GivenPassphrase, OpenKeys } from '../../storage/sealed/keys.ts'
import { BackupState, intervalMs } from './backup-state.ts'
import { Cleaning } from './cleaning.ts'
import { type BackupKeys, DeviceKeys } from './device-keys.ts'
import { BackupError, PassphraseError, toBackupError } from './errors.ts'
import {
  backupAt,
  backupsIn,
  type FoundBackup,
  infoOf,
  type NewSetRule,
  prepareFolder,
  setOf,
} from './folder.ts'
import { keysForSecret } from './given-secret.ts'
import { unlock } from './identity-file.ts'
import { cleaningMsMax, Patience, type PatiencePorts } from './patience.ts'
import { countPlain, deletePlain, findPlain, type PlainBackups } from './plain-backups.ts'
import { clearScratch } from './scratch.ts'
import { noSettings } from './settings.ts'
import type { BackupInput } from './write.ts'

/** How often the schedule is checked, and so how soon a failed backup is tried again. */
export const checkMs = 15 * 60_000
/** The first check waits, so that it does not slow the start. */
const afterStartMs = 60_000
const rememberedMax = 20
const scratchDir = 'backup-trial'

const notEncrypted = message(
  'backup.collection-plain',
  'This collection isn’t encrypted, so its backups need a passphrase of their own.',
)

export interface BackupsPorts extends HostPorts<'disk' | 'clock' | 'random' | 'log'> {
  readonly dataDir: string
  readonly install: string
  readonly vault: Vault
  /** The binary logarithm of the cost of a passphrase. Only tests lower it. */
  readonly workFactor?: number | undefined
  /** Whether the data folder is encrypted. */
  readonly isEncrypted?: boolean | undefined
  /** Node's name of the system, by default this one. */
  readonly platform?: string
  /** The keys of the collection; null if it is not encrypted. */
  folderKeys(): OpenKeys | null
  /** The ids of the device's group, and of those whose notes it has brought along. */
  groups(): Promise<readonly string[]>
  name(): string
  input(): Promise<BackupInput>
  hasNotes(): Promise<boolean>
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
  readonly #state: BackupState
  readonly #lock = new Lock()
  #running = 0
  readonly #cleaning: Cleaning
  /** [K15] The passphrase that has opened a collection without notes. A restore into that brings identities, which need it too. */
  #heldPassphrase: GivenPassphrase | undefined
  #stopTimer: () => void = () => undefined

  constructor(ports: BackupsPorts) {
    this.#ports = ports
    this.keys = new DeviceKeys(ports.disk, ports.vault, ports.folderKeys)
    this.#state = new BackupState(ports, this.keys)
    this.#cleaning = new Cleaning({
      ...this.#patiencePorts,
      install: ports.install,
      log: ports.log,
    })
    this.#scratch = join(ports.dataDir, scratchDir)
  }

  /** `passphrase`: the one that has opened the collection. */
  async start(passphrase?: GivenPassphrase): Promise<void> {
    await this.#state.load()
    void this.#inTurn(() => clearScratch(this.#scratch)).catch(() => undefined) // the next trial tries again
    void this.#inTurn(() => this.keys.reseal()).catch(() => undefined) // or the next start
    if (passphrase !== undefined) this.followCollection(passphrase)
    this.#checkIn(afterStartMs)
    if (this.#state.settings !== noSettings || this.#state.isEncrypted) this.#ports.changed()
  }

  async close(): Promise<void> {
    this.#stopTimer()
    this.#closing.abort(new BackupError(message('device.closing', 'Quire is closing.')))
    await this.#lock.settled()
  }

  get status(): BackupStatus {
    return this.#state.status(this.#running > 0, this.#cleaning)
  }

  /** Null: all folders that this device has used. */
  async list(folder: string | null): Promise<readonly BackupInfo[]> {
    await this.#state.load()
    const cipher = (await this.keys.open())?.cipher ?? null
    const folders = folder === null ? this.#state.settings.folders : [folder]
    const found = await Promise.all(folders.map((each) => backupsIn(each, cipher)))
    const infos = found.flat().map((each) => this.#infoOf(each))
    return infos.sort((a, b) => b.createdAt.localeCompare(a.createdAt))
  }

  /** A passphrase turns encryption on. If it is on, it must be one that opens the backups, and no vault is needed. */
  async create(given: string, { passphrase, startNew }: Creation = {}): Promise<BackupInfo> {
    await this.#state.loadForChange()
    const folder = await this.#prepare(given, startNew)
    if (passphrase === undefined) return this.#backUp(folder, false)
    const keys = await this.#inTurn(async () => {
      const device = { ...this.#ports, keys: this.keys, isOn: this.#state.isEncrypted }
      return this.#encryptWith(await keysForSecret(passphrase, device))
    })
    return this.#backUp(folder, false, keys)
  }

  /** Puts the backups under the collection's present secrets. If that fails, the next backup or passphrase tries again. */
  followCollection(passphrase?: GivenPassphrase): void {
    const warn = (error: unknown): void =>
      this.#ports.log.warn(`backup: cannot update the keys: ${String(error)}`)
    this.#inTurn(() => this.#follow(passphrase)).catch(warn)
    if (passphrase !== undefined) this.#holdIfEmpty(passphrase).catch(warn)
  }

  forgetPassphrase(): void {
    this.#heldPassphrase = undefined
  }

  /** Turns encryption on again, with the secrets of the encrypted collection. */
  encryptLikeCollection(): Promise<BackupStatus> {
    return this.#inTurn(async () => {
      if (this.#ports.folderKeys() === null) throw new BackupError(notEncrypted)
      await this.#encryptWith((await this.keys.follow()) ?? (await this.keys.open()))
      return this.status
    })
  }

  /** Those that `deletePlain` would delete. */
  async listPlain(folder: string): Promise<readonly BackupInfo[]> {
    const { replaced } = await this.#findPlain(resolve(folder), await this.keys.open())
    return replaced.map(infoOf)
  }

  /** [K12] */
  deletePlain(given: string): Promise<DeletedBackups> {
    const folder = resolve(given)
    return this.#inTurn(async () => {
      const keys = await this.keys.open()
      const found = await this.#findPlain(folder, keys)
      await deletePlain(setOf(folder, this.#ports.install), found, {
        cipher: keys?.cipher ?? null,
        patience: new Patience(this.#patiencePorts, cleaningMsMax),
        verify: (path) => this.#verifyAndRecord(path, keys),
      })
      await this.#state.save({
        plainBackups: await countPlain(this.#state.settings.folders, this.#ports.install),
      })
      return { deleted: found.replaced.map(({ path }) => path), kept: found.kept }
    })
  }

  /** Null turns encryption off. The encrypted backups keep their passphrase, and this device still opens them. */
  setPassphrase(passphrase: string | null): Promise<BackupStatus> {
    return this.#inTurn(async () => {
      if (passphrase !== null)
        await this.#encryptWith(await this.keys.renew(passphrase, this.#ports.workFactor))
      else {
        await this.keys.retire()
        await this.#state.readKeys()
        await this.#state.save({ isEncrypted: false })
      }
      return this.status
    })
  }

  /** Null turns the daily backup off. The first one starts at once. */
  async schedule(given: string | null, startNew?: boolean): Promise<BackupStatus> {
    await this.#state.loadForChange()
    const folder = given === null ? null : await this.#prepare(given, startNew)
    if (folder !== this.status.folder || folder === null) {
      const schedule = folder === null ? null : { folder, since: this.#ports.clock.wall() }
      await this.#inTurn(() => this.#state.save({ schedule, scheduledAt: null, error: null }))
    }
    this.#check()
    return this.status
  }

  verify(given: string, passphrase?: string): Promise<BackupInfo> {
    const path = resolve(given)
    return this.#inTurn(async () => {
      const keys = await unlock(path, { keys: await this.keys.open(), passphrase })
      await this.#verifyAndRecord(path, keys)
      return this.#infoOf(await backupAt(path, keys?.cipher ?? null))
    })
  }

  /** Runs a restore while no backup is made or pruned. It may bring keys, which the next backup must use [K8]. */
  whileRestoring<T>(restore: (closing: AbortSignal) => Promise<T>): Promise<T> {
    return this.#inTurn(async () => {
      const restored = await restore(this.#closing.signal)
      await this.#state.readKeys()
      if (this.#state.summary.isInUse) await this.#state.save({ isEncrypted: true })
      this.followCollection(this.#heldPassphrase)
      this.forgetPassphrase()
      return restored
    })
  }

  async #verifyAndRecord(path: string, keys: BackupKeys | null): Promise<void> {
    const others = this.#state.settings.failed.filter((each) => each !== path)
    try {
      await this.#verify(path, keys)
    } catch (error) {
      const isDamage = error instanceof BackupError && !this.#closing.signal.aborted
      if (isDamage) await this.#state.save({ failed: [path, ...others].slice(0, rememberedMax) })
      throw error
    }
    await this.#state.save({ failed: others })
  }

  async #findPlain(folder: string, keys: BackupKeys | null): Promise<PlainBackups> {
    const { install, groups } = this.#ports
    return findPlain(setOf(folder, install), keys?.cipher ?? null, await groups())
  }

  #prepare(given: string, startNew: boolean | undefined): Promise<string> {
    return prepareFolder(given, this.#ports, { used: this.#state.usedFolders, startNew })
  }

  async #encryptWith(keys: BackupKeys | null): Promise<BackupKeys> {
    if (keys === null) throw new PassphraseError('unavailable')
    await this.keys.use()
    await this.#state.readKeys()
    await this.#cleaning.share(this.#state.settings.folders, keys)
    const plainBackups = await countPlain(this.#state.settings.folders, this.#ports.install)
    await this.#state.save({ isEncrypted: true, plainBackups })
    return keys
  }

  async #holdIfEmpty(passphrase: GivenPassphrase): Promise<void> {
    this.#heldPassphrase = passphrase
    if (await this.#ports.hasNotes()) this.forgetPassphrase()
  }

  async #follow(passphrase?: GivenPassphrase): Promise<void> {
    const changed = await this.keys.follow(passphrase)
    await this.#state.readKeys()
    if (changed === null) return
    await this.#cleaning.share(this.#state.settings.folders, changed)
    this.#ports.changed()
  }

  get #patiencePorts(): PatiencePorts {
    const { clock, platform = process.platform } = this.#ports
    return { clock, platform, signal: this.#closing.signal }
  }

  #check(): void {
    const { schedule, scheduledAt } = this.#state.settings
    this.#checkIn(checkMs)
    if (schedule === null || this.#running > 0) return
    // A clock that was set back must not put the next backup off.
    const isDue = scheduledAt === null || Math.abs(this.#state.msSince(scheduledAt)) >= intervalMs
    const work = isDue ? this.#backUp(schedule.folder, true) : this.#cleanUpAgain(schedule.folder)
    work.catch(() => undefined) // the status has the error
  }

  async #cleanUpAgain(folder: string): Promise<void> {
    if (this.#cleaning.problemIn(folder) === undefined) return
    await this.#inTurn(async () =>
      this.#cleaning.cleanUp(folder, await this.keys.open(), this.#state.isEncrypted),
    )
    this.#ports.changed()
  }

  #checkIn(ms: number): void {
    this.#stopTimer()
    if (this.#state.settings.schedule === null || this.#closing.signal.aborted) return
    this.#stopTimer = this.#ports.clock.after(ms, () => this.#check())
  }

  #backUp(folder: string, isScheduled: boolean, keys?: BackupKeys): Promise<BackupInfo> {
    this.#running++
    this.#ports.changed()
    return this.#inTurn(async () => {
      try {
        await this.#follow()
        const info = await this.#write(
          folder,
          isScheduled,
          (await this.keys.open()) ?? keys ?? null,
        )
        const others = this.#state.settings.folders.filter((each) => each !== folder)
        const scheduled = folder === this.status.folder ? { scheduledAt: info.createdAt } : {}
        const folders = [folder, ...others].slice(0, rememberedMax)
        const plainBackups = info.isEncrypted ? await countPlain([folder], this.#ports.install) : 0
        const made = { verifiedAt: info.createdAt, missingFiles: info.missingFiles }
        await this.#state.save({ folders, ...made, plainBackups, error: null, ...scheduled })
        this.#ports.ended?.(null)
        return info
      } catch (cause) {
        const error = toBackupError(cause, folder)
        this.#ports.log.error(`backup: ${String(cause)}`)
        this.#state.error = causeOf(error)
        if (this.#closing.signal.aborted) throw error
        this.#ports.ended?.(this.#state.error)
        await this.#state.save({ error: error.message })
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
    const isEncrypted = this.#state.isEncrypted
    if (isEncrypted && (known === null || !this.#state.settings.isEncrypted))
      await this.#encryptWith(known)
    if (isEncrypted) await this.keys.use()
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
    await this.#cleaning.cleanUp(folder, known, isEncrypted)
    return this.#infoOf(await backupAt(path, cipher))
  }

  async #verify(path: string, keys: BackupKeys | null): Promise<void> {
    const { verifyBackup } = await import('./trial.ts')
    const trial = { ...this.#ports, scratch: this.#scratch, signal: this.#closing.signal }
    return verifyBackup(path, { keys }, trial)
  }

  #infoOf(found: FoundBackup): BackupInfo {
    const info = infoOf(found)
    return this.#state.settings.failed.includes(info.path) ? { ...info, verified: false } : info
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    return this.#lock.run(() => this.#state.loadForChange().then(work))
  }
}
