/**
 * Operations on documents with parcels. A parcel is a pending command that was sealed (made immutable), so that devices without a
 * majority can exchange it, show it, and propose it later.
 *
 * The queue of such a document begins with stand-in commands that reproduce the parcels' effect, so code that reads a queue need not
 * know about parcels. This device's newer, unsealed commands follow, and are not sent while a parcel is left [G6].
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { unknownAuthor } from '../../../../src-shared/ipc/steps.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { isIdle, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { type Document, withSteps } from '../document.ts'
import { keepsDateOf, withDateAfter } from '../moves.ts'
import type { PendingNote } from '../pending.ts'
import { usesNames } from '../preconditions.ts'
import { raisesRev, textAfter, unsealedOf, withCommands } from '../queue.ts'
import { asWritten } from './as-written.ts'
import {
  type Checkpoint,
  isWithdrawable,
  keyOf,
  type Parcel,
  type ParcelList,
  type Replay,
  type RunMerge,
  type Stamp,
} from './parcel.ts'
import { combineParcels, filterParcels, packParcel, textAfterParcels } from './parcel-list.ts'
import { proposalFor } from './proposal.ts'
import { mapSpans, replayParcels } from './replay.ts'
import { clockAfter, continuesRun, runEnd, type Screen } from './runs.ts'
import { missingMetadataAfter } from './second-creation.ts'
import { createStatusReader } from './slots.ts'

/**
 * The layers on top of the committed text: parcels, then unsealed commands. Operations change a stack and rebuild the document from it.
 */
interface Stack {
  readonly list: ParcelList
  /** The committed text with the parcels: what `unsealed` applies to. */
  readonly shown: string
  readonly unsealed: readonly NoteCommand[]
  /** This device's highest seq that is sealed or applied. */
  readonly lastSeq: number
  /** The other devices that have confirmed all the parcels. */
  readonly holders: readonly DeviceId[]
  /** The last run of parcels had to be merged with concurrent edits. */
  readonly endsInMerge: boolean
}

const noReplay: Replay = {
  next: null,
  run: null,
  checkpoints: [],
  conflicts: [],
  endsInMerge: false,
  isKept: false,
}

/** False while the note's revision differs from the queue's base, or while a sent command that cannot be sealed is pending. */
export function canCarry({ note, pending }: Document): boolean {
  const sent = pending.commands.slice(0, pending.sentCount)
  return (note?.rev ?? 0) === pending.base && !sent.some(isWithdrawable)
}

export function hasSealable(document: Document): boolean {
  return partition(unsealedOf(document.pending)).sealable.length > 0 && canCarry(document)
}

/** Turns this device's commands into parcels. The caller writes `pending` to the outbox before any of them leaves [D1]. */
export function seal(document: Document): Document {
  if (!hasSealable(document)) return document
  const { note, replay = noReplay } = document
  const before = stackOf(document)
  const stack = sealStack(before, document)
  const conflicts = mapSpans(replay.conflicts, before.shown, stack.shown)
  // The screen shows a review choice even if its conflict is gone, and a replay does not. Only a replay marks a merge's conflicts.
  const isKept =
    replay.isKept ||
    stack.endsInMerge ||
    stack.list.parcels.slice(before.list.parcels.length).some(isReviewChoice)
  return buildDocument(document, note, stack, {
    ...replay,
    conflicts,
    isKept,
    endsInMerge: stack.endsInMerge,
  })
}

/** `seal` for a stored queue with parcels, when its note is not available. The newly sealed commands stay as their own stand-ins. */
export function sealQueue(pending: PendingNote): PendingNote {
  const owner = { pending, note: null, client: (pending.commands[0] as NoteCommand).client }
  const before = stackOf(owner)
  const { list, unsealed } = sealStack(before, owner)
  const standIns = pending.commands.filter((command) => !unsealed.includes(command))
  const carried = {
    start: list.start,
    parcels: list.parcels,
    shownCount: standIns.length,
    holders: [],
  }
  const { merges: _sealed, ...plain } = pending
  return { ...plain, commands: [...standIns, ...unsealed], carried }
}

/** Adds parcels from a device that has the same applied note [G5]. Only for a document that `canCarry`. */
export function receive(document: Document, arriving: ParcelList): Document {
  const { note, replay = noReplay } = document
  const own = sealStack(stackOf(document), document)
  const held = new Set(own.list.parcels.map(({ command }) => keyOf(command)))
  const added = filterParcels(arriving, ({ command }) => !held.has(keyOf(command)))
  if (added.parcels.length === 0) return document
  const list = combineParcels(own.list, added)
  const author = added.parcels.at(-1)?.command.client
  return replayStack(document, note, { ...own, list, holders: [] }, replay.checkpoints, author)
}

/**
 * Recomputes the displayed text from all parcels, as is needed when the leader was lost midway through committing them. Otherwise a
 * device that has not seen the first of them could not arrive at the same text [G11].
 */
export function replayAll(document: Document): Document {
  return replayStack(document, document.note, sealStack(stackOf(document), document))
}

/** `advance`, for a document with parcels. `stamps`: the commands that were applied since the last call, as far as known. */
export function advanceCarried(document: Document, note: Note, stamps: readonly Stamp[]): Document {
  const { pending, client, replay } = document
  const before = stackOf(document)
  const { list, applied } = withoutApplied(before.list, note, stamps)
  const lastSeq = Math.max(before.lastSeq, note.seqs[client]?.seq ?? 0)
  const stack = { ...before, list, lastSeq }
  if (list.parcels.length === 0 && note.body === before.shown) {
    return buildDocument(document, note, stack, noReplay)
  }
  if (list.parcels.length === 0 || replay === undefined || !keepsScreen(pending, note, applied)) {
    return replayStack(document, note, sealStack(stack, document))
  }
  const run = runAfter(replay, before.list, applied)
  const isKept = replay.isKept || note !== document.note
  return buildDocument(document, note, stack, { ...replay, run, isKept, checkpoints: [] })
}

/** The merge state for the rest of a run. It stays valid only if the one parcel applied is the one that this device had prepared. */
function runAfter(
  { next, run }: Replay,
  { parcels }: ParcelList,
  applied: readonly Parcel[],
): RunMerge | null {
  if (applied.length === 0) return run
  const isNextApplied = next !== null && applied.length === 1 && applied[0] === next.parcel
  return isNextApplied && continuesRun(next.parcel, parcels[1]) ? next.run : null
}

/**
 * Whether the displayed text can stay without a replay. If only parcels were applied, it still holds the same edits. It is replaced by
 * the committed text when the last parcel is applied.
 */
function keepsScreen({ base }: PendingNote, note: Note, applied: readonly Parcel[]): boolean {
  return note.rev - base === applied.filter(changesText).length && !applied.some(isReviewChoice)
}

/** Estimates the work of `advanceCarried`, in UTF-16 units to merge. */
export function estimateMergeLength(
  { pending, replay }: Document,
  carried: ParcelList,
  note: Note,
): number {
  const { list, applied } = withoutApplied(carried, note, [])
  const runs =
    replay !== undefined && keepsScreen(pending, note, applied)
      ? list.parcels.slice(0, 1)
      : list.parcels
  const merges = runs.filter(({ from }) => from).length + Number(list.start !== note.body)
  return merges * Math.max(note.body.length, list.start.length)
}

/** Prepares the first proposal of a newly opened document whose note is yet to be created by a parcel. */
export function withCreationProposal(document: Document): Document {
  const { carried, base } = document.pending
  if (carried === undefined || base > 0) return document
  return replayAll(document)
}

function withoutApplied(
  list: ParcelList,
  note: Note,
  stamps: readonly Stamp[],
): { readonly list: ParcelList; readonly applied: readonly Parcel[] } {
  const statusOf = createStatusReader(note, stamps)
  const applied = new Set<Parcel>()
  const parcels = list.parcels.map((parcel): Parcel => {
    const status = statusOf(parcel)
    if (status === 'applied' || status === 'assumed') applied.add(parcel)
    return status === 'displaced' ? { ...parcel, isDisplaced: true } : parcel
  })
  const rest = filterParcels({ start: list.start, parcels }, (parcel) => !applied.has(parcel))
  return { list: rest, applied: [...applied] }
}

/** Whether only the note's history can tell if a parcel was applied, or another command with its seq. */
export function needsHistory(pending: PendingNote, note: Note, stamps: readonly Stamp[]): boolean {
  if (pending.carried === undefined) return false
  const statusOf = createStatusReader(note, stamps)
  return pending.carried.parcels.some((each) => changesText(each) && statusOf(each) === 'assumed')
}

/** Records that `peer` has confirmed every parcel. */
export function addHolder(document: Document, peer: DeviceId): Document {
  const { pending } = document
  if (pending.carried === undefined || pending.carried.holders.includes(peer)) return document
  const carried = { ...pending.carried, holders: [...pending.carried.holders, peer] }
  return { ...document, pending: { ...pending, carried } }
}

function changesText({ command }: Parcel): boolean {
  return raisesRev(command)
}

/** A review choice has no effect if another device resolves the conflict first. */
function isReviewChoice({ command }: Parcel): boolean {
  return command.kind === 'note.change' && command.resolves !== undefined
}

function stackOf({
  pending,
  note,
  client,
  replay,
}: Pick<Document, 'pending' | 'note' | 'client' | 'replay'>): Stack {
  const { carried, baseText, commands } = pending
  const unsealed = unsealedOf(pending)
  if (carried === undefined) {
    const lastSeq = unsealed[0] ? unsealed[0].seq - 1 : (note?.seqs[client]?.seq ?? 0)
    const list = { start: baseText, parcels: [] }
    return { list, shown: baseText, unsealed, lastSeq, holders: [], endsInMerge: false }
  }
  const standIns = commands.slice(0, carried.shownCount)
  const shown = textAfter(baseText, standIns)
  const lastSeq = standIns.at(-1)?.seq ?? 0
  const { start, parcels, holders } = carried
  const endsInMerge =
    replay?.endsInMerge ?? (start !== baseText || runEnd(parcels, 0) < parcels.length)
  return { list: carried, shown, unsealed, lastSeq, holders, endsInMerge }
}

/** Splits off the commands that cannot be sealed. Later commands overtake them, unless both concern the note's notebook or tags. */
function partition(commands: readonly NoteCommand[]) {
  const sealable: NoteCommand[] = []
  let unsealable: NoteCommand[] = []
  const isNaming = (command: NoteCommand) =>
    command.kind === 'note.set' ? command.field === 'notebook' : usesNames(command)
  let followsReplacement = false
  for (const [at, command] of commands.entries()) {
    const stays =
      isWithdrawable(command) ||
      keepsDateOf(commands[at - 1], command) ||
      (followsReplacement && isNaming(command))
    followsReplacement ||= command.replaces !== undefined
    if (stays) unsealable.push(command)
    else {
      sealable.push(command)
      if (followsReplacement) unsealable = unsealable.map((each) => withDateAfter(each, command))
    }
  }
  return { sealable, unsealable }
}

/** Moves the sealable commands into the list of parcels. Sent commands come first in a queue, so they keep their seqs. */
function sealStack(stack: Stack, { client, pending }: Pick<Document, 'pending' | 'client'>): Stack {
  const { sealable, unsealable } = partition(stack.unsealed)
  if (sealable.length === 0) return stack
  const parcels = [...stack.list.parcels]
  const last = parcels.at(-1)
  const written = asWritten(sealable, pending.merges)
  const committedText = written?.start ?? pending.baseText
  const rev = written === null ? pending.base : (written.rev ?? 0)
  let typedOn = written?.start ?? stack.shown
  const start = last === undefined ? typedOn : stack.list.start
  let reached = textAfterParcels({ start, parcels })
  let { lastSeq } = stack
  const clock = clockAfter(parcels, client, screenOf(stack, reached))
  for (const each of written?.commands ?? sealable) {
    const command = { ...each, seq: ++lastSeq }
    const isOnCommitted = raisesRev(command) && rev > 0 && typedOn === committedText
    const parcel = { command, clock, ...(isOnCommitted && { rev }) }
    parcels.push(packParcel(parcel, reached, typedOn))
    if (command.kind === 'note.create') reached = typedOn = command.body
    if (command.kind === 'note.change') reached = typedOn = splice(typedOn, command.changes)
  }
  const list = { start, parcels }
  const shown = written === null ? typedOn : textAfter(stack.shown, sealable)
  const endsInMerge = written !== null && written.start !== stack.shown
  return { list, shown, unsealed: unsealable, lastSeq, holders: [], endsInMerge }
}

function screenOf({ shown, endsInMerge }: Stack, reached: string): Screen {
  if (shown !== reached) return 'merge'
  return endsInMerge ? 'merge-with-equal-text' : 'last-run'
}

/** Merges the parcels again, and builds the document with that text. Nothing that could be sealed may be left in `stack` [G6]. */
function replayStack(
  document: Document,
  note: Note | null,
  stack: Stack,
  checkpoints: readonly Checkpoint[] = [],
  author?: string,
): Document {
  const { text: shown, ...findings } = replayParcels(note, stack.list, checkpoints)
  // A proposal in flight is kept, unless it depends on the merge state of a run, which only this device has.
  const next = document.replay?.run === null ? document.replay.next : null
  return buildDocument(
    document,
    note,
    { ...stack, shown },
    { ...noReplay, ...findings, next },
    author,
  )
}

/** Builds the document for `stack` on top of `note`. Windows get any difference in the text as one step. */
function buildDocument(
  document: Document,
  note: Note | null,
  { list, shown, unsealed, holders, ...stack }: Stack,
  replay: Replay,
  author: string = unknownAuthor,
): Document {
  const { replay: _replaced, noteId, client, ...rest } = document
  const own = list.parcels.filter(({ command }) => command.client === client)
  const seq = own.reduce((max, { command }) => Math.max(max, command.seq), stack.lastSeq)
  const standIns = buildStandIns(note, list, shown).map((each) => ({ ...each, client, seq }))
  const { start, parcels } = list
  const shownCount = standIns.length
  const carried = shownCount > 0 && { carried: { start, parcels, shownCount, holders } }
  const base = { noteId, base: note?.rev ?? 0, baseText: note?.body ?? '', commands: [] }
  const queue = { ...base, sentCount: shownCount, ...carried }
  const pending = withCommands(queue, [...standIns, ...unsealed], seq + 1)
  const text = textAfter(shown, unsealed)
  const steps = text === document.text ? [] : [{ author, changes: diff(document.text, text) }]
  const isSame = note === document.note && replay.next?.parcel === parcels[0]
  const next = isSame || !carried ? replay.next : proposalFor(note, list, replay.run)
  // If the note and the first parcel are unchanged, as after another holder's duplicate, the proposal need not be repeated.
  const proposedSeq = isSame && carried ? document.proposedSeq : 0
  const moved = { ...rest, noteId, client, note, pending, text, proposedSeq, baseChange: null }
  const plain = withSteps({ ...moved, offlineUpTo: 0, mayPipeline: false }, steps)
  return carried ? { ...plain, replay: { ...replay, next } } : plain
}

/** The stand-ins: the parcels' metadata commands, and one change for all their text. There is at least one if there is a parcel. */
function buildStandIns(note: Note | null, { parcels }: ParcelList, shown: string): NoteCommand[] {
  const commands: NoteCommand[] = []
  const lastText = parcels.findLastIndex(changesText)
  let text = note?.body ?? ''
  for (const [index, { command }] of parcels.entries()) {
    const { noteId, client, seq, at } = command
    const header = { noteId, client, seq, at }
    const creates = command.kind === 'note.create' && note === null && index === 0
    if (creates) text = command.body
    if (creates || !raisesRev(command)) commands.push(command)
    else if (command.kind === 'note.create')
      commands.push(...missingMetadataAfter(command, note, commands))
    if (command.kind === 'note.change' && command.resolves !== undefined) {
      commands.push({ kind: 'note.resolve', ...header, ...command.resolves })
    }
    // Even if only metadata parcels are left, a change may be needed: the displayed text can differ from the committed merge.
    if (index !== Math.max(0, lastText)) continue
    const changes = diff(text, shown)
    if (isIdle(changes) && commands.length > 0) continue
    commands.push({ kind: 'note.change', ...header, base: 0, changes })
  }
  return commands
}
