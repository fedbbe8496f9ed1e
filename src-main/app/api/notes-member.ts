import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Replica } from '../../consensus/replica/replica.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { PresenceExchange } from '../../core/notes/documents/presence.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import { ensureLoaded, type Writes } from '../../core/notes/writes/writes.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { TextEviction } from '../../core/state/text-eviction.ts'
import type { Links } from '../../features/links/links.ts'

/** What the APIs for notes and windows need of the current membership. */
export interface NotesMember {
  readonly self: Pick<LocalMember, 'writeBlocker'>
  readonly machine: Pick<StateMachine, 'state'>
  readonly replica: Pick<Replica, 'read'>
  readonly documents: Documents
  readonly texts: Pick<TextEviction, 'load'>
  readonly view: NotesView
  readonly presence: PresenceExchange
  readonly links: Links
  writes(): Writes
}

/** Loads a note's text. Returns null synchronously if it is already in memory. */
export function loadText(member: NotesMember, id: NoteId): Promise<ApiError | null> | null {
  const load = (requested: NoteId) => member.texts.load(requested)
  return ensureLoaded({ load, writeBlocker: () => member.self.writeBlocker() }, id)
}
