import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { ensureLoaded } from '../../core/notes/writes/writes.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { Membership } from '../membership/membership.ts'

/** What the API classes need. */
export interface Access {
  readonly clock: Clock
  /** The current membership; waits while it is being opened or replaced. */
  member(): Promise<Membership>
}

/** Loads a note's text. Returns null synchronously if it is already in memory. */
export function loadText(member: Membership, id: NoteId): Promise<ApiError | null> | null {
  const load = (requested: NoteId) => member.texts.load(requested)
  return ensureLoaded({ load, writeBlocker: () => member.self.writeBlocker() }, id)
}
