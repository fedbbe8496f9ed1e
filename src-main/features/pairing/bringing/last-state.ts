/** Captures all that a device holds of its old group, for recovering that group or joining another [E10]. */

import type { ClusterId, DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { PendingItems } from '../../../core/attachments/pending/pending-changes.ts'
import type { RenameEntry } from '../../../core/notes/renaming/rename-job.ts'
import { openDocument } from '../../../logic/edits/opening.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import type { LogPosition } from '../../../logic/replicated/chain.ts'
import {
  copyState,
  loadedNote,
  type NotesState,
  putSeries,
} from '../../../logic/replicated/state.ts'
import type { HistoryFrame } from '../../../storage/history-files/frames.ts'
import { LogTail } from '../../../storage/history-files/log-tail.ts'
import { framesInEffect } from '../../../storage/history-files/took-effect.ts'
import type { OldGroup } from './groups.ts'

/** The final state of a membership that is being replaced. All texts are in memory; `state` is a copy that the caller may change. */
export interface LastState extends PendingItems {
  readonly clusterId: ClusterId
  /** This device's id in the old group. */
  readonly selfId: DeviceId
  readonly state: NotesState
  /** Pending edits on top of `state`; only notes that have some. */
  readonly pending: ReadonlyMap<NoteId, PendingNote>
  /** The renames of notebooks and tags that have not reached the group. Their moves are in `pending`. */
  readonly renames: readonly RenameEntry[]
  /** The last index known to be committed. */
  readonly committedIndex: number
  /** The end of the old log; all zeros if the log is lost. */
  readonly logEnd: LogPosition
  /** False if the log has an entry that only a newer version of the app can read. */
  readonly isWhole: boolean
  /** The history of the entries after `committedIndex`. */
  readonly tail: LogTail
  /** A note's history, with that of the tail. */
  frames(id: NoteId): Promise<readonly HistoryFrame[]>
}

/**
 * With `isToLogEnd`, also applies entries not known to be committed: a lost leader may have committed them and shown them as
 * safe. Use it only for a group that can no longer commit; a live group has all committed entries, and may have replaced the
 * others. The membership is not modified, because it may still continue.
 */
export async function lastStateOf(member: OldGroup, isToLogEnd: boolean): Promise<LastState> {
  const { machine, replica, texts, identity, selfId, attachments, history } = member
  await texts.loadAll()
  const state = copyState(machine.state)
  const { index: committedIndex } = machine
  const { logEnd } = replica
  const committed = new Map(state.notes)
  const tail = new LogTail(state.notes.values())
  const isWhole =
    !machine.isWaiting &&
    (!isToLogEnd || replica.logAfter(committedIndex).every((entry) => tail.apply(state, entry)))
  // Drop incomplete multi-entry commands: their remaining parts will never arrive.
  for (const client of [...state.series.keys()]) putSeries(state, client, null)
  return {
    clusterId: identity.clusterId,
    selfId,
    state,
    pending: rebasePending(state, member),
    renames: member.renames.unsent,
    ...attachments.pending.items,
    committedIndex,
    logEnd,
    isWhole,
    tail,
    frames: async (id) => {
      // The membership may have applied more since.
      const note = committed.get(id)
      const applied = note === undefined ? [] : framesInEffect(note, await history.frames(id))
      return [...applied, ...tail.steps(id)]
    },
  }
}

/** The pending edits, without those that the log's tail has already applied to `state`. */
function rebasePending(
  state: NotesState,
  { documents, selfId }: OldGroup,
): Map<NoteId, PendingNote> {
  const pendings = new Map<NoteId, PendingNote>()
  for (const document of documents.withPending()) {
    const { noteId } = document
    const note = loadedNote(state, noteId) ?? null
    const isSame = note === null || note === document.note
    const opening = { noteId, client: selfId, note, pending: document.pending, version: 0 }
    const { pending } = isSame ? document : openDocument(opening)
    if (pending.commands.length > 0) pendings.set(noteId, pending)
  }
  return pendings
}
