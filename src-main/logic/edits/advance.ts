/**
 * Brings a document up to date with the applied note. It relies on the note, not on responses to proposals: after any loss,
 * duplicate or snapshot, the note still records which of this device's commands were applied.
 */

import { assert } from '../../../src-shared/base/assert.ts'
import { dataKindOf } from '../../../src-shared/base/data-kind.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { type TextStep, unknownAuthor } from '../../../src-shared/ipc/steps.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type {
  CreateNote,
  MergedFrom,
  NoteCommand,
} from '../../../src-shared/notes/replicated/command.ts'
import type { AppliedChange, Note } from '../../../src-shared/notes/replicated/note.ts'
import {
  areEqual,
  type Changes,
  isIdle,
  splice,
  weightOf,
} from '../../../src-shared/notes/replicated/splice.ts'
import { type Document, withSteps } from './document.ts'
import { type CommonStart, commonFile, isFromFile } from './file-creation.ts'
import { followingDate } from './kept-date.ts'
import {
  type EarlierMerge,
  type RemoteChange,
  rebaseOnRemote,
  trimConflictRecord,
} from './merge-offline.ts'
import { follow, followedLength } from './parcels/carrying.ts'
import { withCoveredSeen } from './parcels/covering.ts'
import type { Stamp } from './parcels/parcel.ts'
import { isMarking, repeatsRescue } from './parcels/rescue-marks.ts'
import { mapOver, pendingTextLength, textAfter, withCommands } from './queue.ts'
import { rewritesIn } from './rewrites/records.ts'
import { isBareTemplate } from './template-creation.ts'
import { composeAll } from './text.ts'
import { union } from './union.ts'

/**
 * The document at the note's newest revision. `received` holds the changes applied since the last call. If they and `note.recent` do
 * not cover all revisions in between, a bounded diff is used. Commands with seqs up to `offlineUpTo` were made offline; only their
 * conflicts with remote changes get a conflict record. `stamps` name applied commands of any kind, for a note with parcels.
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
    const followed = follow(document, note, [...stamps, ...received])
    return { ...followed, pending: withCoveredSeen(pending, followed.pending, note) }
  }
  const walk = newWalk(document, note, offlineUpTo)
  const isCreated = pending.commands[0]?.kind === 'note.create'
  settleCreation(walk)
  const path = pathTo(note, walk.base, received)
  if (path === null) jump(walk)
  else for (const run of runsOf(path, document.client)) applyRun(walk, run)
  settleRest(walk)
  followDate(walk, document.note)
  const moved = arrived(document, walk)
  if (moved.pending === pending) return moved
  const changes = path?.map((change) => change.changes) ?? []
  // The outbox replays these changes instead of storing the text, so they must give exactly that text.
  const isKnown = path !== null && !isCreated && areSmall(changes, note) && walk.text === note.body
  return { ...moved, baseChange: isKnown ? { from: pending.baseText, changes } : null }
}

/** The outbox is given the text instead of a change with more sections. */
export const replayedSectionsMax = 20_000

/** Changes of much of a long text, or of very many places, save little, and comparing their result would hold up other calls. */
function areSmall(changes: readonly Changes[], { body }: Note): boolean {
  if (changes.some((each) => each.length > replayedSectionsMax)) return false
  const weight = changes.reduce((sum, each) => sum + weightOf(each), 0)
  return weight <= Math.max(longTextLength, body.length / 2)
}

/** From this length on, a merge may cause a noticeable delay. UTF-16 units. */
export const longTextLength = 20_000

/** Whether offline edits of a long text, or any of a long drawing or data note, must be merged with remote changes. `advance` may then take seconds. */
export function mergesLong(
  document: Document,
  note: Note,
  received: readonly AppliedChange[],
  offlineUpTo: number,
): boolean {
  const { pending, client, offlineUpTo: before } = document
  if (pending.carried !== undefined) {
    const isBehind = note.rev < pending.base
    return !isBehind && followedLength(document, pending.carried, note) >= longTextLength
  }
  if (Math.max(pending.baseText.length, note.body.length) < longTextLength) return false
  const isData = dataKindOf(note.fields) !== null || isDrawing(note.body)
  const upTo = isData ? Number.POSITIVE_INFINITY : Math.max(before, offlineUpTo)
  const isOffline = pending.commands.some(({ kind, seq }) => kind === 'note.change' && seq <= upTo)
  if (!isOffline || note.rev <= pending.base) return false
  return pathTo(note, pending.base, received)?.every((change) => change.client === client) !== true
}

/** The value of `offlineUpTo` when no pending command was made offline. Seqs start at 1. */
export const noneOffline = 0

/** The mutable state of one `advance`. `text` is the committed text at `base`. */
interface Walk {
  readonly note: Note
  readonly client: DeviceId
  readonly offlineUpTo: number
  text: string
  base: number
  commands: readonly NoteCommand[]
  /** The seq that the first of `commands` must have. */
  firstSeq: number
  sentCount: number
  confirmed: number
  isMapped: boolean
  readonly steps: TextStep[]
  offlineMerges: readonly EarlierMerge[]
}

function newWalk(document: Document, note: Note, offlineUpTo: number): Walk {
  const { commands, base, baseText } = document.pending
  return {
    note,
    client: document.client,
    // A pending merge result is merged again, not mapped: the next remote change may contain the same lines.
    offlineUpTo: Math.max(offlineUpTo, document.offlineUpTo),
    text: baseText,
    base,
    commands,
    firstSeq: commands[0]?.seq ?? 1,
    sentCount: document.pending.sentCount,
    confirmed: 0,
    isMapped: false,
    steps: [],
    offlineMerges: document.offlineMerges,
  }
}

/** The revisions from `base` to the note's, or null where one is missing. */
function pathTo(
  note: Note,
  base: number,
  received: readonly AppliedChange[],
): readonly AppliedChange[] | null {
  const path: AppliedChange[] = []
  for (let rev = base + 1; rev <= note.rev; rev++) {
    const change = changeTo(rev, note.recent) ?? changeTo(rev, received)
    if (change === undefined) return null
    path.push(change)
  }
  return path
}

/** The change that made `rev`. A list holds consecutive revisions, so its place is known by counting back from the newest. */
function changeTo(rev: number, changes: readonly AppliedChange[]): AppliedChange | undefined {
  const newest = changes.at(-1)
  if (newest === undefined) return undefined
  const guess = changes[changes.length - 1 - (newest.rev - rev)]
  return guess?.rev === rev ? guess : changes.find((change) => change.rev === rev)
}

/** The note of a pending creation exists: either our creation was applied, or another device created the same id. */
function settleCreation(walk: Walk): void {
  const [create, ...rest] = walk.commands
  if (create?.kind !== 'note.create') return
  const isOurs =
    walk.note.createdAt === (create.createdAt ?? create.at) &&
    walk.note.seqs[walk.client] !== undefined
  if (isOurs) {
    walk.text = create.body
    walk.base = 1
    confirm(walk, 1)
    return
  }
  if (repeatsRescue(rest, walk.note.fields.rescued)) {
    const later = rest.filter((command) => !isMarking(command))
    return dropCreation(walk, create, { text: create.body, rev: 1, later })
  }
  const start = isBareTemplate(create)
    ? { text: create.body, rev: 1, later: rest }
    : commonFile(create, rest, walk.note)
  if (start === null) becomeEdits(walk, create, rest)
  else dropCreation(walk, create, start)
}

/** Our template, file or rescued text stands in for the note's first text: what was written into it is merged with what the note holds now. */
function dropCreation(walk: Walk, create: CreateNote, { text, rev, later }: CommonStart): void {
  const { note, client } = walk
  const { noteId, at } = create
  // The file would have become a new note, had this device known that the other is in the trash.
  const isRestored = note.trashed && isFromFile(create)
  walk.commands = isRestored
    ? [{ kind: 'note.restore', noteId, client, at, seq: 0 }, ...later]
    : later
  walk.firstSeq = (note.seqs[client]?.seq ?? 0) + 1
  walk.sentCount = 0 // Only the creation was sent, and it can no longer be applied.
  walk.base = rev
  walk.text = text
  applyRemote(walk, unknownAuthor, remoteChangeOf(walk, diff(text, note.body), [rev + 1, note.rev]))
  // Nobody else has written yet, so there is nothing to review.
  if (note.rev === rev) walk.commands = walk.commands.map(withoutConflictRecord)
  walk.base = note.rev
  walk.text = note.body
}

function withoutConflictRecord(command: NoteCommand): NoteCommand {
  if (command.kind !== 'note.change') return command
  const { receipt: _dropped, ...plain } = command
  return plain
}

/** Turns our creation into edits of the existing note. There is no common base, so both texts are kept. */
function becomeEdits(walk: Walk, create: CreateNote, rest: readonly NoteCommand[]): void {
  const { note } = walk
  const kind = dataKindOf(note.fields)
  const both = union(note.body, create.body, kind)
  const { noteId, client, at, tags, title } = create
  const header = { noteId, client, at, seq: 0 }
  const edits: NoteCommand[] = [
    {
      kind: 'note.change',
      ...header,
      base: 0,
      changes: both.fromTheirs,
      ...(both.needsReview && unrelated(create, note)),
    },
    {
      kind: 'note.tags',
      ...header,
      add: tags.filter((tag) => !note.tags.includes(tag)),
      remove: [],
    },
    { kind: 'note.title', ...header, title, before: null },
  ]
  const mapped = mapOver(rest, both.fromMine, create.body, kind)
  const isNews = (edit: NoteCommand) =>
    (edit.kind !== 'note.tags' || edit.add.length > 0) &&
    (edit.kind !== 'note.title' || (title !== null && note.title === null)) &&
    (edit.kind !== 'note.change' || !isIdle(edit.changes))
  walk.commands = [...edits.filter(isNews), ...mapped.commands]
  walk.firstSeq = (note.seqs[client]?.seq ?? 0) + 1
  walk.sentCount = 0 // Only the creation was sent, and it can no longer be applied.
  walk.base = note.rev
  walk.text = note.body
  show(walk, mapped.foreign, unknownAuthor)
}

/** The texts have no common base, so the conflict record uses the empty text as the base. */
function unrelated({ body }: CreateNote, note: Note): { readonly receipt?: MergedFrom } {
  if (body === '' || note.body === '') return {}
  const changes: Changes = [[0, ...body.split('\n')]]
  return { receipt: trimConflictRecord({ base: 0, changes, over: [1, note.rev] }) }
}

type Run = readonly [AppliedChange, ...AppliedChange[]]

/** Groups consecutive remote changes into runs. Each of our own changes is a run by itself. */
function runsOf(path: readonly AppliedChange[], client: DeviceId): readonly Run[] {
  const runs: [AppliedChange, ...AppliedChange[]][] = []
  for (const change of path) {
    const last = runs.at(-1)
    if (last === undefined || change.client === client || last[0].client === client) {
      runs.push([change])
    } else last.push(change)
  }
  return runs
}

function applyRun(walk: Walk, run: Run): void {
  const [first] = run
  if (first.client === walk.client && confirmLocal(walk, first)) return
  const foreign = composeAll([first.changes, ...run.slice(1).map((change) => change.changes)])
  const last = (run.at(-1) as AppliedChange).rev
  const remote = remoteChangeOf(walk, foreign, [first.rev, last])
  const isLocal = first.client === walk.client
  applyRemote(walk, first.client, isLocal ? { ...remote, offlineUpTo: noneOffline } : remote)
  walk.text = splice(walk.text, foreign)
  walk.base = last
}

/** False if `change` is not our next pending change: another command used that seq, and ours is still pending. */
function confirmLocal(walk: Walk, change: AppliedChange): boolean {
  const at = walk.commands.findIndex((command) => command.kind === 'note.change')
  const local = walk.commands[at]
  if (local?.kind !== 'note.change' || local.seq !== change.seq || local.at !== change.at)
    return false
  confirm(walk, at + 1)
  const text = splice(walk.text, change.changes)
  if (!areEqual(local.changes, change.changes)) {
    // Another app version mapped the command again after it was sent. The applied form wins.
    const expected = splice(walk.text, local.changes)
    const remote = remoteChangeOf(walk, diff(expected, text), [change.rev, change.rev])
    applyRemote(walk, walk.client, { ...remote, text: expected, offlineUpTo: noneOffline })
  }
  walk.text = text
  walk.base = change.rev
  return true
}

function applyRemote(walk: Walk, author: string, remote: RemoteChange): void {
  const { commands, foreign, offlineMerges } = rebaseOnRemote(
    walk.commands,
    walk.sentCount,
    remote,
    walk.offlineMerges,
  )
  walk.commands = commands
  walk.offlineMerges = offlineMerges
  show(walk, foreign, author)
}

function remoteChangeOf(
  walk: Walk,
  foreign: Changes,
  over: readonly [number, number],
): RemoteChange {
  const { text, base, offlineUpTo, note, commands } = walk
  const rewrites = commands.length === 0 ? [] : rewritesIn(note.fields, commands)
  return { text, base, foreign, over, offlineUpTo, isGuess: false, rewrites, note }
}

function show(walk: Walk, changes: Changes, author: string): void {
  walk.isMapped = true
  if (!isIdle(changes)) walk.steps.push({ author, changes })
}

/** The changes in between are unknown. Assumes that our confirmed commands were applied unchanged, and diffs the rest. */
function jump(walk: Walk): void {
  const last = walk.note.seqs[walk.client]
  const at = walk.commands.findIndex(({ seq, at }) => seq === last?.seq && at === last.at)
  const text = textAfter(walk.text, walk.commands.slice(0, at + 1))
  confirm(walk, at + 1)
  const foreign = diff(text, walk.note.body)
  const known = remoteChangeOf(walk, foreign, [walk.base + 1, walk.note.rev])
  applyRemote(walk, unknownAuthor, { ...known, text, isGuess: at >= 0 })
  walk.text = walk.note.body
  walk.base = walk.note.rev
}

/** Confirms applied metadata commands, and renumbers the queue if other commands used its seqs. */
function settleRest(walk: Walk): void {
  const last = walk.note.seqs[walk.client]
  if (last === undefined) return
  const at = walk.commands.findIndex(({ seq, at }) => seq === last.seq && at === last.at)
  const counted = walk.commands.slice(0, at + 1)
  if (counted.every((command) => command.kind !== 'note.change')) confirm(walk, at + 1)
  if (walk.commands.length > 0 && walk.firstSeq <= last.seq) {
    walk.firstSeq = last.seq + 1
    walk.isMapped = true
  }
}

/** With none of our commands confirmed, a new date comes from another device. */
function followDate(walk: Walk, before: Note | null): void {
  if (before === null || walk.confirmed > 0) return
  const { commands, sentCount, note } = walk
  walk.commands = followingDate(commands, sentCount, before.updatedAt, note.updatedAt)
  walk.isMapped ||= walk.commands !== commands
}

/** Removes the first `count` commands from the queue because they were applied. */
function confirm(walk: Walk, count: number): void {
  walk.commands = walk.commands.slice(count)
  walk.firstSeq = walk.commands[0]?.seq ?? 1
  walk.sentCount = Math.max(0, walk.sentCount - count)
  walk.confirmed += count
}

function arrived(document: Document, walk: Walk): Document {
  const { note, commands, base, sentCount, isMapped, steps, confirmed } = walk
  const before = document.pending
  const isSame = confirmed === 0 && !isMapped && base === before.base
  const pending = isSame
    ? before
    : withCommands({ ...before, base, baseText: note.body, sentCount }, commands, walk.firstSeq)
  let { text } = document
  for (const update of steps) text = splice(text, update.changes)
  assert(
    text.length === pendingTextLength(pending),
    '[D4] the screen shows what is agreed and pending',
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
    offlineMerges: pending.commands.length === 0 ? [] : walk.offlineMerges,
    proposedSeq: isMapped ? 0 : document.proposedSeq,
    isSettled: document.isSettled || confirmed > 0,
  }
}

/** The seq of the last offline command after renumbering. */
function nextOfflineUpTo({
  commands,
  offlineUpTo,
  sentCount,
  firstSeq,
  base,
  text,
  note,
}: Walk): number {
  const count = commands.findLastIndex(({ seq }) => seq <= offlineUpTo) + 1
  if (count === 0) return noneOffline
  const before = { noteId: note.id, base, baseText: text, commands: [], sentCount }
  return (
    withCommands(before, commands.slice(0, count), firstSeq).commands.at(-1)?.seq ?? noneOffline
  )
}
