/**
 * Rebases this device's pending commands on a remote change. Live typing is mapped by characters. Offline edits get a
 * three-way merge by words (src-shared/merging). If that finds a conflict, one command gets a conflict record for the user to review.
 */

import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { ChangeNote, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { type EditMethod, needsMerge } from '../../../src-shared/rebasing/decision.ts'
import { type MergedBatch, trimConflictRecord, withConflictRecord } from './conflict-records.ts'
import {
  type EarlierMerge,
  type Inputs,
  knownInputs,
  type MergedPart,
  type Origin,
  type Part,
} from './earlier-merge.ts'
import { recentRevisionOf } from './file-creation.ts'
import { collide } from './mapping.ts'
import { mergeEdit, mergeInputs } from './merge-edit.ts'
import { type MergedVersion, mergeVersions, sharesLines } from './merge-versions.ts'
import { boundedDiff, mapOver, textAfter } from './queue.ts'
import { concurrentWith, restorationOf, restorationsIn } from './restorations/records.ts'
import type { Texts } from './rewrites/follow.ts'
import { type Rewrite, withoutRewrites } from './rewrites/records.ts'
import { composeAll } from './text.ts'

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
  readonly method: EditMethod
  /** The links and tags that renames have rewritten in this note. */
  readonly rewrites: readonly Rewrite[]
  /** The applied note, which has the remote change. */
  readonly note: Note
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
  const isAllMerged = mergesLiveEdits(commands, remote, known)
  const upTo = isAllMerged ? Number.POSITIVE_INFINITY : remote.offlineUpTo
  for (let at = 0; at < commands.length;) {
    const batch = batchAt(commands, at, upTo)
    const current = batch.length > 0 ? batch : commands.slice(at, at + 1)
    const merged =
      batch.length > 0 ? mergeBatch(batch, { ...remote, text, foreign, isGuess }, known) : null
    const mapped = merged
      ? { ...merged, commands: withConflictRecord(merged, sentCount - at, remote.over) }
      : (mergeChoice(current[0], { ...remote, text, foreign, isGuess }) ??
        mapOver(current, foreign, text, dataKindOf(remote.note.fields)))
    if (merged) offlineMerges.push(merged.offlineMerge)
    isGuess ||= current.some(({ kind }) => kind === 'note.change')
    text = textAfter(text, current)
    foreign = mapped.foreign
    for (const command of mapped.commands) rebased.push(command)
    at += current.length
  }
  return { commands: rebased, foreign, offlineMerges }
}

/**
 * A review's choice replaces or removes whole passages. Mapped by characters over an edit of the same lines, it would join two values, or
 * leave a part of a line. Null: the command is no such choice.
 */
function mergeChoice(
  command: NoteCommand | undefined,
  { text, foreign, base, over, isGuess, rewrites, note }: RemoteChange,
): Pick<RebasedQueue, 'commands' | 'foreign'> | null {
  if (command?.kind !== 'note.change' || command.resolves === undefined) return null
  if (dataKindOf(note.fields) !== null || !sharesLines(text, command.changes, foreign)) return null
  const theirs = splice(text, foreign)
  const chosen = splice(text, command.changes)
  const merged = mergeEdit([text, theirs, chosen], { kind: null, rewrites })
  const record = trimConflictRecord({ base, changes: isGuess ? null : command.changes, over })
  const receipt = merged.conflicts.length > 0 ? { receipt: record } : {}
  return {
    commands: [{ ...command, changes: boundedDiff(theirs, merged.text), ...receipt }],
    foreign: boundedDiff(chosen, merged.text),
  }
}

/**
 * Whether live edits must be merged like offline edits: if mapping would garble their kind of text [D11], or if they need one of the steps
 * before a merge. Mapping would keep two restorations of one text, or leave a rewritten name in the place of a deleted link.
 * The pending result of a merge is merged again, like that of offline edits.
 */
function mergesLiveEdits(
  commands: readonly NoteCommand[],
  { text, foreign, offlineUpTo, method, rewrites, note }: RemoteChange,
  known: readonly EarlierMerge[],
): boolean {
  const edits = commands.filter((each) => each.kind === 'note.change')
  const [first, ...rest] = edits.map(({ changes }) => changes)
  if (first === undefined || edits.every(({ seq }) => seq <= offlineUpTo)) return false
  if (knownInputs(edits, known) !== null) return true
  const restorations = restorationsIn(note.fields, commands)
  const own = edits.flatMap((each) => restorationOf(each, restorations) ?? [])
  if (own.some((each) => concurrentWith(each, restorations).length > 0)) return true
  const local = composeAll([first, ...rest])
  const kind = dataKindOf(note.fields)
  if (needsMerge({ text, kind, ours: local, theirs: foreign, first: 'ours', method })) return true
  if (rewrites.length === 0) return false
  if (!collide(local, foreign) && !collide(first, foreign)) return false
  // Rewrites that end at the old name, or at the other side's, leave no trace for `mergeInputs`. Mapping would keep both names.
  if (withoutRewrites(commands, note.fields).length < commands.length) return true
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
  remote: RemoteChange,
  known: readonly EarlierMerge[],
): MergedBatch & Pick<RebasedQueue, 'foreign'> {
  const { text, foreign, rewrites, note } = remote
  const edits = batch.filter((each) => each.kind === 'note.change')
  const isLive = edits.every(({ seq }) => seq > remote.offlineUpTo)
  const earlier = knownInputs(edits, known)
  // Live commands are committed in turns with others'. An applied one may have kept a line in two versions, of which the rest removes
  // one. Seen from the text as it was written, that line would be the other side's, and stay.
  const redone = isLive && earlier?.isRemainder ? null : earlier
  const inputs = redone ?? newInputs(edits, remote)
  const versions = inputs.parts.map(({ written }, at) => ({
    command: edits[at] as ChangeNote,
    written,
  }))
  const merged = mergeVersions(inputs.start, versions, splice(text, foreign), {
    kind: dataKindOf(note.fields),
    isLive,
    rewrites,
    restorations: restorationsIn(note.fields, batch),
  })
  const parts = merged.versions.map(({ result, restored }, at): MergedPart => {
    const part = { ...(inputs.parts[at] as Part), result }
    if (restored === undefined) return part
    return { ...part, origin: originSince(restored, remote), isRestored: true }
  })
  let at = 0
  const commands = batch.map((command) =>
    command.kind === 'note.change'
      ? { ...command, changes: (parts[at++] as MergedPart).result }
      : command,
  )
  return {
    commands,
    versions: merged.versions,
    offlineMerge: { ...inputs, parts },
    wasRedone: redone !== null,
    foreign: boundedDiff(textAfter(text, batch), merged.text),
  }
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

function newInputs(edits: readonly ChangeNote[], remote: RemoteChange): Inputs {
  const { text, base, over, isGuess } = remote
  const parts = edits.map(({ changes: written }, at): Part => {
    if (at > 0) return { written }
    return { written, origin: { base, from: over[0], edit: isGuess ? null : written } }
  })
  return { start: text, parts, isRemainder: false }
}
