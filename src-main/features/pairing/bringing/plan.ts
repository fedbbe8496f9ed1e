/** Decides from the facts alone what becomes of one note. README.md has the cases as a table. */
import { dataKindIn } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note, Purged } from '../../../../src-shared/notes/replicated/note.ts'
import { keysOf } from '../../../core/notes/diverged/details.ts'
import type { NoteSide } from '../../../core/notes/diverged/note-side.ts'
import { lastIndexInPurged } from '../../../core/notes/diverged/shared-index.ts'
import { adoptPending } from '../../../logic/edits/inherit.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { revAfter } from '../../../logic/edits/queue.ts'
import { hadText, historyWith } from '../../../storage/history-files/note-history.ts'
import { judgeCommitted, judgeUnsent, judgeWrites, keptOutOfTrash } from './deletions.ts'
import type { JoinFacts, NoteFacts, OldNote, Ours, Theirs } from './facts.ts'
import { mergeCommands } from './merge-commands.ts'
import { withReviewIfOutdated } from './outdated-versions.ts'
import { replayWhole } from './replay.ts'
import type { Split } from './split.ts'

export type Step =
  /** Commands for the outbox: our unsent edits, a new note with all its versions, or our versions merged into their note. */
  | { readonly kind: 'resend' | 'create' | 'merge'; readonly pending: PendingNote }
  /** The last text, without versions. If the group has the note, the lines of both texts are kept. */
  | { readonly kind: 'add-text'; readonly note: OldNote }
  /** The title, tags and fields that their note lacks, except what the group has changed. `changed`: keys as of `keysOf`. */
  | { readonly kind: 'add-metadata'; readonly note: OldNote; readonly changed: readonly string[] }
  | { readonly kind: 'trash' | 'purge'; readonly id: NoteId; readonly at: string }

export type Plan = readonly Step[]

export function planJoined(facts: JoinFacts): Plan {
  const { ours, theirs, split } = facts
  const verdict = judgeCommitted(facts)
  if (facts.isContained || verdict === 'unchanged') return planUnsent(facts)
  // Other devices may bring the same parcels to a related group. They stay parcels, so that they are applied once.
  if (split.isRelated && ours.committed === null && ours.pending?.carried) return planUnsent(facts)
  if (ours.shown.purged || isBlank(ours)) return []
  if (theirs.note === null) return planMissing(facts, verdict === 'in-doubt')
  return planShared(facts, theirs.note)
}

/** A recovered group starts with the old state, so it lacks only the unsent edits. */
export function planRecovered(facts: NoteFacts): Plan {
  return planResend(facts, []) ?? planNew(facts)
}

/** Repeats our permanent deletion, unless the group has edited the words since the split. In doubt, or after another change, the note goes to Trash [E25]. */
export function planPurge(
  purged: Purged,
  { id, note, wasBrought }: Theirs,
  theirSide: NoteSide | null,
  split: Split,
): Plan {
  if (note === null || wasBrought) return []
  const at = note.updatedAt
  const shared = lastIndexInPurged(purged, theirSide, split.index)
  if (note.index <= shared) return [{ kind: split.isKnown ? 'purge' : 'trash', id, at }]
  if (theirSide === null) return []
  const verdict = judgeWrites(theirSide, purged, split)
  // After a known split, a write in doubt came after it, and so is an edit.
  const isEdited = split.isKnown ? verdict !== 'unchanged' : verdict === 'edited'
  return isEdited ? [] : [{ kind: 'trash', id, at }]
}

/** Creates the note under `theirs.id`, with its versions if each fits into a command. */
export function planNew(facts: NoteFacts): Plan {
  const { selfId: client, freeId: noteId, tombstone } = facts.theirs
  // Only this device uses that new id, so an attempt before a crash has taken it.
  if (tombstone !== null && noteId === null) return []
  const pending = noteId && replayWhole({ noteId, client }, facts.ours)
  return [pending ? { kind: 'create', pending } : addText(facts), addMetadata(facts, [])]
}

/** The group lacks at most our unsent edits. */
function planUnsent(facts: JoinFacts): Plan {
  const amend = (adopted: PendingNote) =>
    keptOutOfTrash(facts, withReviewIfOutdated(facts, adopted))
  const resending = planResend(facts, commandsOf(facts.theirSide), amend)
  if (resending !== null) return resending
  const verdict = judgeUnsent(facts)
  return verdict === 'unchanged' ? [] : planMissing(facts, verdict === 'in-doubt')
}

/** Sends our unsent edits under the new device id, without those in `history`. Null: the group has no note for their text. */
function planResend(
  { ours, theirs }: NoteFacts,
  history: readonly NoteCommand[],
  amend = (adopted: PendingNote): PendingNote => adopted,
): Plan | null {
  if (ours.pending === null || theirs.wasBrought) return []
  const former = { before: ours.selfId, now: theirs.selfId, history }
  const adopted = adoptPending(ours.pending, theirs.note, former, theirs.tombstone)
  if (adopted === null) return ours.shown.purged ? [] : null
  return adopted.commands.length === 0 ? [] : [{ kind: 'resend', pending: amend(adopted) }]
}

/** The group has never had the note, or has deleted it permanently. `isInDoubt`: the deleting side may have seen all its words. */
function planMissing(facts: JoinFacts, isInDoubt: boolean): Plan {
  const { ours, theirs } = facts
  if (facts.wasRevived) return []
  if (theirs.wasBrought) return [addMetadata(facts, [])]
  const shown = { ...ours.shown, trashed: ours.shown.trashed || isInDoubt }
  return planNew({ ours: { ...ours, shown }, theirs })
}

/** Both groups have the note. A merge after a common past covers the metadata; otherwise what only our creation has set is added. */
function planShared(facts: JoinFacts, note: Note): Plan {
  const text = compareTexts(facts, note)
  const metadata = addMetadata(facts, commandsOf(facts.theirSide).flatMap(keysOf))
  const afterMerge = hasCommonPast(facts) ? [] : [metadata]
  if (facts.theirs.wasBrought) return afterMerge
  const pending = mergeCommands(facts, note, text === 'older')
  if (pending === null) return text === 'new' ? [addText(facts), metadata] : [metadata]
  return pending.commands.length === 0 ? afterMerge : [{ kind: 'merge', pending }, ...afterMerge]
}

/** What our text is to their note. After a common past, an edit that gives an older text is a deliberate return to it, and so is new. */
function compareTexts(facts: JoinFacts, note: Note): 'same' | 'older' | 'new' {
  const { ours, theirSide } = facts
  if (ours.shown.text === note.body) return 'same'
  if (theirSide === null || hasCommonPast(facts)) return 'new'
  return hadText(historyWith(theirSide.history, note), ours.shown.text) ? 'older' : 'new'
}

function hasCommonPast({ split, ours }: JoinFacts): boolean {
  return split.isRelated && ours.committed !== null
}

/** Whether the note has no title and never had a text. A note that was emptied has versions to keep. */
function isBlank({ shown, committed, pending }: Ours): boolean {
  const rev = pending === null ? committed?.note.rev : revAfter(pending)
  return shown.title === null && shown.text === '' && rev === 1
}

function addText({ ours: { shown }, theirs }: NoteFacts): Step {
  // The text of a purged note gets yet another id, which `add-metadata` does not know.
  const fields = theirs.tombstone === null ? dataKindIn(shown.fields) : shown.fields
  return { kind: 'add-text', note: { ...shown, id: theirs.id, fields } }
}

function addMetadata({ ours, theirs }: NoteFacts, changed: readonly string[]): Step {
  return { kind: 'add-metadata', note: { ...ours.shown, id: theirs.id }, changed }
}

function commandsOf(side: NoteSide | null): readonly NoteCommand[] {
  return side?.steps.map(({ command }) => command) ?? []
}
