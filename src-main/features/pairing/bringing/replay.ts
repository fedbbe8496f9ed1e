/** The commands that bring our versions of a note into the new group. */
import { assert } from '../../../../src-shared/basics/assert.ts'
import type {
  ChangeNote,
  MergedFrom,
  NoteCommand,
} from '../../../../src-shared/notes/replicated/command.ts'
import { withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import {
  type LocalVersion,
  localNote,
  textOfVersions,
} from '../../../core/notes/replaying/local-versions.ts'
import {
  changeCommands,
  queueOf,
  replayVersions,
  type Target,
} from '../../../core/notes/replaying/replay.ts'
import { openDocument } from '../../../logic/edits/opening.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { broughtField } from '../../../storage/history-files/authors.ts'
import type { NoteHistory } from '../../../storage/history-files/note-history.ts'
import type { CommonVersion } from './common-version.ts'
import type { Ours } from './facts.ts'

/** Creates a note that the group does not have. Null if a command is invalid, as for a version that is too large. */
export function replayWhole(target: Target, ours: Ours): PendingNote | null {
  const { shown } = ours
  const { updatedAt } = shown
  const local = localNote(ours)
  const lastAt = local.versions.reduce((last, { at }) => (at > last ? at : last), '')
  const fields = withField(shown.fields, { field: broughtField, value: lastAt })
  const commands = replayVersions(target, { ...shown, fields }, local)
  const dates: NoteCommand = { kind: 'note.dates', ...target, seq: 0, at: updatedAt, updatedAt }
  return queueOf(target, null, commands.length === 1 ? commands : [...commands, dates])
}

interface GroupNote {
  readonly note: Note
  readonly history: NoteHistory
  readonly common: CommonVersion
  /** A change of its text is listed as a conflict, even if the merge finds none. */
  readonly needsReview: boolean
}

interface MergedVersions {
  readonly versions: readonly LocalVersion[]
  readonly conflict?: MergedFrom | undefined
}

/** Adds our versions after `common`, and then `metadata`, to the group's note. Null if a command is invalid, as for a version that is too large. */
export function replaySince(
  target: Target,
  local: readonly LocalVersion[],
  group: GroupNote,
  metadata: readonly NoteCommand[],
): PendingNote | null {
  const { note, history, common } = group
  const text = textOfVersions(local)
  // Edits that were undone again leave no trace in the text, so only their times tell whether the group has them.
  const isTakenBack =
    text === common.text &&
    ![...history.known.values()].some(({ version }) => version.at === local.at(-1)?.at)
  const later = text === note.body && !isTakenBack ? [] : local.slice(common.count)
  const revs = new Map<number, number>()
  const offset = common.rev - (local[common.count - 1] as LocalVersion).rev
  const shared = common.isMerged ? [] : local.slice(0, common.count)
  for (const { rev } of shared) revs.set(rev, rev + offset)
  const haveBothChanged = later.length > 0 && common.text !== note.body
  const merged: MergedVersions = haveBothChanged
    ? mergeVersions(target, later, group, isTakenBack)
    : { versions: later }
  const { versions } = merged
  const conflict = merged.conflict ?? (text === common.text ? undefined : reviewOf(group))
  const start = { rev: note.rev, revs, author: null, at: note.updatedAt }
  const changes = changeCommands(target, versions, start)
  const last = changes.findLastIndex(({ kind }) => kind === 'note.change')
  if (conflict && last >= 0) changes[last] = { ...(changes[last] as ChangeNote), receipt: conflict }
  const steps = [...changes, ...metadata.map((command) => ({ ...command, ...target }))]
  // Older versions must not set the note's date back.
  const at = [note.updatedAt, ...steps.filter(setsUpdatedAt).map(({ at }) => at)].sort().at(-1)
  if (at !== undefined && at !== (steps.findLast(setsUpdatedAt)?.at ?? at)) {
    steps.push({ kind: 'note.dates', ...target, seq: 0, at, updatedAt: at })
  }
  return queueOf(target, note, steps)
}

/** A review finds its two sides by merging again, which shows none here. So the record has none. */
function reviewOf({ note, common, needsReview }: GroupNote): MergedFrom | undefined {
  if (!needsReview) return undefined
  return { base: common.rev, changes: null, over: [common.rev + 1, note.rev] }
}

function setsUpdatedAt({ kind }: NoteCommand): boolean {
  return kind === 'note.change' || kind === 'note.title' || kind === 'note.tags'
}

/** Both groups have changed the text. Each version is merged with the group's text, as offline edits are. */
function mergeVersions(
  target: Target,
  later: readonly LocalVersion[],
  { note, common }: GroupNote,
  isTakenBack: boolean,
): MergedVersions {
  const commands = later.map(({ at, changes }, offset): NoteCommand => {
    return {
      kind: 'note.change',
      ...target,
      seq: offset + 1,
      at,
      base: common.rev + offset,
      changes,
    }
  })
  const start = { base: common.rev, baseText: common.text, sentCount: 0 }
  const pending = { noteId: target.noteId, ...start, commands }
  // If the group has our common version only as part of a merge, its recent changes do not start there. So the texts are compared.
  const recent = common.isMerged ? [] : note.recent
  const result = openDocument({ ...target, note: { ...note, recent }, pending, version: 0 })
  if (result.text === note.body && !isTakenBack) return { versions: [] }
  // The merge has dropped the commands that became empty.
  const merged = result.pending.commands.filter((each) => each.kind === 'note.change')
  let next = 0
  const versions = later.map(({ rev, at, author }) => {
    const command = merged[next]?.at === at ? merged[next++] : undefined
    return { rev, at, author, changes: command?.changes ?? [] }
  })
  assert(next === merged.length, 'a merge keeps the times and the order of its commands')
  const conflict = merged.find(({ receipt }) => receipt !== undefined)?.receipt
  // A record's changes must fit the text at its base.
  const hasSides = conflict === undefined || !common.isMerged
  return { versions, conflict: hasSides ? conflict : { ...conflict, changes: null } }
}
