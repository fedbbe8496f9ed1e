/**
 * Operations on documents with parcels. Their queue begins with stand-in commands that reproduce the parcels' effect, so code that
 * reads a queue need not know about parcels. This device's newer commands follow, and are not sent while a parcel is left [G6].
 */
import type { DeviceId } from '../../../../src-shared/base/ids.ts'
import { unknownAuthor } from '../../../../src-shared/ipc/steps.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { isIdle, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { type Document, withSteps } from '../document.ts'
import type { PendingNote } from '../pending.ts'
import { usesNames } from '../preconditions.ts'
import { raisesRev, textAfter, unsealedOf, withCommands } from '../queue.ts'
import {
  type Checkpoint,
  keyOf,
  type Parcel,
  type ParcelList,
  type Replay,
  type RunMerge,
  type Stamp,
  staysHome,
} from './parcel.ts'
import { combined, filtered, packed, textAfterParcels } from './parcel-list.ts'
import { proposalFor } from './proposal.ts'
import { movedSpans, replayed } from './replay.ts'
import { clockAfter, continuesRun, runEnd, type Screen } from './runs.ts'
import { standingIn } from './slots.ts'

/** A document's pending state while it is being changed. */
interface Stack {
  readonly list: ParcelList
  /** The committed text with the parcels: what `unsealed` applies to. */
  readonly shown: string
  readonly unsealed: readonly NoteCommand[]
  /** This device's highest seq that is sealed or applied. */
  readonly lastSeq: number
  readonly holders: readonly DeviceId[]
  /** The last run met edits that it was not typed on. */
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
  return (note?.rev ?? 0) === pending.base && !sent.some(staysHome)
}

export function hasSealable(document: Document): boolean {
  return partition(unsealedOf(document.pending)).sealable.length > 0 && canCarry(document)
}

/** Turns this device's commands into parcels. The caller writes `pending` to the outbox before any of them leaves [D1]. */
export function seal(document: Document): Document {
  if (!hasSealable(document)) return document
  const { note, replay = noReplay } = document
  const before = stackOf(document)
  const stack = sealed(before, document)
  const conflicts = movedSpans(replay.conflicts, before.shown, stack.shown)
  // The screen shows a review choice even if its conflict is gone, and a replay does not.
  const isKept =
    replay.isKept || stack.list.parcels.slice(before.list.parcels.length).some(mayYield)
  return stacked(document, note, stack, {
    ...replay,
    conflicts,
    isKept,
    endsInMerge: stack.endsInMerge,
  })
}

/** `seal` for a stored queue with parcels, when its note is not available. The newly sealed commands stay as their own stand-ins. */
export function sealedQueue(pending: PendingNote): PendingNote {
  const owner = { pending, note: null, client: (pending.commands[0] as NoteCommand).client }
  const before = stackOf(owner)
  const { list, unsealed } = sealed(before, owner)
  const showing = pending.commands.filter((command) => !unsealed.includes(command))
  const carried = {
    start: list.start,
    parcels: list.parcels,
    shownCount: showing.length,
    holders: [],
  }
  return { ...pending, commands: [...showing, ...unsealed], carried }
}

/** Adds parcels from a device that has the same applied note [G5]. Only for a document that `canCarry`. */
export function receive(document: Document, arriving: ParcelList): Document {
  const { note, replay = noReplay } = document
  const own = sealed(stackOf(document), document)
  const held = new Set(own.list.parcels.map(({ command }) => keyOf(command)))
  const news = filtered(arriving, ({ command }) => !held.has(keyOf(command)))
  if (news.parcels.length === 0) return document
  const list = combined(own.list, news)
  const author = news.parcels.at(-1)?.command.client
  return restacked(document, note, { ...own, list, holders: [] }, replay.checkpoints, author)
}

/**
 * Recomputes the displayed text from all parcels, as is needed when the leader was lost midway through committing them. Otherwise a
 * device that has not seen the first of them could not arrive at the same text [G11].
 */
export function replayAll(document: Document): Document {
  return restacked(document, document.note, sealed(stackOf(document), document))
}

/** `advance`, for a document with parcels. `stamps`: the commands that were applied since the last call, as far as known. */
export function follow(document: Document, note: Note, stamps: readonly Stamp[]): Document {
  const { pending, client, replay } = document
  const before = stackOf(document)
  const { list, applied } = withoutApplied(before.list, note, stamps)
  const lastSeq = Math.max(before.lastSeq, note.seqs[client]?.seq ?? 0)
  const stack = { ...before, list, lastSeq }
  if (list.parcels.length === 0 && note.body === before.shown) {
    return stacked(document, note, stack, noReplay)
  }
  if (list.parcels.length === 0 || replay === undefined || !keepsScreen(pending, note, applied)) {
    return restacked(document, note, sealed(stack, document))
  }
  const run = runAfter(replay, before.list, applied)
  const isKept = replay.isKept || note !== document.note
  return stacked(document, note, stack, { ...replay, run, isKept, checkpoints: [] })
}

/** A run goes on only behind this device's own proposal. */
function runAfter(
  { next, run }: Replay,
  { parcels }: ParcelList,
  applied: readonly Parcel[],
): RunMerge | null {
  if (applied.length === 0) return run
  const isNextApplied = next !== null && applied.length === 1 && applied[0] === next.parcel
  return isNextApplied && continuesRun(next.parcel, parcels[1]) ? next.run : null
}

/** If only parcels were applied, the screen holds the same edits as before. It gets their committed form with the last one. */
function keepsScreen({ base }: PendingNote, note: Note, applied: readonly Parcel[]): boolean {
  return note.rev - base === applied.filter(changesText).length && !applied.some(mayYield)
}

/** Roughly the work of `follow`, in UTF-16 units that are merged. */
export function followedLength(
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

/** For a document that was just opened, and whose note does not exist. */
export function withProposal(document: Document): Document {
  const { carried, base } = document.pending
  if (carried === undefined || base > 0) return document
  return replayAll(document)
}

function withoutApplied(
  list: ParcelList,
  note: Note,
  stamps: readonly Stamp[],
): { readonly list: ParcelList; readonly applied: readonly Parcel[] } {
  const standingOf = standingIn(note, stamps)
  const applied = new Set<Parcel>()
  const parcels = list.parcels.map((parcel): Parcel => {
    const standing = standingOf(parcel)
    if (standing === 'applied' || standing === 'assumed') applied.add(parcel)
    return standing === 'displaced' ? { ...parcel, isDisplaced: true } : parcel
  })
  const rest = filtered({ start: list.start, parcels }, (parcel) => !applied.has(parcel))
  return { list: rest, applied: [...applied] }
}

/** Whether only the note's history can tell if a parcel was applied, or another command with its seq. */
export function needsHistory(pending: PendingNote, note: Note, stamps: readonly Stamp[]): boolean {
  if (pending.carried === undefined) return false
  const standingOf = standingIn(note, stamps)
  return pending.carried.parcels.some((each) => changesText(each) && standingOf(each) === 'assumed')
}

/** Records that `peer` has confirmed every parcel. */
export function heldBy(document: Document, peer: DeviceId): Document {
  const { pending } = document
  if (pending.carried === undefined || pending.carried.holders.includes(peer)) return document
  const carried = { ...pending.carried, holders: [...pending.carried.holders, peer] }
  return { ...document, pending: { ...pending, carried } }
}

function changesText({ command }: Parcel): boolean {
  return raisesRev(command)
}

function mayYield({ command }: Parcel): boolean {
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
  const showing = commands.slice(0, carried.shownCount)
  const shown = textAfter(baseText, showing)
  const lastSeq = showing.at(-1)?.seq ?? 0
  const { start, parcels, holders } = carried
  const endsInMerge =
    replay?.endsInMerge ?? (start !== baseText || runEnd(parcels, 0) < parcels.length)
  return { list: carried, shown, unsealed, lastSeq, holders, endsInMerge }
}

/** A command passes one that stays home, unless both concern the note's notebook or tags. */
function partition(commands: readonly NoteCommand[]) {
  const sealable: NoteCommand[] = []
  const home: NoteCommand[] = []
  const isNaming = (command: NoteCommand) =>
    command.kind === 'note.set' ? command.field === 'notebook' : usesNames(command)
  let isMoving = false
  for (const command of commands) {
    const stays = staysHome(command) || (isMoving && isNaming(command))
    isMoving ||= command.replaces !== undefined
    if (stays) home.push(command)
    else sealable.push(command)
  }
  return { sealable, home }
}

/** Sent commands come first in a queue, so they keep their seqs. */
function sealed(stack: Stack, { client, pending }: Pick<Document, 'pending' | 'client'>): Stack {
  const { sealable, home } = partition(stack.unsealed)
  if (sealable.length === 0) return stack
  const parcels = [...stack.list.parcels]
  const last = parcels.at(-1)
  const start = last === undefined ? stack.shown : stack.list.start
  let reached = textAfterParcels({ start, parcels })
  let { shown, lastSeq } = stack
  const clock = clockAfter(parcels, client, screenOf(stack, reached))
  for (const each of sealable) {
    const command = { ...each, seq: ++lastSeq }
    const isOnCommitted = raisesRev(command) && pending.base > 0 && shown === pending.baseText
    const parcel = { command, clock, ...(isOnCommitted && { rev: pending.base }) }
    parcels.push(packed(parcel, reached, shown))
    if (command.kind === 'note.create') reached = shown = command.body
    if (command.kind === 'note.change') reached = shown = splice(shown, command.changes)
  }
  const list = { start, parcels }
  return { list, shown, unsealed: home, lastSeq, holders: [], endsInMerge: false }
}

function screenOf({ shown, endsInMerge }: Stack, reached: string): Screen {
  if (shown !== reached) return 'merge'
  return endsInMerge ? 'merge-with-equal-text' : 'last-run'
}

/** `stacked`, with the text that a replay gives. Nothing that could be sealed may be left in `stack` [G6]. */
function restacked(
  document: Document,
  note: Note | null,
  stack: Stack,
  checkpoints: readonly Checkpoint[] = [],
  author?: string,
): Document {
  const { text: shown, ...findings } = replayed(note, stack.list, checkpoints)
  // A proposal that is in flight stays, unless it rests on a run that only this device knows.
  const next = document.replay?.run === null ? document.replay.next : null
  return stacked(document, note, { ...stack, shown }, { ...noReplay, ...findings, next }, author)
}

/** The document for `stack` on top of `note`. Windows get any difference as one step. */
function stacked(
  document: Document,
  note: Note | null,
  { list, shown, unsealed, holders, ...stack }: Stack,
  replay: Replay,
  author: string = unknownAuthor,
): Document {
  const { replay: _replaced, noteId, client, ...rest } = document
  const own = list.parcels.filter(({ command }) => command.client === client)
  const seq = own.reduce((most, { command }) => Math.max(most, command.seq), stack.lastSeq)
  const showing = commandsShowing(note, list, shown).map((each) => ({ ...each, client, seq }))
  const { start, parcels } = list
  const shownCount = showing.length
  const carried = shownCount > 0 && { carried: { start, parcels, shownCount, holders } }
  const base = { noteId, base: note?.rev ?? 0, baseText: note?.body ?? '', commands: [] }
  const queue = { ...base, sentCount: shownCount, ...carried }
  const pending = withCommands(queue, [...showing, ...unsealed], seq + 1)
  const text = textAfter(shown, unsealed)
  const steps = text === document.text ? [] : [{ author, changes: diff(document.text, text) }]
  const isSame = note === document.note && replay.next?.parcel === parcels[0]
  const next = isSame || !carried ? replay.next : proposalFor(note, list, replay.run)
  // Another holder's repeat leaves the note as it is, and needs no second proposal.
  const proposedSeq = isSame && carried ? document.proposedSeq : 0
  const moved = { ...rest, noteId, client, note, pending, text, proposedSeq, baseChange: null }
  const plain = withSteps({ ...moved, offlineUpTo: 0, offlineMerges: [], isSettled: false }, steps)
  return carried ? { ...plain, replay: { ...replay, next } } : plain
}

/** The parcels' metadata commands, and one change for all their text. At least one, if there is a parcel. */
function commandsShowing(note: Note | null, { parcels }: ParcelList, shown: string): NoteCommand[] {
  const commands: NoteCommand[] = []
  const lastText = parcels.findLastIndex(changesText)
  let text = note?.body ?? ''
  for (const [index, { command }] of parcels.entries()) {
    const { noteId, client, seq, at } = command
    const header = { noteId, client, seq, at }
    const creates = command.kind === 'note.create' && note === null && index === 0
    if (creates) text = command.body
    if (creates || !raisesRev(command)) commands.push(command)
    if (command.kind === 'note.change' && command.resolves !== undefined) {
      commands.push({ kind: 'note.resolve', ...header, ...command.resolves })
    }
    // The screen may keep its own form of the applied parcels while only metadata is left.
    if (index !== Math.max(0, lastText)) continue
    const changes = diff(text, shown)
    if (isIdle(changes) && commands.length > 0) continue
    commands.push({ kind: 'note.change', ...header, base: 0, changes })
  }
  return commands
}
