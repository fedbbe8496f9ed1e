/** Encryption at rest, and the lock. */
import { boolean, namedObject, type Public } from './public-schema.ts'

/** All that a locked device tells about itself. */
export const lockStatus = namedObject('Lock', () => ({ isEncrypted: boolean, isLocked: boolean }))
export type LockStatus = Public<typeof lockStatus>

/** A day. */
export const idleMinutesMax = 24 * 60

export interface AutoLock {
  /** After so long without a key or a click in a window. Null: never. */
  readonly idleMinutes: number | null
  /** When the system locks the screen or goes to sleep. Only the desktop app notices that. */
  readonly isWithScreen: boolean
}

export interface EncryptionStatus {
  /** While it is turning on or off, the device must close before its files are converted. */
  readonly state: 'off' | 'turning-on' | 'on' | 'turning-off'
  /** False on a headless device, whose folder is converted by a command. */
  readonly canConvert: boolean
  /** Whether the system's keyring starts the device, with locked windows. */
  readonly keyring: 'used' | 'unused' | 'missing'
  readonly autoLock: AutoLock
}

export interface ConversionProgress {
  readonly isEncrypting: boolean
  readonly doneBytes: number
  readonly totalBytes: number
}
