import type { DeviceId } from '../base/ids.ts'
import type { FileRecord, NamedFile } from './file.ts'

/** Assigns names to contents. Names that exist already are skipped; the others are still added. */
export interface AddFiles {
  readonly kind: 'files.add'
  readonly client: DeviceId
  /** ISO 8601 UTC. Together with `client` it identifies the addition, so that a late duplicate is recognised. */
  readonly at: string
  readonly files: readonly NamedFile[]
}

/** Trashes, restores or purges a file. Compare-and-set on the record's `changedAt`. */
export interface MarkFile {
  readonly kind: 'files.mark'
  readonly client: DeviceId
  readonly at: string
  readonly source: string
  readonly path: string
  readonly base: number
  readonly as: FileRecord['state']
}

export type FileCommand = AddFiles | MarkFile

export type FileResult =
  | {
      readonly kind: 'applied'
      readonly index: number
      /** The records that the command changed. */
      readonly changed: readonly FileRecord[]
    }
  /** The record changed since `base`. A duplicate of an applied command also gets this result. */
  | { readonly kind: 'stale' }
  | { readonly kind: 'invalid'; readonly reason: string }
  /** The asking device is tombstoned. */
  | { readonly kind: 'removed' }
  | { readonly kind: 'no-file' }

export const filesPerCommandMax = 100
