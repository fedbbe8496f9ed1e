/**
 * Rebases this device's pending commands on a remote change. Live typing is mapped by characters. Offline edits get a
 * three-way merge by words (src-shared/merging). If that finds a conflict, one command gets a conflict record for the user to review. A
 * command holds that record in `receipt`, which is its stored name.
 */

import { dataKindOf } from '../../../src-shared/base/data-kind.ts'
import type {
  ChangeNote,
  MergedFrom,
  NoteCommand,
} from '../../../src-shared/notes/replicated/command.ts'
import { conflictRecordLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import {
  type Changes,
  isIdle,
  splice,
  weightOf,
} from '../../../src-shared/notes/replicated/splice.ts'
import { type EditSource, needsMerge } from '../../../src-shared/rebasing/decision.ts'
import { recentRevisionOf } from './file-creation.ts'
import { collide } from './mapping.ts'
import { mergeInputs } from './merge-edit.ts'
import { type MergedVersion, mergeVersions } from './merge-versions.ts'
import type { PendingNote } from './pending.ts'
import { boundedDiff, conflictWithoutSides, mapOver, revAfter, textAfter } from './queue.ts'
import { concurrentWith, restorationOf, restorationsIn } from './restorations/records.ts'
import type { Texts } from './rewrites/follow.ts'
import type { Rewrite } from './rewrites/records.ts'
import { composeAll, spliceAll } from './text.ts'

/** A remote change that pending commands must be rebased on. */
export interface RemoteChange {
  /** The committed text, and its revision, that both start from. */
  readonly text: string
  readonly base: number
  /** The remote change itself, which applies to `text`. */
  readonly foreign: Changes
  /** The first and the last revision that it consists of. */
  readonly over: readonly [number, number]
  /** `text` differs from the text at `base`: it includes some of our changes. */
  readonly isGuess: boolean
  /** Commands up to this seq were made offline. */
  readonly offlineUpTo: number
  /** How the other commands were made. */
  readonly source: EditSource
  /** The links and tags that renames have rewritten in this note. */
  readonly rewrites: readonly Rewrite[]
  /** The applied note, which has the remote change. */
  readonly note: Note
}

/**
 * The inputs of a merge whose result is still pending. If more remote changes arrive, the merge is redone from these inputs,
 * because merging a merge result can give text that no user wrote.
 */
export interface EarlierMerge {
  /** The local text that the first part was written on. */
  readonly start: string
  readonly parts: readonly MergedPart[]
  /** The parts are the rest of a batch whose first commands have left the queue. */
  readonly isRemainder: boolean
}

/** One command's share of a batch. */
interface Part {
  /** Its change of the local text, as originally written. */
  readonly written: Changes
  /** The first part has one, and so has a restoration that changed the base. The others continue the part before them. */
  readonly origin?: Origin
}

interface MergedPart extends Part {
  /** The merged change. The command holds the same object and is found by identity. */
  readonly result: Changes
}

/** What a conflict record says about the local edit. */
interface Origin {
  readonly base: number
  /** The first remote revision in the merge. */
  readonly from: number
  /** The change from the text at `base` to the local text after the part; null if its original form is unknown. */
  readonly edit: Changes | null
}

/** The inputs of a batch's merge. There is one part for each text command. */
interface Inputs extends Omit<EarlierMerge, 'parts'> {
  readonly parts: readonly Part[]
}

export interface RebasedQueue {
  readonly commands: readonly NoteCommand[]
  /** The remote change, transformed to apply after `commands`. */
  readonly foreign: Changes
  readonly offlineMerges: readonly EarlierMerge[]
}

/**
 * Rebases the commands on the remote change; the first `sentCount` may have been sent. Offline commands are merged, and the
 * others are mapped by characters.
 */
export function rebaseOnRemote(
  commands: readonly NoteCommand[],
  sentCount: number,
  remote: RemoteChange,
  known: readonly EarlierMerge[],
): RebasedQueue {
  const rebased: NoteCommand[] = []
  const offlineMerges: EarlierMerge[] = []
  let { text, foreign, isGuess } = remote
  const upTo = mergesLiveEdits(commands, remote) ? Number.POSITIVE_INFINITY : remote.offlineUpTo
  for (let at = 0; at < commands.length; ) {
    const batch = batchAt(commands, at, upTo)
    const current = batch.length > 0 ? batch : commands.slice(at, at + 1)
    const now = { ...remote, text, foreign, isGuess }
    const mapped =
      batch.length > 0
        ? mergeBatch(batch, sentCount - at, now, known)
        : { ...mapOver(current, foreign, text, dataKindOf(remote.note.fields)), offlineMerges: [] }
    offlineMerges.push(...mapped.offlineMerges)
    isGuess ||= current.some(({ kind }) => kind === 'note.change')
    text = textAfter(text, current)
    foreign = mapped.foreign
    for (const command of mapped.commands) rebased.push(command)
    at += current.length
  }
  return { commands: rebased, foreign, offlineMerges }
}

/**
 * Whether live edits must be merged like offline edits: if mapping would garble their kind of text [D11], or if they need one of the steps
 * before a merge. Mapping would keep two restorations of one text, or leave a rewritten name in the place of a deleted link.
 */
function mergesLiveEdits(
  commands: readonly NoteCommand[],
  { text, foreign, offlineUpTo, source, rewrites, note }: RemoteChange,
): boolean {
  const edits = commands.filter((each) => each.kind === 'note.change')
  const [first, ...rest] = edits.map(({ changes }) => changes)
  if (first === undefined || edits.every(({ seq }) => seq <= offlineUpTo)) return false
  const restorations = restorationsIn(note.fields, commands)
  const own = edits.flatMap((each) => restorationOf(each, restorations) ?? [])
  if (own.some((each) => concurrentWith(each, restorations).length > 0)) return true
  const local = composeAll([first, ...rest])
  const kind = dataKindOf(note.fields)
  if (needsMerge({ text, kind, ours: local, theirs: foreign, first: 'ours', source })) return true
  if (rewrites.length === 0 || !collide(local, foreign)) return false
  const texts: Texts = [text, splice(text, foreign), splice(text, local)]
  return mergeInputs(texts, { kind, rewrites }).texts !== texts
}

/**
 * A batch is the consecutive offline commands from `at` on. They merge as one edit, because the user did not choose the boundaries
 * between them. A review choice ends a batch, because it may be undone. Empty if no command changes the text.
 */
function batchAt(
  commands: readonly NoteCommand[],
  at: number,
  upTo: number,
): readonly NoteCommand[] {
  let to = at
  let end = at
  for (; to < commands.length; to++) {
    const command = commands[to] as NoteCommand
    if (command.kind !== 'note.change') continue
    if (command.seq > upTo || command.resolves !== undefined) break
    end = to + 1
  }
  return commands.slice(at, end)
}

/**
 * Merges the text as if the batch were one edit. But each command keeps its own share of the edit: it is a version of the note, and if it
 * was sent, the group may already have applied it, in a form that this device lost in a crash.
 */
function mergeBatch(
  batch: readonly NoteCommand[],
  sentCount: number,
  remote: RemoteChange,
  known: readonly EarlierMerge[],
): RebasedQueue {
  const { text, foreign, rewrites, note } = remote
  const edits = batch.filter((each) => each.kind === 'note.change')
  const redone = knownInputs(edits, known)
  const inputs = redone ?? newInputs(edits, remote)
  const versions = inputs.parts.map(({ written }, at) => ({
    command: edits[at] as ChangeNote,
    written,
  }))
  const merged = mergeVersions(inputs.start, versions, splice(text, foreign), {
    kind: dataKindOf(note.fields),
    isLive: edits.every(({ seq }) => seq > remote.offlineUpTo),
    rewrites,
    restorations: restorationsIn(note.fields, batch),
  })
  const parts = merged.versions.map(({ result, restored }, at): MergedPart => {
    const part = { ...(inputs.parts[at] as Part), result }
    return restored === undefined ? part : { ...part, origin: originSince(restored, remote) }
  })
  const earlierMerge = { ...inputs, parts }
  const conflict = conflictOf(edits, merged.versions, earlierMerge, redone !== null, remote)
  // An unsent command that became empty will be dropped, so it cannot carry the conflict record.
  const sent = new Set(batch.slice(0, sentCount))
  const stays = parts.map(({ result }, at) => sent.has(edits[at] as ChangeNote) || !isIdle(result))
  const holderAt = conflict === null ? -1 : stays.lastIndexOf(true, conflict.at)
  let at = -1
  const commands = batch.map((command) => {
    if (command.kind !== 'note.change') return command
    const { receipt: _moved, ...plain } = command
    const { result } = parts[++at] as MergedPart
    return { ...plain, changes: result, ...(at === holderAt && { receipt: conflict?.record }) }
  })
  const displayChanges = boundedDiff(textAfter(text, batch), merged.text)
  return { commands, foreign: displayChanges, offlineMerges: [earlierMerge] }
}

/** The batch's conflict record, and the position of the edit that it belongs to. Null: it needs none. */
function conflictOf(
  edits: readonly ChangeNote[],
  merged: readonly MergedVersion[],
  { parts, isRemainder }: EarlierMerge,
  wasRedone: boolean,
  { over }: RemoteChange,
): { readonly record: MergedFrom; readonly at: number } | null {
  const conflicts = merged.at(-1)?.conflicts ?? []
  const oldAt = edits.findLastIndex((each) => each.receipt)
  const oldRecord = edits[oldAt]?.receipt
  // Only a merge from the same base can tell that a recorded conflict is gone.
  const isRedone = wasRedone && oldRecord?.base === parts[0]?.origin?.base
  // The first part that has the conflicts in their final form gets the record: this device may be lost before the rest is applied.
  const final = JSON.stringify(conflicts)
  const completeAt = merged.findLastIndex((each) => JSON.stringify(each.conflicts) !== final) + 1
  const at = isRedone && conflicts.length > 0 ? completeAt : Math.max(completeAt, oldAt)
  const record =
    (isRedone ? null : extendConflictRecord(oldRecord, over)) ??
    (conflicts.length > 0 ? conflictRecordOf(originAt(parts, at), over) : null) ??
    // The part that caused the conflict may have been applied already, while a later command holds its record. Keep that record.
    (isRemainder ? oldRecord : undefined)
  return record === undefined ? null : { record, at }
}

/** Expresses a part as an edit of the text that both devices restored, for the review. That needs a recent revision with this text. */
function originSince(
  { base: text, after }: NonNullable<MergedVersion['restored']>,
  { note, base, over }: RemoteChange,
): Origin {
  const rev = recentRevisionOf(note, text)
  if (rev === null) return { base, from: over[0], edit: null }
  return { base: rev, from: rev + 1, edit: boundedDiff(text, after) }
}

function originAt(parts: readonly Part[], at: number): Origin {
  const from = parts.slice(0, at + 1).findLastIndex(({ origin }) => origin !== undefined)
  const origin = parts[from]?.origin as Origin
  const later = parts.slice(from + 1, at + 1).map(({ written }) => written)
  return { ...origin, edit: origin.edit && composeAll([origin.edit, ...later]) }
}

function newInputs(edits: readonly ChangeNote[], remote: RemoteChange): Inputs {
  const { text, base, over, isGuess } = remote
  const parts = edits.map(({ changes: written }, at): Part => {
    if (at > 0) return { written }
    return { written, origin: { base, from: over[0], edit: isGuess ? null : written } }
  })
  return { start: text, parts, isRemainder: false }
}

/** The inputs of the earlier merge, so that it can be redone for the commands that are left. Null if the text was edited since. */
function knownInputs(edits: readonly ChangeNote[], known: readonly EarlierMerge[]): Inputs | null {
  const earlier = known.find(({ parts }) => parts.some((each) => each.result === edits[0]?.changes))
  if (earlier === undefined) return null
  const positionOf = new Map(earlier.parts.map(({ result }, at) => [result, at]))
  const positions = edits.map(({ changes }) => positionOf.get(changes) ?? -1)
  if (positions.includes(-1)) return null
  const writtenIn = (from: number, to: number) =>
    earlier.parts.slice(from, to).map(({ written }) => written)
  const first = positions[0] as number
  const parts = positions.map((position, at): Part => {
    // A command that the merge made empty was dropped. The next one takes over its share.
    const from = at === 0 ? first : (positions[at - 1] as number) + 1
    const written = composeAll(writtenIn(from, position + 1) as [Changes, ...Changes[]])
    const hasOrigin =
      at === 0 || earlier.parts.slice(from, position + 1).some((each) => each.origin)
    return hasOrigin ? { written, origin: originAt(earlier.parts, position) } : { written }
  })
  const start = spliceAll(earlier.start, writtenIn(0, first))
  return { start, parts, isRemainder: earlier.isRemainder || start !== earlier.start }
}

/** A merge result that was edited since keeps its conflict record, extended to the new revisions. */
function extendConflictRecord(
  conflict: MergedFrom | undefined,
  over: RemoteChange['over'],
): MergedFrom | null {
  return conflict === undefined ? null : { ...conflict, over: [conflict.over[0], over[1]] }
}

function conflictRecordOf({ base, from, edit }: Origin, over: RemoteChange['over']): MergedFrom {
  return trimConflictRecord({ base, changes: edit, over: [from, over[1]] })
}

/** Drops the changes from a conflict record if they are too long; the revisions stay. */
export function trimConflictRecord(merged: MergedFrom): MergedFrom {
  const { changes } = merged
  return changes === null || weightOf(changes) <= conflictRecordLengthMax
    ? merged
    : { ...merged, changes: null }
}

/** The conflict record for an edit that was made at revision `base` (null if unknown) and then merged into the displayed text. */
export function conflictRecordSince(
  pending: PendingNote,
  base: number | null,
  changes: Changes,
): MergedFrom {
  const last = revAfter(pending)
  if (base === null || base >= last) return conflictWithoutSides(last)
  return trimConflictRecord({ base, changes, over: [base + 1, last] })
}
