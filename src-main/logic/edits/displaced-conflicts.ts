/**
 * A note keeps a limited number of conflict records, and drops the oldest. A field then keeps it listed under Conflicts until the user has
 * seen that. Older releases store and replicate the field without understanding it.
 */
import type { FieldMap, FieldSetting } from '../../../src-shared/notes/replicated/field-map.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { type Document, shownNoteOf } from './document.ts'

/** The revisions of the first and the last merge whose records were dropped. */
export interface Displaced {
  /** 0: the user has seen them all. */
  readonly first: number
  readonly last: number
}

const field = 'displacedConflicts'

export function displacedSetting({ first, last }: Displaced): FieldSetting {
  return { field, value: `${first} ${last}` }
}

export function displacedIn(fields: FieldMap): Displaced | null {
  const value = fields[field]
  const found = typeof value === 'string' ? /^(\d{1,15}) (\d{1,15})$/.exec(value) : null
  return found && { first: Number(found[1]), last: Number(found[2]) }
}

/** Null if there are none, or if the user has seen them, which may be pending. */
export function unseenDisplaced(
  note: Pick<Note, 'fields'>,
  document: Document | null,
): Displaced | null {
  if (displacedIn(note.fields) === null) return null
  const displaced = displacedIn(((document && shownNoteOf(document)) ?? note).fields)
  return displaced?.first ? displaced : null
}
