/** Whether an encrypted device answers for its notes. The key stays in memory, so a locked device syncs and votes as before. */

import { z } from 'zod'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import {
  type AutoLock,
  idleMinutesMax,
  type LockStatus,
} from '../../../src-shared/ipc/encryption.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import { type Encryption, notEncrypted } from './encryption.ts'
import { wrongSecret } from './folder-key.ts'

export const autoLockSchema = z.object({
  idleMinutes: z.int().min(1).max(idleMinutesMax).nullable(),
  isWithScreen: z.boolean(),
})
const autoLockFile: JsonFile<AutoLock> = {
  path: 'auto-lock.json',
  version: 1,
  schema: autoLockSchema,
}
const defaults: AutoLock = { idleMinutes: null, isWithScreen: true }

/** Idleness is measured by the wall clock, because timers stand still while the computer sleeps. */
export const idleCheckMs = 5_000
const minuteMs = 60_000

export interface DeviceLockPorts extends HostPorts<'disk' | 'clock'> {
  readonly encryption: Pick<Encryption, 'isEncrypted' | 'isSecret'>
  readonly startsLocked: boolean
  changed(status: LockStatus): void
}

export class DeviceLock {
  readonly #ports: DeviceLockPorts
  #isLocked: boolean
  #locking: Promise<void> | null = null
  #autoLock = defaults
  #activeAt = 0
  #stopChecking: (() => void) | null = null
  /** Hides the windows and saves what they hold, while the device still takes their calls [LK9]. It must end soon. */
  beforeLocking: () => Promise<void> = async () => undefined

  constructor(ports: DeviceLockPorts) {
    this.#ports = ports
    this.#isLocked = ports.startsLocked
  }

  async start(): Promise<void> {
    if (!this.#ports.encryption.isEncrypted) return
    this.#follow((await readJsonFileOrNull(this.#ports.disk, autoLockFile)) ?? defaults)
  }

  close(): void {
    this.#stopChecking?.()
  }

  get isLocked(): boolean {
    return this.#isLocked
  }

  get autoLock(): AutoLock {
    return this.#autoLock
  }

  status(): LockStatus {
    return { isEncrypted: this.#ports.encryption.isEncrypted, isLocked: this.#isLocked }
  }

  /** Without encryption there is no lock: it would leave the files readable. */
  async lock(): Result<LockStatus> {
    if (!this.#ports.encryption.isEncrypted) return failWith('not-now', notEncrypted)
    if (!this.#isLocked) this.#locking ??= this.#lockOnce()
    await this.#locking
    return ok(this.status())
  }

  /** `secret` is the passphrase or the recovery code. */
  async unlock(secret: string): Result<LockStatus> {
    const { encryption } = this.#ports
    if (!encryption.isEncrypted) return failWith('not-now', notEncrypted)
    if (!(await encryption.isSecret(secret))) return fail(wrongSecret)
    await this.#locking
    this.markActive()
    this.#set(false)
    return ok(this.status())
  }

  /** The user has typed or clicked in a window. */
  markActive(): void {
    this.#activeAt = Date.parse(this.#ports.clock.wall())
  }

  async configure(autoLock: AutoLock): Result<null> {
    if (!this.#ports.encryption.isEncrypted) return failWith('not-now', notEncrypted)
    try {
      await writeJsonFile(this.#ports.disk, autoLockFile, autoLock)
    } catch (cause) {
      if (!(cause instanceof DiskFailed)) throw cause
      return failWith(
        'stopped',
        message('lock.not-stored', 'Couldn’t save the setting: {cause}.', {
          cause: causeOf(cause),
        }),
      )
    }
    this.#follow(autoLock)
    return ok(null)
  }

  async #lockOnce(): Promise<void> {
    try {
      await this.beforeLocking()
    } finally {
      this.#set(true)
      this.#locking = null
    }
  }

  #set(isLocked: boolean): void {
    if (isLocked === this.#isLocked) return
    this.#isLocked = isLocked
    this.#ports.changed(this.status())
  }

  #follow(autoLock: AutoLock): void {
    const { clock } = this.#ports
    const { idleMinutes } = autoLock
    this.#autoLock = autoLock
    this.markActive()
    this.#stopChecking?.()
    if (idleMinutes === null) return
    this.#stopChecking = clock.every(idleCheckMs, () => {
      const now = Date.parse(clock.wall())
      // A clock that was set back must not put the lock off.
      this.#activeAt = Math.min(this.#activeAt, now)
      if (now - this.#activeAt >= idleMinutes * minuteMs) void this.lock()
    })
  }
}
