/** Writes by scripts and menus, and their result. */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { TagsEdit } from '../../../../src-shared/ipc/contract.ts'
import type { FieldValues } from '../../../../src-shared/notes/fields.ts'
import type { Changes } from '../../../../src-shared/notes/replicated/splice.ts'
import type { ApiError } from '../../requests/errors.ts'

/** A new text, and optionally fields to set with it. */
export interface PutText extends Partial<FieldValues> {
  readonly body: string
  readonly baseRev: number | null
  /** Tags that a PATCH added stay on the note, even if the `tags` property of `body` lacks them. */
  readonly keepsPatchedTags?: true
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
  /** `tags` means the note's own tags alone, as a backup holds them. */
  readonly keepsText?: true
  /** A script's PATCH: the tags that it adds are recorded (tag-edits.ts). */
  readonly isPatch?: true
  /** The edit time stays as it is. */
  readonly keepsDate?: boolean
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

export const reviewedElsewhere: ApiError = userError(
  'not-now',
  message('conflict.resolved', 'This conflict was already resolved.'),
)
