/** What the attachments need from the rest of the membership: the log, the notes, the disk and the peers. */
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { EvictedNote } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import type { Room } from '../../storage/disk/room.ts'
import type { Documents } from '../notes/documents/documents.ts'
import type { Writes } from '../notes/writes/writes.ts'
import type { ApiError } from '../requests/errors.ts'
import type { ExchangePorts } from './carried/exchange.ts'
import type { ServingPorts } from './content-requests.ts'
import type { FetcherPorts } from './fetcher.ts'
import type { HoldersPorts } from './holders.ts'
import type { PendingPorts } from './pending/ports.ts'
import type { PurgesPorts } from './purges.ts'
import type { SkippingPorts } from './skipping.ts'

export interface AttachmentsPorts
  extends Omit<PendingPorts, 'state' | 'contents'>,
    Omit<PurgesPorts, 'state'>,
    Pick<FetcherPorts, 'prefetched'>,
    Pick<HoldersPorts, 'shortageOf'>,
    Pick<SkippingPorts, 'sizeChoice' | 'isDistrusted'>,
    Omit<ExchangePorts, 'state'> {
  state(): Pick<NotesState, 'files' | 'members' | 'notes' | 'purged' | 'format'>
  readonly documents: Pick<
    Documents,
    'pending' | 'pendingCreations' | 'isIdTaken' | 'bring' | 'whenDurable'
  >
  writes(): Writes
  /** The committed texts of a note that this device holds, the newest first. */
  versions(note: NoteId): AsyncIterable<string>
  /** Whether the member is known to hold all committed commands of the note. */
  holdsNote(member: DeviceId, id: NoteId): boolean
  isLeader(): boolean
  /** Why replacing, trashing and purging are refused; null or absent: they are allowed. */
  proposalBlocker?(): ApiError | null
  /** The peers plus the guests (phones), which pass names and bytes on but never count as holders. Defaults to `peers`. */
  readonly carriers?: Peers
  /** Dedicated connections for large files. */
  readonly pipes: FetcherPorts['pipes'] & ServingPorts['pipes']
  readonly room: Pick<Room, 'spare' | 'guard'>
  /** Loads the texts of notes that were evicted from memory, one note at a time. */
  readEvicted(notes: readonly EvictedNote[]): AsyncIterable<Note>
}
