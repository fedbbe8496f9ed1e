import type { DeviceId } from '../basics/ids.ts'
import type { FileRecord, NamedFile } from './file.ts'

/** Assigns names to contents. Names that exist already are skipped; the others are still added. */
export interface AddFiles {
  readonly kind: 'files.add'
  readonly client: DeviceId
  /** ISO 8601 UTC. Together with `client` it identifies the addition, so that a late duplicate is recognized. */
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

/** Gives a name new content, and its former content another name. Compare-and-set on the record's `changedAt`. Only in format 3. */
export interface ReplaceFile {
  readonly kind: 'files.replace'
  readonly client: DeviceId
  readonly at: string
  readonly file: NamedFile
  /** 0: the name has no record. */
  readonly base: number
  /** Where the former content goes: a path in the same source that has no record. */
  readonly former: { readonly path: string; readonly state: 'active' | 'trashed' }
}

/** The commands of format 1. */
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
