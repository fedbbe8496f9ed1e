/** Request and response types of a device, other than those shared with windows (src-shared/ipc). */
import type { DeviceId, NoteId } from '../../../src-shared/base/ids.ts'
import { type Text, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type {
  Events,
  FileFacts,
  ImportRun,
  MemberStatus,
  NoteSummary,
  PlaceChoice,
  Refusal,
  StepBatch,
  TagsEdit,
  WindowId,
} from '../../../src-shared/ipc/contract.ts'
import type { FieldValues } from '../../../src-shared/notes/fields.ts'
import type { ReviewChoice } from '../../../src-shared/notes/replicated/command.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import type { UploadPiece } from '../../requests/uploads.ts'

/** The window's steps are based on an older version: it must first apply the steps that it missed. */
export interface Behind {
  readonly kind: 'behind'
  readonly missed: StepBatch
}

/** How long a write waits to be committed and applied here, in ms; 0 answers as soon as it is saved. At most `waitMsMax`. */
export interface Wait {
  readonly ms: number
}

export const waitMsDefault = 5_000
export const waitMsMax = 60_000

export interface ListNotes {
  readonly query: string | null
  readonly tag: string | null
  /** Absent or null: no filter by notebook. */
  readonly notebook?: string | null
  /** Null is the same as false. */
  readonly trashed: boolean | null
  /** 1 to `listLimitMax`. */
  readonly limit: number
  /** From an earlier page; null starts. */
  readonly cursor: string | null
}

export const listLimitDefault = 1_000
export const listLimitMax = 10_000

export interface NotePage {
  /** Newest first by `updatedAt`, then by id. */
  readonly notes: readonly NoteSummary[]
  /** Null: this was the last page. */
  readonly cursor: string | null
}

export interface ListVersions {
  /** 1 to `listLimitMax`. */
  readonly limit: number
  readonly cursor: string | null
}

export const historyPageVersions = 500

export interface ResolveReview {
  /** `Review.id`. */
  readonly review: string
  readonly as: ReviewChoice
  /** One for each place, in order; absent: the same for all. */
  readonly places?: readonly PlaceChoice[] | undefined
}

export interface ReadNote {
  /** True confirms the read with a majority, so that it includes every write committed before. */
  readonly linearizable: boolean
}

export interface NoteDetail {
  readonly summary: NoteSummary
  /** Exactly the text at `summary.rev`. */
  readonly body: string
  /** What the screen shows while edits are pending here; null when none are. */
  readonly draft: string | null
  readonly pending: number
  /** The attachments that the text on the screen links to. */
  readonly files: readonly FileFacts[]
}

/** A new text, and optionally fields to set with it. */
export interface PutText extends Partial<FieldValues> {
  readonly body: string
  readonly baseRev: number | null
}

export interface ChangeText {
  readonly baseRev: number
  readonly changes: Changes
}

export interface EditNote extends Partial<FieldValues> {
  /** Undefined keeps the title; null removes an explicit one. */
  readonly title?: string | null
  /** Additions and removals, or the whole list, which is converted to them. */
  readonly tags?: TagsEdit | readonly string[]
  /** For a note that was written elsewhere before. ISO 8601 UTC. */
  readonly createdAt?: string
  readonly updatedAt?: string
}

/** `applied`: committed and applied on this device. `saved`: in its outbox, durably, and will arrive. */
export type Written =
  | {
      readonly state: 'applied'
      readonly id: NoteId
      readonly rev: number
      readonly index: number
      /** An earlier call with this id had created the note. */
      readonly isRepeat?: true
    }
  | { readonly state: 'saved'; readonly id: NoteId; readonly rev: number }

export interface ImportedFile {
  readonly path: string
  readonly bytes: Uint8Array
  /** The file's own time, ISO 8601 UTC. */
  readonly modifiedAt?: string | undefined
}

export interface ZipFrom {
  /** The zip's file name, or "". */
  readonly source: string
  /** The user confirmed the import after a `to-confirm` refusal (the zip unpacks to far more than its size). */
  readonly isConfirmed: boolean
}

/** A piece of a zip or of an attachment. */
export interface ImportPiece extends ImportRun, UploadPiece {
  readonly confirmed?: boolean | undefined
}

export interface AddDevice {
  /** Give either `ref` (from `nearby`) or `address` ("HOST:PORT"). */
  readonly ref: string | null
  readonly address: string | null
  readonly code: string
  readonly bring: boolean
}

/** Each kind is one row of the local API's table of problems; the window shows the message. */
export type RefusalKind =
  | 'malformed' //            400 not of the right shape or over a limit other than size
  | 'wrong-code' //           403
  | 'not-found' //            404 no such note, or purged
  | 'no-such-file' //         404
  | 'unknown-device' //       404 no such member, or nobody nearby under that ref
  | 'not-now' //              409 the reason is in the message; nothing was changed
  | 'name-taken' //           409 another note in that notebook has the name
  | 'changed-meanwhile' //    409 the note was not deleted: another device had changed it
  | 'to-confirm' //           409 more than one may expect: ask again, and say that it is wanted
  | 'rev-too-old' //          409 the base is no longer known: read again
  | 'newcomer-has-notes' //   409 the code is unspent: ask again with notes
  | 'code-burnt' //           410 three wrong tries
  | 'code-expired' //         410 two minutes are over, or it was closed
  | 'removed' //              410 this device was removed from its group
  | 'too-large' //            413
  | 'does-not-fit' //         422 the changes do not fit the text
  | 'unreachable' //          503 nobody answers at that address
  | 'unavailable' //          503 no majority answered in time
  | 'stopped' //              503 this device takes no more writes: disk full or broken, or a newer version is needed

export interface Refused extends Refusal {
  readonly kind: RefusalKind
}

/** What happens on the device. The first seven are the contract's, for windows; the rest are for scripts. */
export type DeviceEvent =
  | { readonly name: 'status'; readonly event: Events['status'] }
  | { readonly name: 'notes'; readonly event: Events['notes'] }
  | { readonly name: 'pairing'; readonly event: Events['pairing'] }
  | { readonly name: 'presence'; readonly event: Events['presence'] }
  | { readonly name: 'files'; readonly event: Events['files'] }
  | { readonly name: 'links'; readonly event: Events['links'] }
  /** Only for `windows`, which have the note open. */
  | { readonly name: 'note'; readonly event: Events['note']; readonly windows: readonly WindowId[] }
  /** A committed change of a note was applied here. */
  | { readonly name: 'applied'; readonly event: { readonly id: NoteId; readonly rev: number } }
  /** A member came, went, was promoted, renamed, or came online or went offline. */
  | { readonly name: 'member'; readonly event: MemberStatus }
  /** This device joined a group under a new id. */
  | { readonly name: 'device'; readonly event: { readonly id: DeviceId } }

export const noSuchNote: Refused = userError(
  'not-found',
  message('note.not-found', 'This note doesn’t exist.'),
)

export function notNow(text: Text): Refused {
  return userError('not-now', text)
}
