import type { Random } from '../../../src-shared/basics/random.ts'
import type { AssistantConnection, UndoneChanges } from '../../../src-shared/ipc/assistants.ts'
import type { Renamed } from '../../../src-shared/ipc/links.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { DerivedCache } from '../../core/derived/derived-cache.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { NameRequest } from '../../core/link-index/name-changes.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { RenamePlan } from '../../core/notes/renaming/rename-job.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { Result } from '../../core/requests/errors.ts'
import type { NotebookLimit } from '../../core/requests/notebook-limit.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'

interface Renames {
  change(
    requests: readonly NameRequest[],
    options: { readonly notebooks: NotebookLimit; planned(): Promise<void> },
  ): Result<Renamed>
}

/** What this module needs of the current membership. */
export interface ReplacedNotes {
  readonly self: Pick<LocalMember, 'writeBlocker'>
  readonly documents: Pick<Documents, 'pending'>
  readonly view: Pick<NotesView, 'searchIndex'>
  readonly derived: Pick<DerivedCache, 'texts'>
  readonly offload: Offload
  readonly links: IndexedNotes & {
    readonly renames: { actingFor(connection: AssistantConnection): Renames }
    readonly keeper: Pick<LinkKeeper, 'repairingFor'>
    planRenames(requests: readonly NameRequest[]): Promise<RenamePlan>
  }
  writes(window: undefined, by: AssistantConnection): Writes
}

/** What the records for one undo can hold. */
export interface UndoLimits {
  readonly notesMax: number
  readonly bytesMax: number
}

export interface ReplacerPorts {
  readonly random: Random
  readonly limits: UndoLimits
  member(): Promise<ReplacedNotes>
  /** The records of the edits. */
  review(): Promise<{
    /** The latest first. */
    list(): Promise<readonly AssistantConnection[]>
    undo(request: { readonly connection: string }, wait: Wait): Result<UndoneChanges>
  }>
}
