/** A draft is what was typed into a field and is not in its note yet. See src-renderer/session/drafts/README.md. */
import type { NoteId } from '../basics/ids.ts'

/** What is needed to save a draft when its field is gone. These names are stored. */
export type DraftField =
  /** `line`: the words of the first line, if the note takes its title from them. */
  | { readonly kind: 'title'; readonly line: string | null }
  | { readonly kind: 'tag' }
  /** `name` is empty for a new property. */
  | { readonly kind: 'property-name'; readonly name: string }
  | {
      readonly kind: 'property-value'
      readonly name: string
      readonly type: 'text' | 'number' | 'local-time'
    }
  /** The text has a line for each item that takes the place of `replaced`. */
  | { readonly kind: 'property-items'; readonly name: string; readonly replaced: readonly string[] }
  | CardField
  /** Its text can be copied, or saved as a new note. */
  | { readonly kind: 'other'; readonly label: string }

/** A new note with the draft's id. The text stands between `before` and `after`. */
export interface CardField {
  readonly kind: 'card'
  readonly before: string
  readonly after: string
  readonly notebook: string | null
}

export interface Draft {
  /** Has the form of a note's id. */
  readonly id: string
  /** Null: it belongs to no note, or to one that does not exist yet. */
  readonly note: NoteId | null
  readonly field: DraftField
  readonly text: string
  /** Why it was refused, for the user. */
  readonly error: string | null
}

export interface ListedDraft extends Draft {
  /** The window in which it was typed is still open. */
  readonly isHeld: boolean
}

/** In UTF-16 units. A longer draft is not stored, and closing its window asks first. */
export const draftLengthMax = 1_000_000

export function tagIn(typed: string): string {
  return typed.trim().replace(/^#+/, '').trim()
}

export function changedItems(
  replaced: readonly string[],
  typed: string,
): { readonly add: readonly string[]; readonly remove: readonly string[] } {
  const items = typed.split('\n').flatMap((line) => line.trim() || [])
  return {
    add: items.filter((item) => !replaced.includes(item)),
    remove: replaced.filter((item) => !items.includes(item)),
  }
}
