/**
 * The replicated state machine for notes. Every member runs it over the same log, so it is deterministic, reads no clock and does
 * not throw for an invalid command. It never merges.
 *
 * [A1] A command is applied only if its seq is the client's last seq on this note + 1. Only an applied command consumes a seq.
 * [A2] A text change applies only to the revision that it was made for, and creates the next revision.
 * [A3] A purged id is never used for a note again.
 * [A4] `recent` ends at `rev` and has no gap.
 */
import { assert } from '../../../src-shared/basics/assert.ts'
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import type {
  ChangeNote,
  CreateNote,
  DateNote,
  EditTags,
  NoteCommand,
  Resolution,
  ResolveConflict,
  Result,
  SetTitle,
} from '../../../src-shared/notes/replicated/command.ts'
import { validateCommand } from '../../../src-shared/notes/replicated/command-check.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { forgetting } from '../../../src-shared/notes/replicated/forgetting.ts'
import {
  conflictRecordsLengthMax,
  conflictRecordsMax,
  mergedBodyBytesMax,
  mergedTagsMax,
  recentChangesMax,
  recentLengthMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import type {
  AppliedChange,
  ConflictRecord,
  LastSeq,
  Note,
} from '../../../src-shared/notes/replicated/note.ts'
import {
  misfit,
  removedTextOf,
  splice,
  weightOf,
} from '../../../src-shared/notes/replicated/splice.ts'
import { chainAfter, chainStart, type LogPosition } from './chain.ts'
import { isTombstoned } from './members/table.ts'
import { changedSinceSeen, isChangedByOthers, remainsOf } from './purging.ts'
import { eraseSeriesOf, loadedNote, type NotesState, putNote, putPurged } from './state.ts'

export interface AppliedNote {
  readonly result: Result
  /** The note afterwards; null when there is none. */
  readonly note: Note | null
  /** What happened to the text, if anything. */
  readonly change: AppliedChange | null
}

/** Mutates `state`. The cost does not depend on the number of notes. `seen`: the log index that the author had seen, from format 2 on. */
export function applyNote(
  state: NotesState,
  command: NoteCommand,
  at: LogPosition,
  seen?: number,
): AppliedNote {
  const note = loadedNote(state, command.noteId) ?? null
  if (command.kind === 'note.purge') {
    const error = checkCommand(state, note, command)
    if (error !== null) return { result: error, note, change: null }
    const { noteId: id, client, seq } = command
    if (note !== null && seen !== undefined && isChangedByOthers(note, client, seen)) {
      return { result: invalid(changedSinceSeen), note, change: null }
    }
    const remains = note !== null && state.format >= 4 ? remainsOf(note) : {}
    putPurged(state, { id, index: at.index, client, seq, ...remains })
    eraseSeriesOf(state, id)
    const rev = note?.rev ?? 0
    return { result: { kind: 'applied', rev, index: at.index }, note: null, change: null }
  }
  const applied = resultOf(state, note, command, at)
  if (applied.result.kind !== 'applied') return applied
  putNote(state, applied.note as Note)
  if (command.kind === 'note.forget') eraseSeriesOf(state, command.noteId)
  return applied
}

type Group = Pick<NotesState, 'members' | 'purged'>

/** What a command would do to `note`. It changes no state, and rejects a purge. */
export function resultOf(
  group: Group,
  note: Note | null,
  command: NoteCommand,
  at: LogPosition,
): AppliedNote {
  const after = checkCommand(group, note, command) ?? effectOf(note, command, at)
  if (after.kind !== 'done') return { result: after, note, change: null }
  const { rev } = after.note
  return {
    result: { kind: 'applied', rev, index: at.index },
    note: after.note,
    change: after.change,
  }
}

/** The checks that all kinds of command share. */
function checkCommand(state: Group, note: Note | null, command: NoteCommand): Result | null {
  const { client, seq } = command
  if (isTombstoned(state.members, client)) return { kind: 'removed' }
  const purged = state.purged.get(command.noteId)
  if (purged !== undefined) {
    const isRepeat = command.kind === 'note.purge' && purged.client === client && purged.seq === seq
    return isRepeat ? { kind: 'duplicate', rev: 0, index: purged.index } : { kind: 'no-note' }
  }
  const last = note?.seqs[client]
  const expected = (last?.seq ?? 0) + 1
  if (last !== undefined && seq < expected) {
    return { kind: 'duplicate', rev: last.rev, index: last.index }
  }
  if (seq > expected) return { kind: 'gap', expected }
  if (note === null && command.kind !== 'note.create') return { kind: 'no-note' }
  if (note !== null && command.kind === 'note.create') return invalid('the note exists')
  const error = validateCommand(command)
  return error === null ? null : invalid(error)
}

type Effect =
  | { readonly kind: 'done'; readonly note: Note; readonly change: AppliedChange | null }
  | Extract<Result, { readonly kind: 'invalid' | 'stale' }>

function invalid(reason: string): Extract<Result, { readonly kind: 'invalid' }> {
  return { kind: 'invalid', reason }
}

function effectOf(note: Note | null, command: NoteCommand, at: LogPosition): Effect {
  if (command.kind === 'note.create') return done(createNote(command, at))
  assert(note !== null, 'only a creation meets no note')
  switch (command.kind) {
    case 'note.change':
      return changeText(note, command, at)
    case 'note.title':
      return done(setTitle(note, command, at))
    case 'note.resolve':
      return resolve(note, command, at)
    case 'note.tags':
      return editTags(note, command, at)
    case 'note.set':
      return done(applyPatch(note, command, at, { fields: withField(note.fields, command) }))
    case 'note.dates':
      return done(setDates(note, command, at))
    case 'note.origin':
      return done(applyPatch(note, command, at, { origin: command.origin }))
    case 'note.forget': {
      const patch = forgetting(note, command)
      return typeof patch === 'string' ? invalid(patch) : done(applyPatch(note, command, at, patch))
    }
    case 'note.trash':
    case 'note.restore':
      return done(applyPatch(note, command, at, { trashed: command.kind === 'note.trash' }))
    case 'note.purge':
      return invalid('a permanent deletion cannot be applied as an edit')
  }
}

function done(note: Note): Effect {
  return { kind: 'done', note, change: null }
}

function createNote(command: CreateNote, at: LogPosition): Note {
  return {
    id: command.noteId,
    rev: 1,
    index: at.index,
    title: command.title,
    body: command.body,
    tags: sortedTags(command.tags),
    fields: command.fields,
    trashed: false,
    createdAt: command.createdAt ?? command.at,
    updatedAt: command.updatedAt ?? command.at,
    origin: command.origin,
    seqs: { [command.client]: lastOf(command, 1, at) },
    recent: [],
    conflicts: [],
    chain: chainAfter(chainStart, command, at),
  }
}

/** The first resolution in the log wins; later ones are refused with this reason. */
export const reviewedAlready = 'it was reviewed already'

function changeText(note: Note, command: ChangeNote, at: LogPosition): Effect {
  if (command.resolves !== undefined && conflictRecordOf(note, command.resolves) === undefined) {
    return invalid(reviewedAlready)
  }
  if (command.base !== note.rev) return { kind: 'stale', rev: note.rev }
  const error = misfit(command.changes, note.body)
  if (error !== null) return invalid(error)
  const body = splice(note.body, command.changes)
  const isGrown = body.length > note.body.length
  if (isGrown && !fitsInBytes(body, mergedBodyBytesMax)) return invalid('the text grows too long')
  const change: AppliedChange = {
    rev: note.rev + 1,
    index: at.index,
    term: at.term,
    client: command.client,
    seq: command.seq,
    at: command.at,
    changes: command.changes,
    removed: removedTextOf(note.body, command.changes),
  }
  const changed: Note = {
    ...note,
    rev: change.rev,
    index: at.index,
    body,
    updatedAt: command.at,
    seqs: { ...note.seqs, [command.client]: lastOf(command, change.rev, at) },
    recent: withRecent(note.recent, change),
    conflicts: conflictRecordsAfter(note, command, at),
    chain: chainAfter(note.chain, command, at),
  }
  return { kind: 'done', note: changed, change }
}

/** Applies a metadata patch. A command that changes nothing only consumes its seq. */
function applyPatch(note: Note, command: NoteCommand, at: LogPosition, patch: Partial<Note>): Note {
  const seqs = { ...note.seqs, [command.client]: lastOf(command, note.rev, at) }
  const isChanged = (Object.keys(patch) as (keyof Note)[]).some(
    (field) => field !== 'updatedAt' && patch[field] !== note[field],
  )
  if (!isChanged) return { ...note, seqs }
  return { ...note, ...patch, seqs, index: at.index, chain: chainAfter(note.chain, command, at) }
}

/** Overwriting a title that the command's author had not seen creates a conflict record. */
function setTitle(note: Note, command: SetTitle, at: LogPosition): Note {
  const { title, before, client } = command
  const patch = { title, updatedAt: command.at }
  const isSeen = note.title === before || note.title === title
  if (isSeen || note.title === null) return applyPatch(note, command, at, patch)
  const { rev, title: lost } = note
  const conflict = { kind: 'title', rev, index: at.index, client, at: command.at, lost } as const
  const others = note.conflicts.filter(({ kind }) => kind !== 'title')
  return applyPatch(note, command, at, {
    ...patch,
    conflicts: trimConflicts([...others, conflict]),
  })
}

function resolve(note: Note, command: ResolveConflict, at: LogPosition): Effect {
  const conflict = conflictRecordOf(note, command)
  if (conflict === undefined) return invalid(reviewedAlready)
  const conflicts = note.conflicts.filter((each) => each !== conflict)
  const restoresTitle = conflict.kind === 'title' && command.as === 'theirs'
  const title = restoresTitle ? { title: conflict.lost, updatedAt: command.at } : {}
  return done(applyPatch(note, command, at, { conflicts, ...title }))
}

function conflictRecordOf(note: Note, resolution: Resolution): ConflictRecord | undefined {
  return note.conflicts.find(({ index }) => index === resolution.receipt)
}

function conflictRecordsAfter(
  note: Note,
  command: ChangeNote,
  at: LogPosition,
): readonly ConflictRecord[] {
  const { receipt: conflict, resolves, client } = command
  if (conflict === undefined && resolves === undefined) return note.conflicts
  const open = note.conflicts.filter(({ index }) => index !== resolves?.receipt)
  if (conflict === undefined) return open
  const made = { rev: note.rev + 1, index: at.index, client, at: command.at }
  return trimConflicts([...open, { kind: 'text', ...made, ...conflict }])
}

/** Drops the oldest conflicts until both limits hold. The merged edits stay in the text and the history. */
function trimConflicts(conflicts: readonly ConflictRecord[]): readonly ConflictRecord[] {
  let length = 0
  let from = conflicts.length
  while (from > 0 && conflicts.length - from < conflictRecordsMax) {
    const conflict = conflicts[from - 1] as ConflictRecord
    length += conflict.kind === 'text' && conflict.changes !== null ? weightOf(conflict.changes) : 0
    if (length > conflictRecordsLengthMax) break
    from--
  }
  return conflicts.slice(from)
}

/** Unlike in other commands, a change of `updatedAt` alone counts, and the command's own time is not used for it. */
function setDates(note: Note, command: DateNote, at: LogPosition): Note {
  const { createdAt = note.createdAt, updatedAt = note.updatedAt } = command
  const isChanged = createdAt !== note.createdAt || updatedAt !== note.updatedAt
  const same = applyPatch(note, command, at, {})
  if (!isChanged) return same
  const chain = chainAfter(note.chain, command, at)
  return { ...same, createdAt, updatedAt, index: at.index, chain }
}

/** Tags are a set, so concurrent additions and removals all apply. Within one command, adding wins. */
function editTags(note: Note, command: EditTags, at: LogPosition): Effect {
  const tags = editedTags(note.tags, command)
  if (tags.length > mergedTagsMax) return invalid('too many tags')
  if (areSame(tags, note.tags)) return done(applyPatch(note, command, at, {}))
  return done(applyPatch(note, command, at, { tags, updatedAt: command.at }))
}

export function editedTags(
  tags: readonly string[],
  edit: Pick<EditTags, 'add' | 'remove'>,
): readonly string[] {
  const edited = new Set(tags)
  for (const tag of edit.remove) edited.delete(tag)
  for (const tag of edit.add) edited.add(tag)
  return sortedTags([...edited])
}

/** Sorted by code unit, which does not depend on the locale, and without duplicates. */
export function sortedTags(tags: readonly string[]): readonly string[] {
  return [...new Set(tags)].sort()
}

function areSame(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((tag, at) => tag === other[at])
}

function lastOf(command: NoteCommand, rev: number, at: LogPosition): LastSeq {
  return { seq: command.seq, at: command.at, rev, index: at.index }
}

/** Caches the total weight of each ring, so that adding a change does not sum the ring again. */
const ringWeights = new WeakMap<readonly AppliedChange[], number>()

/** Appends a change and drops the oldest until both limits hold. A change above the limit leaves the ring empty. */
function withRecent(
  recent: readonly AppliedChange[],
  change: AppliedChange,
): readonly AppliedChange[] {
  const ring = [...recent, change]
  let weight = ringWeights.get(recent) ?? recent.reduce((sum, each) => sum + weightIn(each), 0)
  weight += weightIn(change)
  let from = 0
  while (ring.length - from > recentChangesMax || weight > recentLengthMax) {
    weight -= weightIn(ring[from++] as AppliedChange)
  }
  const retained = from === 0 ? ring : ring.slice(from)
  ringWeights.set(retained, weight)
  return retained
}

function weightIn({ removed, changes }: AppliedChange): number {
  return removed.length + weightOf(changes)
}
