/**
 * Rebases this device's pending commands on a remote change. Live typing is mapped by characters. Offline edits are combined and get a
 * three-way merge by words (src-shared/merging). If that finds a conflict, one command gets a conflict record for the user to review. A
 * command holds that record in `receipt`, which is its stored name.
 */

import { dataKindOf } from '../../../src-shared/base/data-kind.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import {
  mergeLive,
  sharesRepeatingTask,
  sharesScene,
} from '../../../src-shared/merging/live-data.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import type { MergedText } from '../../../src-shared/merging/merged-text.ts'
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
  lengthAfter,
  replacing,
  splice,
  weightOf,
} from '../../../src-shared/notes/replicated/splice.ts'
import { recentRevisionOf } from './file-creation.ts'
import { garblesBase } from './live-bases.ts'
import { collide } from './mapping.ts'
import type { PendingNote } from './pending.ts'
import { conflictWithoutSides, mapOver, revAfter, splitSectionsMax, textAfter } from './queue.ts'
import { baseAfter } from './restorations/common-base.ts'
import { concurrentWith, restorationOf, restorationsIn } from './restorations/records.ts'
import { followRewrites, type Texts } from './rewrites/follow.ts'
import type { Rewrite } from './rewrites/records.ts'
import { compose, composeAll } from './text.ts'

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
  readonly base: number
  /** The first remote revision in the merge. */
  readonly from: number
  /** The local text before and after this command, as originally written. */
  readonly before: string
  readonly after: string
  /** The change from the text at `base` to `after`; null if its original form is unknown. */
  readonly edit: Changes | null
  /** The merged change. The command holds the same object and is found by identity. */
  readonly result: Changes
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
  const upTo = needsMerge(commands, remote) ? Number.POSITIVE_INFINITY : remote.offlineUpTo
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
 * Whether live edits must be merged like offline edits. Mapping by characters would garble a data note, a view, a drawing's scene, a
 * repeating task or two restorations, or leave a rewritten name in the place of a deleted link.
 */
function needsMerge(
  commands: readonly NoteCommand[],
  { text, foreign, offlineUpTo, rewrites, note }: RemoteChange,
): boolean {
  const edits = commands.filter((each) => each.kind === 'note.change')
  const [first, ...rest] = edits.map(({ changes }) => changes)
  if (first === undefined || edits.every(({ seq }) => seq <= offlineUpTo)) return false
  if (dataKindOf(note.fields) !== null) return true
  const restorations = restorationsIn(note.fields, commands)
  const own = edits.flatMap((each) => restorationOf(each, restorations) ?? [])
  if (own.some((each) => concurrentWith(each, restorations).length > 0)) return true
  const local = composeAll([first, ...rest])
  if (sharesScene(text, local, foreign) || garblesBase(text, local, foreign)) return true
  if (sharesRepeatingTask(text, local, foreign)) return true
  if (rewrites.length === 0 || !collide(local, foreign)) return false
  const texts: Texts = [text, splice(text, foreign), splice(text, local)]
  return followRewrites(texts, rewrites, null) !== texts
}

/**
 * A batch is the consecutive offline commands from `at` on. They count as one edit, because the user did not choose the boundaries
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

/** A command of a batch and its share of the edit. */
interface Part extends Omit<EarlierMerge, 'result'> {
  readonly command: ChangeNote
  /** Time of the last edit in this part. */
  readonly at: string
}

/**
 * Merges the text as if the batch were one edit. But a command that may have been sent keeps its own share of the edit: the group may
 * already have applied it, in a form that this device lost in a crash. So the text after each part is merged from the common base, and
 * the part's command becomes the difference from the previous merge.
 */
function mergeBatch(
  batch: readonly NoteCommand[],
  sentCount: number,
  remote: RemoteChange,
  known: readonly EarlierMerge[],
): RebasedQueue {
  const { text, foreign, over, rewrites } = remote
  const kind = dataKindOf(remote.note.fields)
  const sent = new Set(batch.slice(0, sentCount))
  const edits = batch.filter((each) => each.kind === 'note.change')
  const isLiveData = kind !== null && edits.every(({ seq }) => seq > remote.offlineUpTo)
  const remaining = edits.filter((each) => sent.has(each) || !isIdle(each.changes))
  const before = knownParts(remaining, known)
  const restorations = restorationsIn(remote.note.fields, batch)
  const standsAlone = (command: NoteCommand) =>
    sent.has(command) || restorationOf(command, restorations) !== undefined
  const parts = before ?? partsOf(remaining, standsAlone, remote)
  const theirs = splice(text, foreign)
  const start = parts[0]?.before ?? text
  let base = start
  let merged: MergedText = { text: theirs, conflicts: [] }
  const results = new Map<NoteCommand, Part & EarlierMerge>()
  /** For each part, our side of every conflict in its merge, as JSON for comparing. */
  const conflicting: string[] = []
  for (const part of parts) {
    const earlier = merged.text
    base = baseAfter(part.command, [base, theirs, part.after], restorations, kind)
    const texts = followRewrites([base, theirs, part.after], rewrites, kind)
    merged = isLiveData ? mergeLive(texts, kind) : merge(...texts, kind)
    const versions = merged.conflicts.map(({ ours }) => texts[2].slice(ours.from, ours.to))
    conflicting.push(JSON.stringify(versions))
    if (results.size > 0 && kind === null)
      merged = { ...merged, text: keepLineOrder(earlier, { ...part, theirs }, merged.text) }
    const origin = base === start ? {} : editSince(base, part, remote)
    results.set(part.command, { ...part, ...origin, result: boundedDiff(earlier, merged.text) })
  }
  const recordHolder = edits.findLast((each) => each.receipt)
  const oldRecord = recordHolder?.receipt
  // Only a merge from the same base can tell that a recorded conflict is gone.
  const isRedone = before !== null && oldRecord?.base === before[0]?.base
  // The first part that has the conflicts in their final form gets the record: this device may be lost before the rest is applied.
  const completeAt = conflicting.findLastIndex((each) => each !== conflicting.at(-1)) + 1
  const isNew = recordHolder === undefined || (isRedone && merged.conflicts.length > 0)
  const recordAt = isNew ? completeAt : Math.max(completeAt, partIndexOf(recordHolder, parts))
  const conflict =
    (isRedone ? null : extendConflictRecord(oldRecord, over)) ??
    (merged.conflicts.length > 0
      ? conflictRecordOf([...results.values()][recordAt], over)
      : null) ??
    // The part that caused the conflict may have been applied already, while a later command holds its record. Keep that record.
    (isRemainder(parts, known) ? oldRecord : null) ??
    null
  // An unsent command that became empty will be dropped, so it cannot carry the conflict record.
  const newHolder = [...results.values()]
    .slice(0, recordAt + 1)
    .findLast(({ command, result }) => sent.has(command) || !isIdle(result))?.command
  let length = theirs.length
  const commands = batch.map((command) => {
    if (command.kind !== 'note.change') return command
    const { receipt: _moved, ...plain } = command
    const { at, result } = results.get(command) ?? { at: command.at, result: retain(length) }
    length = lengthAfter(result)
    const record = command === newHolder && conflict !== null ? { receipt: conflict } : {}
    return { ...plain, at, changes: result, ...record }
  })
  const displayChanges = boundedDiff(textAfter(text, batch), merged.text)
  return { commands, foreign: displayChanges, offlineMerges: [...results.values()] }
}

/** Expresses the part as an edit of the text that both devices restored, for the review. That needs a recent revision with this text. */
function editSince(restored: string, { after }: Part, { note }: RemoteChange): Partial<Part> {
  const base = recentRevisionOf(note, restored)
  return base === null
    ? { edit: null }
    : { base, from: base + 1, edit: boundedDiff(restored, after) }
}

/**
 * Two merges may order the same lines differently. The later command would then delete a line and insert it elsewhere, and so
 * undo another device's deletion of it. Returns `merged`, in the order of `earlier` if adding the part to that gives the same lines.
 */
function keepLineOrder(
  earlier: string,
  { before, after, theirs }: Part & { readonly theirs: string },
  merged: string,
): string {
  if (!movesLines(earlier, merged)) return merged
  const { text } = merge(before, earlier, after, null)
  const sortLines = (whole: string) => whole.split('\n').sort().join('\n')
  const keepsOrder = [earlier, after, theirs].every((each) => !movesLines(each, text))
  return keepsOrder && sortLines(text) === sortLines(merged) ? text : merged
}

function movesLines(before: string, after: string): boolean {
  const commonLines = (text: string, other: string) => {
    const others = new Set(other.split('\n').filter((line) => line.trim() !== ''))
    return [...new Set(text.split('\n'))].filter((line) => others.has(line)).join('\n')
  }
  return commonLines(before, after) !== commonLines(after, before)
}

/** A change that leaves a text of this length as it is. */
export function retain(length: number): Changes {
  return length === 0 ? [] : [length]
}

/** An unsent command may have been joined into the last part. */
function partIndexOf(command: ChangeNote, parts: readonly Part[]): number {
  const at = parts.findIndex((part) => part.command === command)
  return at < 0 ? parts.length - 1 : at
}

/** Whether the parts are the remainder of a batch whose first commands were applied. */
function isRemainder([first]: readonly Part[], known: readonly EarlierMerge[]): boolean {
  return known.some(({ before, after }) => after === first?.before && before !== after)
}

/** The parts of the earlier merge, so that it can be redone from its inputs. Null if the text was edited since. */
function knownParts(
  edits: readonly ChangeNote[],
  known: readonly EarlierMerge[],
): readonly Part[] | null {
  const parts: Part[] = []
  for (const command of edits) {
    const before = known.find(({ result }) => result === command.changes)
    if (before === undefined) return null
    parts.push({ ...before, command, at: command.at })
  }
  return parts
}

/** One part for each command that stands alone, and one for all commands between them. */
function partsOf(
  edits: readonly ChangeNote[],
  standsAlone: (command: NoteCommand) => boolean,
  { text, base, over, isGuess }: RemoteChange,
): readonly Part[] {
  const parts: Part[] = []
  let after = text
  let edit: Changes | null = null
  for (const command of edits) {
    const last = parts.at(-1)
    const joined =
      last === undefined || standsAlone(last.command) || standsAlone(command) ? null : last
    const before = joined?.before ?? after
    after = splice(after, command.changes)
    edit = edit === null ? command.changes : compose(edit, command.changes)
    if (joined !== null) parts.pop()
    const made = { base, from: over[0], before, after, edit: isGuess ? null : edit }
    parts.push({ ...made, command: joined?.command ?? command, at: command.at })
  }
  return parts
}

/** A merge result that was edited since keeps its conflict record, extended to the new revisions. */
function extendConflictRecord(
  conflict: MergedFrom | undefined,
  over: RemoteChange['over'],
): MergedFrom | null {
  return conflict === undefined ? null : { ...conflict, over: [conflict.over[0], over[1]] }
}

function conflictRecordOf(part: Part | undefined, over: RemoteChange['over']): MergedFrom | null {
  if (part === undefined) return null
  return trimConflictRecord({ base: part.base, changes: part.edit, over: [part.from, over[1]] })
}

/** A diff. Above `splitSectionsMax` sections it becomes one replacement from the first difference to the last. */
export function boundedDiff(before: string, after: string): Changes {
  const changes = diff(before, after)
  if (changes.length <= splitSectionsMax) return changes
  const [start, end] = [changes[0], changes.at(-1)].map((section) =>
    typeof section === 'number' ? section : 0,
  ) as [number, number]
  return replacing(
    before.length,
    start,
    before.length - end,
    after.slice(start, after.length - end),
  )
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
