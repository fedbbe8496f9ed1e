/** Finds the last state that a note here and a phone's copy of it have in common [I30]. */
import type { NoteId } from '../../../../../src-shared/basics/ids.ts'
import {
  type CopyMark,
  type MarkedCopy,
  markedText,
  marksIn,
} from '../../../../core/note-files/copies/copy-marks.ts'
import { fingerprintOf, type Lineage } from '../../../../core/note-files/copies/lineage.ts'
import type { NoteTexts } from '../../../../core/note-files/reading/known-note.ts'
import { type Details, detailsOf, differingKeys } from '../../../../core/notes/diverged/details.ts'
import { stateAt } from '../../../../core/notes/reading/note-state.ts'
import { type Document, shownNoteOf } from '../../../../logic/edits/document.ts'
import type { HistoryFrame } from '../../../../storage/history-files/frames.ts'
import { historyOf, textAt } from '../../../../storage/history-files/note-history.ts'
import { findVersion, hasArrived, newsFor, revisionAt, sharedIndex } from './shared-past.ts'

export interface Copy extends Lineage, MarkedCopy {
  /** The note has another id here, so its seqs count other commands. */
  readonly isDuplicate?: boolean
}

export interface BasePorts extends NoteTexts {
  /** The note's history, as far as a reachable device has it. */
  frames(id: NoteId): Promise<readonly HistoryFrame[]>
}

export interface Base {
  /** Null: there is no common version. */
  readonly text: string | null
  readonly details: Details
}

/** `known`: the note has all that the copy has. `outdated`: it has taken in a later copy from that phone. */
export async function baseOf(
  copy: Copy,
  document: Document,
  ports: BasePorts,
): Promise<Base | 'known' | 'outdated'> {
  const { noteId, note } = document
  const isSynced = copy.index > 0 && Object.keys(copy.unsent).length === 0
  if (isSynced && note?.chain === copy.chain) return 'known'
  // What the phone has received by syncing is in the common history.
  const marks = marksIn(shownNoteOf(document)?.fields ?? {}).filter(
    ({ savedAt }) => !copy.holds.includes(savedAt),
  )
  const [furthest] = marks.filter((mark) => isSameLog(mark, copy)).sort((a, b) => b.index - a.index)
  const own = marks.find(({ phone }) => phone === copy.phone)
  if (own !== undefined && !isLater(copy, own))
    return isSynced || own.savedAt === copy.savedAt ? 'known' : 'outdated'

  const frames = await ports.frames(noteId)
  const shared = note === null || copy.isDuplicate ? 0 : sharedIndex(copy, note, frames)
  if (!copy.isDuplicate && hasArrived(copy, newsFor(copy, document, frames, shared))) return 'known'
  const hasCommitted = copy.index > 0 && Math.max(shared, furthest?.index ?? 0) >= copy.index
  if (isSynced && hasCommitted) return 'known'
  let base = baseInHistory(copy, document, frames, { shared, hasCommitted })
  const later = async ({ rev }: CopyMark, state: CopyMark['shown']): Promise<Base> => ({
    text: (await markedText(noteId, rev, state, ports)) ?? base.text,
    details: state.details ?? base.details,
  })
  if (!hasCommitted && furthest !== undefined && furthest.index > shared)
    base = await later(furthest, furthest.committed ?? furthest.shown)
  // A copy without unsent edits is a place in the log, and another phone may have brought a later one.
  const isInLog = own !== undefined && isSameLog(own, copy) && own.committed === undefined
  if (own !== undefined && !isInLog) base = await later(own, own.shown)
  // Without its committed note, a copy knows of its details only what the unsent edits did to them.
  return copy.index === 0 && copy.before ? { ...base, details: copy.before } : base
}

function isSameLog(mark: CopyMark, copy: Copy): boolean {
  return mark.log === copy.log && mark.log !== '' && mark.index > 0 && copy.index > 0
}

function isLater(copy: Copy, mark: CopyMark): boolean {
  return copy.savedAt > mark.savedAt || (isSameLog(mark, copy) && copy.index > mark.index)
}

function baseInHistory(
  copy: Copy,
  { note }: Document,
  frames: readonly HistoryFrame[],
  { shared, hasCommitted }: { readonly shared: number; readonly hasCommitted: boolean },
): Base {
  const committed = copy.committed ?? copy.shown
  if (note === null) return hasCommitted ? committed : { text: null, details: unsentFrom(copy) }
  const history = historyOf(note, frames)
  const sharedRev = revisionAt(history, shared)
  // A text alone could be a change that each side has made, or has taken back. With its time it is one edit, also after a join.
  const dated = findVersion(
    history,
    copy.versions,
    ({ at }, rev) => rev > sharedRev && history.known.get(rev)?.version.at === at,
  )
  if (hasCommitted) return { ...committed, text: dated ?? committed.text }
  const text =
    dated ??
    (sharedRev > 0 ? textAt(history, sharedRev) : null) ??
    findVersion(history, [fingerprintOf(copy.shown.text, ''), ...copy.versions])
  if (shared >= note.index) return { text, details: detailsOf(note) }
  const state = shared === 0 ? null : stateAt(frames, note, shared, new Set())
  if (state !== null && state.history === undefined) return { text, details: detailsOf(state) }
  return { text, details: dated === committed.text ? committed.details : unsentFrom(copy) }
}

/** In place of unknown details: the copy only adds, except where its unsent edits have changed something. */
function unsentFrom({ shown, before = {} }: Copy): Details {
  const changed = differingKeys(before, shown.details)
  return Object.fromEntries(Object.entries(before).filter(([key]) => changed.includes(key)))
}
