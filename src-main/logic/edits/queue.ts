/**
 * Pure operations on the command queue of a PendingNote: the edits of one note that the group has yet to apply.
 *
 * A parcel is a pending command that was sealed (made immutable) to be passed between devices. If the note has parcels (`carried`),
 * its queue begins with `shownCount` stand-ins: commands that only show the parcels' effect.
 *
 * [Q1] Seqs are consecutive. A change's base is the note's rev after all earlier commands are applied.
 * [Q2] Only unsent commands are composed, dropped or renumbered; sent commands are only mapped.
 */

import { assert } from '../../../src-shared/basics/assert.ts'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type {
  ChangeNote,
  EditTags,
  MergedFrom,
  NoteCommand,
  SetField,
} from '../../../src-shared/notes/replicated/command.ts'
import { bodyBytesMax, sectionsMax } from '../../../src-shared/notes/replicated/limits.ts'
import {
  type Changes,
  isIdle,
  lengthAfter,
  normalize,
  replacing,
  splice,
  split,
  weightOf,
} from '../../../src-shared/notes/replicated/splice.ts'
import { standsForEmptyMerge } from './earlier-merge.ts'
import { isFromFile } from './file-creation.ts'
import { isForgetRequest } from './forget-requests.ts'
import { mapBoth } from './mapping.ts'
import type { PendingNote } from './pending.ts'
import { restorationOf, restorationsIn } from './restorations/records.ts'
import { isBareTemplate } from './template-creation.ts'
import { compose, spliceAll } from './text.ts'

/** Above this `weightOf`, a new command is started, because each keystroke maps and saves the whole last command. */
export const composedWeightMax = 4_000

/** A change with more sections is cut in two or more: mapping may add some, and none may exceed `sectionsMax`. */
export const splitSectionsMax = sectionsMax / 2

/** What stood this long is kept: the next edit starts a new command. */
export const versionPauseMs = 60_000

/** Whether a pause lies between the command and the time `at`. A clock that was set back counts as one. */
export function isAfterPause(command: NoteCommand, at: string): boolean {
  return Math.abs(Date.parse(at) - Date.parse(command.at)) >= versionPauseMs
}

/** A diff that fits one command. Above `splitSectionsMax` sections it becomes one replacement from the first difference to the last. */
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

/** `lastSeq` is this device's last applied seq for the note. */
export function nextSeq(pending: PendingNote, lastSeq: number): number {
  return (pending.commands.at(-1)?.seq ?? lastSeq) + 1
}

export type Header = Pick<ChangeNote, 'noteId' | 'client' | 'seq' | 'at'>

/** A change that takes only its header from another command. */
export function changeOf(
  { noteId, client, seq, at }: Header,
  changes: Changes,
  base = 0,
): ChangeNote {
  return { kind: 'note.change', noteId, client, seq, at, base, changes }
}

/** Adds a text edit. It is composed into the last command if that is unsent text and the edit has no conflict record. */
export function addChanges(
  pending: PendingNote,
  header: Header,
  changes: Changes,
  conflict?: MergedFrom,
): PendingNote {
  if (isIdle(changes)) return pending
  const last = pending.commands.at(-1)
  // A restoration of an old version stays a command of its own, because its text may become the base of a merge [D7].
  const restorations = restorationsIn({}, pending.commands.slice(-2))
  const mayJoin = conflict === undefined && last !== undefined && !restorationOf(last, restorations)
  if (mayJoin && pending.commands.length > pending.sentCount) {
    const joined = composeInto(last, changes, header.at)
    // The joined command has the seq and the base of the last one, so nothing is renumbered.
    if (joined !== null && isKept(joined))
      return { ...pending, commands: pending.commands.with(-1, joined) }
    if (joined !== null) return { ...pending, commands: pending.commands.slice(0, -1) }
  }
  return appendChanges(pending, header, changes, conflict)
}

/** Adds a text edit as a command of its own. */
export function appendChanges(
  pending: PendingNote,
  header: Header,
  changes: Changes,
  conflict?: MergedFrom,
): PendingNote {
  if (isIdle(changes)) return pending
  const chunks = split(changes, splitSectionsMax)
  const added = chunks.map((chunk, position): ChangeNote => {
    const command: ChangeNote = { kind: 'note.change', ...header, base: 0, changes: chunk }
    return conflict === undefined || position < chunks.length - 1
      ? command
      : { ...command, receipt: conflict }
  })
  return withCommands(pending, [...pending.commands, ...added])
}

/** Returns null if the changes need a command of their own. */
function composeInto(last: NoteCommand, changes: Changes, at: string): NoteCommand | null {
  if (last.kind === 'note.create') {
    // Another device may create the same note, and then the template, file or backup is the base of both.
    if (isBareTemplate(last) || isFromFile(last)) return null
    const body = splice(last.body, changes)
    return fitsInBytes(body, bodyBytesMax) ? { ...last, body } : null
  }
  if (last.kind !== 'note.change' || last.resolves !== undefined) return null
  const both = compose(last.changes, changes)
  return weightOf(both) > composedWeightMax ? null : { ...last, at, changes: both }
}

/** Adds a metadata command, and drops unsent commands that it supersedes. */
export function addCommand(pending: PendingNote, command: NoteCommand): PendingNote {
  assert(command.kind !== 'note.change', 'text is added as changes')
  const sent = pending.commands.slice(0, pending.sentCount)
  const unsent = pending.commands.slice(pending.sentCount)
  if (command.kind === 'note.purge') return withCommands(pending, [...sent, command])
  const last = unsent.at(-1)
  const isReplaced = last !== undefined && isSuperseded(last, command)
  const remaining = isReplaced ? unsent.slice(0, -1) : unsent
  return withCommands(pending, [
    ...sent,
    ...remaining,
    isReplaced ? supersede(last, command) : command,
  ])
}

/**
 * Adds a version that repeats the text, and the request to delete older versions that goes with it [H30]. An empty change stays in the
 * queue only before such a request.
 */
export function addRepeatedVersion(pending: PendingNote, request: SetField): PendingNote {
  const repeat = changeOf(request, normalize([pendingTextLength(pending)]))
  return withCommands(pending, [...pending.commands, repeat, request])
}

function isSuperseded(last: NoteCommand, command: NoteCommand): boolean {
  if (isAfterPause(last, command.at)) return false
  if (last.kind === 'note.set' && command.kind === 'note.set') return last.field === command.field
  // A title that the new one's author has not seen must reach the log, to be listed as a conflict.
  return (
    last.kind === 'note.title' && command.kind === 'note.title' && command.before === last.title
  )
}

/** No other device saw the superseded title, so the new command inherits its `before`. */
function supersede(last: NoteCommand, command: NoteCommand): NoteCommand {
  if (last.kind !== 'note.title' || command.kind !== 'note.title') return command
  return { ...command, before: last.before }
}

/** A no-op that takes the seq of a command that can never be applied, because the group may have seen that seq. */
export function emptyCommand({ noteId, client, seq, at }: NoteCommand): EditTags {
  return { kind: 'note.tags', noteId, client, seq, at, add: [], remove: [] }
}

/** Transforms the commands and a remote change over each other. Both start from `text`. A command that conflicts gets a record. */
export function mapOver(
  commands: readonly NoteCommand[],
  foreign: Changes,
  text: string,
  kind: DataKind | null,
): { readonly commands: readonly NoteCommand[]; readonly foreign: Changes } {
  let over = foreign
  let before = text
  const mapped = commands.map((command, at) => {
    if (command.kind !== 'note.change') return command
    const both = mapBoth(before, command.changes, over, kind)
    over = both.foreign
    if (at < commands.length - 1) before = splice(before, command.changes)
    const isUnlisted = both.hasConflict && command.receipt === undefined
    const conflict = isUnlisted && { receipt: conflictWithoutSides(Math.max(1, command.base)) }
    return { ...command, changes: both.local, ...conflict }
  })
  return { commands: mapped, foreign: over }
}

/** Restores [Q1]: drops unsent changes that became empty, and renumbers from `firstSeq`. */
export function withCommands(
  pending: PendingNote,
  commands: readonly NoteCommand[],
  firstSeq: number | undefined = pending.commands[0]?.seq ?? commands[0]?.seq,
): PendingNote {
  const { sentCount, merges } = pending
  // Until the sent commands are applied, this device may be catching up, and the next remote change may give the edit an effect again.
  const awaitsMerge = (command: NoteCommand) =>
    sentCount > 0 && command.kind === 'note.change' && standsForEmptyMerge(command, merges)
  const remaining = commands.filter(
    (command, at) =>
      at < sentCount ||
      isKept(command) ||
      awaitsMerge(command) ||
      isForgetRequest(commands[at + 1]),
  )
  let seq = firstSeq ?? 1
  let base = pending.base
  const shownCount = pending.carried?.shownCount ?? 0
  const numbered = remaining.map((command, at) => {
    const before = base
    if (raisesRev(command)) base++
    // The stand-ins for parcels are never sent and consume no seq. They all keep the last seq that this device has used.
    if (at < shownCount) seq = command.seq
    return renumber(command, seq++, before)
  })
  return {
    ...pending,
    commands: numbered,
    sentCount: Math.min(pending.sentCount, remaining.length),
  }
}

/** Whether an unsent command stays in the queue. */
function isKept(command: NoteCommand): boolean {
  return (
    command.kind !== 'note.change' || command.resolves !== undefined || !isIdle(command.changes)
  )
}

/** This device's commands that have not become parcels: the queue without the parcels' stand-ins. */
export function unsealedOf({ commands, carried }: PendingNote): readonly NoteCommand[] {
  return carried === undefined ? commands : commands.slice(carried.shownCount)
}

/** How many commands the group has yet to apply. */
export function pendingCount({ commands, carried }: PendingNote): number {
  return commands.length + (carried === undefined ? 0 : carried.parcels.length - carried.shownCount)
}

export function raisesRev(command: NoteCommand): boolean {
  return command.kind === 'note.create' || command.kind === 'note.change'
}

function renumber(command: NoteCommand, seq: number, base: number): NoteCommand {
  if (command.kind !== 'note.change') return command.seq === seq ? command : { ...command, seq }
  const over = command.receipt?.over
  // `over` is the first and last revision that the change was merged with. It may name revisions that pending changes were
  // expected to create. After a rebase, those may not exist.
  if (over !== undefined && (over[0] > over[1] || over[1] > base)) {
    return { ...command, seq, base, receipt: conflictWithoutSides(base) }
  }
  return command.seq === seq && command.base === base ? command : { ...command, seq, base }
}

/** A conflict record for the text at `rev` without the changes, so its two sides cannot be shown. */
export function conflictWithoutSides(rev: number): MergedFrom {
  return { base: rev - 1, changes: null, over: [rev, rev] }
}

/** The note's revision after all pending commands are applied. */
export function revAfter(pending: PendingNote): number {
  const sealed = pending.carried?.parcels.map(({ command }) => command) ?? []
  return pending.base + [...sealed, ...unsealedOf(pending)].filter(raisesRev).length
}

/** The text with all pending commands applied. */
export function textOf(pending: PendingNote): string {
  return textAfter(pending.baseText, pending.commands)
}

export function textAfter(text: string, commands: readonly NoteCommand[]): string {
  const [first] = commands
  const changes = commands.flatMap((each) => (each.kind === 'note.change' ? [each.changes] : []))
  return spliceAll(first?.kind === 'note.create' ? first.body : text, changes)
}

/** The length of `textOf(pending)`, without building the text. */
export function pendingTextLength(pending: PendingNote): number {
  let length = pending.baseText.length
  for (const command of pending.commands) {
    if (command.kind === 'note.create') length = command.body.length
    else if (command.kind === 'note.change') length = lengthAfter(command.changes)
  }
  return length
}

export function hasTextEdits(pending: PendingNote): boolean {
  return pending.commands.some(writesText)
}

export function writesText(command: NoteCommand): boolean {
  return (
    command.kind === 'note.create' || (command.kind === 'note.change' && !isIdle(command.changes))
  )
}
