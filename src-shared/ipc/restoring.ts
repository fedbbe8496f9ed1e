/** Restoring a whole backup through a window. */
import type { MissingPart } from './backups.ts'

export interface RestorePlan {
  /** `here`: this collection is empty. `nowhere`: it is not, and only the desktop app makes new ones. */
  readonly target: 'here' | 'new-collection' | 'nowhere'
  /** Of this collection. */
  readonly isEncrypted: boolean
  /** False: only the command turns this collection's encryption on. */
  readonly canEncrypt: boolean
}

export interface RestoreRequest {
  /** The backup's own folder. */
  readonly path: string
  /** Or the recovery code. */
  readonly passphrase?: string | undefined
  /** Accepts a damaged backup, and leaves out what is lost. */
  readonly isPartial: boolean
  /** Null: into this collection. An encrypted one gets the keys that were prepared and confirmed before. */
  readonly collection: { readonly name: string; readonly isEncrypted: boolean } | null
}

/** `attachments` counts bytes, `history` and `notes` count notes. The other steps have a `total` of 0. */
export interface RestoreProgress {
  readonly step: 'reading' | 'attachments' | 'history' | 'notes' | 'finishing'
  readonly done: number
  readonly total: number
}

export interface RestoredBackup {
  /** What damage has cost. */
  readonly missing: readonly MissingPart[]
  /** What the device lacked when it made the backup. */
  readonly missingFiles: number
  readonly missingNotes: number
}

export type RestoreResult =
  | { readonly kind: 'canceled' }
  /** `dataDir`: that of the new collection; null: it was restored here. */
  | (RestoredBackup & { readonly kind: 'restored'; readonly dataDir: string | null })
