/**
 * Brings a document up to date with the applied note: pending commands that were applied leave the queue, and the others are rebased on
 * the remote changes. It relies on the note, not on responses to proposals: after any loss, duplicate or snapshot, the note still
 * records which of this device's commands were applied.
 */
import { assert } from '../../../src-shared/basics/assert.ts'
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import type { TextStep } from '../../../src-shared/ipc/steps.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { AppliedChange, Note } from '../../../src-shared/notes/replicated/note.ts'
import { type Changes, splice, weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import { type Document, inFlightMax, nextHeader, noneOffline, withSteps } from './document.ts'
import { mergeWorkOf, sharesLines } from './merge-versions.ts'
import { advanceCarried, estimateMergeLength } from './parcels/carrying.ts'
import { advancePurge } from './parcels/covering.ts'
import type { Stamp } from './parcels/parcel.ts'
import { type PendingNote, withoutSpentMerges } from './pending.ts'
import { mapOver, pendingTextLength, withCommands } from './queue.ts'
import { reconcileCreation } from './reconcile-creation.ts'
import { confirmMetadata, newWalk, pathTo, type Walk, walkPath } from './revision-walk.ts'
import { composeAll } from './text.ts'
import { stepsSince } from './window-steps.ts'

/**
 * Returns the document at the note's newest revision. `received` holds the changes applied since the last call. If they and
 * `note.recent` do not cover all revisions in between, a bounded diff is used. Commands with seqs up to `offlineUpTo` were made
 * offline, and are merged by words instead of mapped by characters. `stamps` identify applied commands of any kind; only a note with
 * parcels needs them.
 */
export function advance(
  document: Document,
  note: Note,
  received: readonly AppliedChange[] = [],
  offlineUpTo: number = noneOffline,
  stamps: readonly Stamp[] = [],
): Document {
  const { pending } = document
  // A member that replays its log passes through revisions older than the text on screen.
  // Until it catches up, title and tags come from the old revision.
  if (note.rev < pending.base) return document.note === null ? { ...document, note } : document
  if (pending.carried !== undefined) {
    const advanced = advanceCarried(document, note, [...stamps, ...received])
    return { ...advanced, pending: advancePurge(pending, advanced.pending, note) }
  }
  const walk = newWalk(document, note, offlineUpTo)
  const isCreated = pending.commands[0]?.kind === 'note.create'
  reconcileCreation(walk)
  const path = pathTo(note, walk.base, received)
  walkPath(walk, path)
  confirmMetadata(walk)
  keepRemoteDate(walk, document.note)
  const next = finishWalk(document, walk)
  if (next.pending === pending) return next
  const changes = path?.map((change) => change.changes) ?? []
  // The outbox replays these changes instead of storing the text, so they must give exactly that text.
  const isKnown = path !== null && !isCreated && areSmall(changes, note) && walk.text === note.body
  return { ...next, baseChange: isKnown ? { from: pending.baseText, changes } : null }
}

/** If a committed change has more sections than this, the outbox stores the whole text instead of the change. */
export const replayedSectionsMax = 20_000

/** Storing large changes instead of the text saves little space, and checking their result would block other calls. */
function areSmall(changes: readonly Changes[], { body }: Note): boolean {
  if (changes.some((each) => each.length > replayedSectionsMax)) return false
  const weight = changes.reduce((sum, each) => sum + weightOf(each), 0)
  return weight <= Math.max(longTextLength, body.length / 2)
}

/** From this length on, a merge may cause a noticeable delay. UTF-16 units. */
export const longTextLength = 20_000

/**
 * Whether `advance` may take seconds, and should run in a thread. That is so if a long text, or many versions of a short one, need a
 * three-way merge: offline edits, parcels, or any edits of a drawing or a data note.
 */
export function needsLongMerge(
  document: Document,
  note: Note,
  received: readonly AppliedChange[],
  offlineUpTo: number,
): boolean {
  const { pending, client, offlineUpTo: before } = document
  if (pending.carried !== undefined) {
    const isBehind = note.rev < pending.base
    return !isBehind && estimateMergeLength(document, pending.carried, note) >= longTextLength
  }
  const length = Math.max(pending.baseText.length, note.body.length, document.text.length)
  // Live typing has up to `inFlightMax` commands besides the open one, and its merges are frequent.
  const count = Math.max(1, pending.commands.length - inFlightMax)
  if (mergeWorkOf(count, length) < longTextLength) return false
  const isData = dataKindOf(note.fields) !== null || isDrawing(note.body)
  const upTo = isData ? Number.POSITIVE_INFINITY : Math.max(before, offlineUpTo)
  const isOffline = pending.commands.some(({ kind, seq }) => kind === 'note.change' && seq <= upTo)
  if (!isOffline || note.rev <= pending.base) return false
  return pathTo(note, pending.base, received)?.every((change) => change.client === client) !== true
}

/**
 * Adds what was typed while a thread advanced `before` to `merged`, so that typing does not restart the merge without end. `now` is the
 * document with that typing. Null: the merge must be redone, because more than text was edited, or on the lines that it has changed.
 */
export function withLaterTyping(
  before: Document,
  merged: Document,
  now: Document,
): Document | null {
  const { commands, sentCount, carried } = now.pending
  const earlier = before.pending.commands
  const later = commands.slice(earlier.length)
  const typed = later.flatMap((each) =>
    each.kind === 'note.change' && !each.receipt && !each.resolves ? [each.changes] : [],
  )
  const isAppended =
    carried === undefined &&
    sentCount === before.pending.sentCount &&
    typed.length === later.length &&
    earlier.every((command, at) => command === commands[at])
  const isPlain = dataKindOf(merged.note?.fields) === null && !isDrawing(merged.text)
  const steps = stepsSince(merged, before.version) ?? []
  const [firstTyped, ...restTyped] = typed
  const [firstStep, ...restSteps] = steps.map(({ changes }) => changes)
  if (!isAppended || !isPlain || firstTyped === undefined || firstStep === undefined) return null
  const shown = composeAll([firstStep, ...restSteps])
  if (sharesLines(before.text, composeAll([firstTyped, ...restTyped]), shown)) return null
  const mapped = mapOver(later, shown, before.text, null)
  const { author } = steps.at(-1) as TextStep
  const history = { steps: now.steps, version: now.version }
  const firstSeq = merged.pending.commands[0]?.seq ?? nextHeader(merged).seq
  return {
    ...withSteps({ ...merged, ...history }, [{ author, changes: mapped.foreign }]),
    pending: withCommands(
      merged.pending,
      [...merged.pending.commands, ...mapped.commands],
      firstSeq,
    ),
    text: splice(now.text, mapped.foreign),
    openVersion: now.openVersion,
  }
}

/**
 * Organizing a note keeps its modification date by queuing a command that sets the date back. If another device has edited the note
 * meanwhile, that command must set the new date instead, or it would hide the edit.
 */
function keepRemoteDate(walk: Walk, before: Note | null): void {
  // A new date is certain to be another device's only if none of our commands was applied.
  if (before === null || walk.confirmed > 0) return
  const { commands, sentCount, note } = walk
  const setsDateBack = (command: NoteCommand, at: number): boolean =>
    at >= sentCount &&
    command.kind === 'note.dates' &&
    command.createdAt === undefined &&
    command.updatedAt === before.updatedAt
  if (before.updatedAt === note.updatedAt || !commands.some(setsDateBack)) return
  walk.commands = commands.map((command, at) =>
    setsDateBack(command, at) ? { ...command, updatedAt: note.updatedAt } : command,
  )
  walk.isMapped = true
}

/** Builds the next document. An unchanged `pending` keeps its identity, so that the caller need not write it again [D1]. */
function finishWalk(document: Document, walk: Walk): Document {
  const { note, base, isMapped, steps, confirmed } = walk
  const before = document.pending
  const isSame = confirmed === 0 && !isMapped && base === before.base
  const pending = isSame ? before : withoutSpentMerges(queueOf(walk, walk.commands))
  let { text } = document
  for (const update of steps) text = splice(text, update.changes)
  assert(
    text.length === pendingTextLength(pending),
    '[D4] the screen shows what is committed and pending',
  )
  // The texts are equal; share one string to save memory.
  if (pending.commands.length === 0) text = note.body
  assert(base === note.rev, '[D4] a document ends at the revision it was brought to')
  return {
    ...withSteps(document, steps),
    note,
    pending,
    text,
    offlineUpTo: nextOfflineUpTo(walk),
    pendingMethod: pending.commands.length === 0 ? undefined : document.pendingMethod,
    proposedSeq: isMapped ? 0 : document.proposedSeq,
    mayPipeline: document.mayPipeline || (confirmed > 0 && pending.sentCount === 0),
  }
}

/** The queue that these commands of the finished walk make. */
function queueOf(walk: Walk, commands: readonly NoteCommand[]): PendingNote {
  const { note, base, sentCount, offlineMerges: merges } = walk
  const empty = { noteId: note.id, base, baseText: note.body, commands: [], sentCount, merges }
  return withCommands(empty, commands, walk.firstSeq)
}

/** The seq of the last offline command after renumbering. */
function nextOfflineUpTo(walk: Walk): number {
  const count = walk.commands.findLastIndex(({ seq }) => seq <= walk.offlineUpTo) + 1
  if (count === 0) return noneOffline
  return queueOf(walk, walk.commands.slice(0, count)).commands.at(-1)?.seq ?? noneOffline
}
