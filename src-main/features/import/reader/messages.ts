/** What a device and its reader say to each other. The reader does one job at a time. */
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'
import type { Article, Page } from '../clip/article.ts'
import type { UnpackOptions } from '../containers/unpacking.ts'
import type { ExportFacts, NotOpened } from '../open-import.ts'
import type { StoredFile, Upload } from '../uploads.ts'
import type { AttachmentItem, ReadItem } from './read-items.ts'

/** The steps of a job that exceeded a limit, by their number. A job takes the same steps each time. */
export type Refusals = ReadonlyMap<number, Reason>

export type Job =
  /** A folder's files have come before, as `files`. */
  | {
      readonly kind: 'open'
      readonly id: number
      readonly upload: Upload
      readonly options: UnpackOptions
      readonly refusals: Refusals
    }
  | {
      readonly kind: 'read'
      readonly id: number
      /** The device has the items before this step. */
      readonly fromStep: number
      /** Otherwise they come without their bytes. */
      readonly withAttachments: boolean
      readonly refusals: Refusals
    }
  | { readonly kind: 'reread'; readonly id: number; readonly path: string }
  | { readonly kind: 'article'; readonly page: Page }

export type Request =
  | Job
  /** Forgets all exports. The reader may write to the scratch file from `scratchSize` on. */
  | { readonly kind: 'reset'; readonly scratchSize: number }
  | { readonly kind: 'files'; readonly files: readonly StoredFile[] }
  /** The device has used up responses of this weight. */
  | { readonly kind: 'taken'; readonly weight: number }
  | { readonly kind: 'disk-done'; readonly call: number; readonly bytes: Uint8Array }

export type DiskCall =
  | { readonly kind: 'disk-read'; readonly from: number; readonly to: number }
  | { readonly kind: 'disk-write'; readonly at: number; readonly bytes: Uint8Array }

export type Response =
  | { readonly kind: 'ready' }
  | { readonly kind: 'step'; readonly number: number; readonly path: string }
  | { readonly kind: 'opened'; readonly outcome: Outcome<ExportFacts, NotOpened> }
  | { readonly kind: 'item'; readonly item: Exclude<ReadItem, AttachmentItem> }
  /** Its chunks follow, and then `attachment-end`. */
  | { readonly kind: 'attachment'; readonly item: AttachmentItem }
  | { readonly kind: 'chunk'; readonly bytes: Uint8Array }
  | { readonly kind: 'attachment-end'; readonly damage: Reason | null }
  /** `excerpts`: of the texts that need an encoding. */
  | { readonly kind: 'end'; readonly excerpts: readonly Uint8Array[] }
  | { readonly kind: 'text'; readonly outcome: Outcome<string, Reason> }
  | { readonly kind: 'article'; readonly outcome: Outcome<Article, Reason> }

export type ReaderMessage =
  /** `weight`: about its size in bytes. */
  | { readonly kind: 'response'; readonly response: Response; readonly weight: number }
  | (DiskCall & { readonly call: number })
  /** A bug. */
  | { readonly kind: 'failed'; readonly stack: string }

/** The reader waits while responses of this weight are not taken. */
export const aheadWeightMax = 2 * 1024 * 1024
