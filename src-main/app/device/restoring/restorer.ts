/** Restores a whole backup while the device runs: in place of an empty collection, or as a new one [K14]. */
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf, TextError, userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { BackupInfo } from '../../../../src-shared/ipc/backups.ts'
import type {
  RestoredBackup,
  RestorePlan,
  RestoreProgress,
  RestoreRequest,
  RestoreResult,
} from '../../../../src-shared/ipc/restoring.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import { type Refusal, refusalOf } from '../../../features/backup/advice.ts'
import { apiErrorOf, BackupError } from '../../../features/backup/errors.ts'
import { findBackups } from '../../../features/backup/find-backups.ts'
import { unlock } from '../../../features/backup/identity-file.ts'
import { type RestorePorts, type Staging, stageRestore } from '../../../features/backup/restore.ts'
import type { Watcher } from '../../../features/backup/watched.ts'
import { DiskFailed } from '../../../storage/disk/disk.ts'
import { isOutOfSpace } from '../../../storage/host/system-error.ts'
import { keyPorts } from '../../encryption/folder-key.ts'
import type { Membership } from '../../membership/membership.ts'
import { restoreRunning, switchToRestored } from '../../membership/start-over.ts'
import type { DeviceParts } from '../device-parts.ts'
import { NewKeys, restoreFolder } from './new-collection.ts'

interface Run {
  readonly canceling: AbortController
  progress: RestoreProgress
}

const notEmpty = message('restore.not-empty', 'This collection isn’t empty any more.')
const noSpace = message(
  'restore.no-space',
  'There isn’t enough space on this computer to restore the backup. Nothing was changed.',
)
const finishing: RestoreProgress = { step: 'finishing', done: 0, total: 0 }

export class Restorer {
  readonly #parts: DeviceParts
  readonly newKeys: NewKeys
  #run: Run | null = null

  constructor(parts: DeviceParts) {
    this.#parts = parts
    this.newKeys = new NewKeys(keyPorts(parts.ports.random, parts.ports.workFactor))
  }

  async find(folder: string): Result<readonly BackupInfo[]> {
    const keys = await this.#parts.backup.backups.keys.open()
    const found = await findBackups(folder, keys?.cipher ?? null)
    return found.ok ? found : failWith('not-now', found.error)
  }

  async plan(): Promise<RestorePlan> {
    const { memberships, encryption, ports } = this.#parts
    const elsewhere = ports.createCollection === undefined ? 'nowhere' : 'new-collection'
    return {
      target: this.#mayReplace(await memberships.settled()) ? 'here' : elsewhere,
      isEncrypted: encryption.isEncrypted,
      canEncrypt: encryption.status().canConvert,
    }
  }

  /** For a window that is about to encrypt a collection for this backup. */
  async checkSecret(path: string, passphrase: string): Result<null> {
    try {
      await unlock(path, { passphrase })
      return ok(null)
    } catch (error) {
      return fail(apiErrorOf(error, path))
    }
  }

  /** Null: no restore is running. */
  get progress(): RestoreProgress | null {
    return this.#run?.progress ?? null
  }

  /** It has no effect once the switch has begun. The restore's result says which it was. */
  cancel(): void {
    this.#run?.canceling.abort()
  }

  async restore(request: RestoreRequest): Promise<Outcome<RestoreResult, Refusal>> {
    if (this.#run !== null) return failWith('not-now', restoreRunning)
    const { path, passphrase, isPartial, collection } = request
    const { backups } = this.#parts.backup
    const run: Run = {
      canceling: new AbortController(),
      progress: { step: 'reading', done: 0, total: 0 },
    }
    this.#run = run
    const canceled = run.canceling.signal
    const onProgress = (progress: RestoreProgress): void => {
      run.progress = progress
    }
    try {
      return await backups.whileRestoring(async (closing) => {
        const access = { keys: await backups.keys.open(), passphrase }
        const signal = AbortSignal.any([canceled, closing])
        const staging = { access, isPartial, signal, onProgress }
        const restored = await (collection === null
          ? this.#restoreHere(path, staging)
          : this.#restoreAsNew(path, staging, collection))
        return ok({ kind: 'restored', ...restored } as const)
      })
    } catch (error) {
      if (error === canceled.reason) return ok({ kind: 'canceled' })
      return fail(await this.#refusalOf(error, path))
    } finally {
      this.#run = null
    }
  }

  async #restoreHere(
    path: string,
    staging: Staging & Watcher,
  ): Promise<RestoredBackup & { readonly dataDir: null }> {
    const { memberships, backup, ports } = this.#parts
    if (!this.#mayReplace(await memberships.settled())) throw new TextError(notEmpty)
    memberships.isRestoring = true
    try {
      await memberships.emptyJoiningDisk()
      // A passphrase that the user has set here must go on opening this device's backups.
      const keepsKeys = (await backup.backups.keys.summary()).isInUse
      const restored = await stageRestore(ports.disk, path, this.#founder(), {
        ...staging,
        keepsKeys,
      })
      staging.onProgress(finishing)
      const switched = await switchToRestored(memberships, (before) => {
        if (!this.#isEmpty(before)) throw new TextError(notEmpty)
      })
      if (!switched.ok) throw new TextError(switched.error)
      return { ...restored, dataDir: null }
    } finally {
      memberships.isRestoring = false
    }
  }

  async #restoreAsNew(
    path: string,
    staging: Staging & Watcher,
    { name, isEncrypted }: NonNullable<RestoreRequest['collection']>,
  ): Promise<RestoredBackup & { readonly dataDir: string }> {
    const { createCollection } = this.#parts.ports
    if (createCollection === undefined) throw new TextError(notEmpty)
    const keys = isEncrypted ? this.newKeys.confirmed : null
    const created = await createCollection(name, async (dataDir) => {
      const restored = await restoreFolder({ dataDir, keys }, path, this.#founder(), staging)
      staging.signal.throwIfAborted()
      staging.onProgress(finishing)
      return restored
    })
    if (!created.ok) throw new TextError(created.error)
    this.newKeys.forget()
    return { ...created.value.filled, dataDir: created.value.dataDir }
  }

  #founder(): RestorePorts {
    const { clock, random, vault } = this.#parts.ports
    return { clock, random, vault, name: this.#parts.settings.current.name }
  }

  #mayReplace(member: Membership): boolean {
    return member.self.groupBlocker() === null && this.#isEmpty(member)
  }

  /** No note or attachment, also none in Trash or still pending, and no phone or other device, also none on its way. */
  #isEmpty({ machine, documents, attachments, selfId }: Membership): boolean {
    const { memberships, guests, pairing } = this.#parts
    const { notes, files, members } = machine.state
    const hasNotes = notes.size > 0 || [...documents.withPending()].length > 0
    const hasFiles =
      [...files.values()].some(({ state }) => state !== 'purged') ||
      attachments.pending.asNewFiles.length > 0
    const hasDevices = [...members.values()].some(
      ({ id, removedAt }) => id !== selfId && removedAt === null,
    )
    const isPairing =
      memberships.entering !== null || pairing.isJoining || pairing.queue.list().length > 0
    return !hasNotes && !hasFiles && !hasDevices && !isPairing && !guests.hasAny()
  }

  async #refusalOf(error: unknown, path: string): Promise<Refusal> {
    if (isOutOfSpace(error) || (error instanceof DiskFailed && error.failure === 'full'))
      return userError('stopped', noSpace)
    // The backup is not at fault, so an older one would not help.
    if (error instanceof TextError && !(error instanceof BackupError))
      return userError('not-now', causeOf(error))
    const keys = await this.#parts.backup.backups.keys.open()
    return refusalOf(error, path, keys?.cipher ?? null)
  }
}
