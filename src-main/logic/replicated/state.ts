/** The state that every member derives from the log. Change it through the functions here, which keep its digest up to date. */

import { assert } from '../../../src-shared/basics/assert.ts'
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import type { MemberTable } from '../../../src-shared/members/member.ts'
import { asLoaded, type HeldNote } from '../../../src-shared/notes/evicted-text.ts'
import type { Note, Purged, Series } from '../../../src-shared/notes/replicated/note.ts'
import type { Rename } from '../../../src-shared/notes/replicated/renaming.ts'
import { bundleFormat } from './command-codec.ts'
import {
  addHash,
  addToDigest,
  type Digest,
  fileFingerprint,
  formatFingerprint,
  hashOf,
  memberFingerprint,
  newDigest,
  noteFingerprint,
  purgedFingerprint,
  renameFingerprint,
  seriesFingerprint,
  subtractFromDigest,
  subtractHash,
} from './digest.ts'

export type Format = 1 | 2 | 3 | 4 | 5 | 6

/**
 * The replicated state. The maps are mutated in place but their values are immutable, so a shallow copy (`freeze`) is a
 * consistent snapshot.
 */
export interface NotesState {
  readonly notes: Map<NoteId, HeldNote>
  readonly purged: Map<NoteId, Purged>
  readonly series: Map<DeviceId, Series>
  members: MemberTable
  /** Keyed by `fileKey`. */
  readonly files: Map<string, FileRecord>
  /** The newest format of any entry so far. A device must read it to be a member. */
  format: Format
  /** Oldest first; none in format 1. */
  renames: readonly Rename[]
  readonly digest: Digest
  /** Caches each note's hash, so that subtracting it from the digest needs no second hash. */
  readonly hashes: WeakMap<HeldNote, Digest>
}

export type FrozenNotesState = {
  readonly notes: readonly HeldNote[]
  readonly purged: readonly Purged[]
  readonly series: readonly Series[]
  readonly members: MemberTable
  readonly files: readonly FileRecord[]
  readonly format: Format
  readonly renames: readonly Rename[]
  readonly digest: Digest
}

export function newState(): NotesState {
  return {
    notes: new Map(),
    purged: new Map(),
    series: new Map(),
    members: new Map(),
    files: new Map(),
    format: 1,
    renames: [],
    digest: newDigest(),
    hashes: new WeakMap(),
  }
}

/** Linear in the number of notes; texts are not copied. */
export function freeze(state: NotesState): FrozenNotesState {
  return {
    notes: [...state.notes.values()],
    purged: [...state.purged.values()],
    series: [...state.series.values()],
    members: state.members,
    files: [...state.files.values()],
    format: state.format,
    renames: state.renames,
    digest: state.digest.slice(),
  }
}

/** A state to which entries can be applied without changing this one. */
export function copyState(state: NotesState): NotesState {
  return {
    notes: new Map(state.notes),
    purged: new Map(state.purged),
    series: new Map(state.series),
    members: state.members,
    files: new Map(state.files),
    format: state.format,
    renames: state.renames,
    digest: state.digest.slice(),
    hashes: state.hashes,
  }
}

export function putNote(state: NotesState, note: Note): void {
  removeFromDigest(state, state.notes.get(note.id))
  const hash = hashOf(noteFingerprint(note))
  addHash(state.digest, hash)
  state.hashes.set(note, hash)
  state.notes.set(note.id, note)
}

/** The caller must have loaded the note's text. */
export function loadedNote({ notes }: Pick<NotesState, 'notes'>, id: NoteId): Note | undefined {
  const note = notes.get(id)
  return note === undefined ? undefined : asLoaded(note)
}

/** Swaps a note between its loaded and evicted forms. The digest does not change. */
export function exchangeNote(state: NotesState, note: HeldNote): void {
  const before = state.notes.get(note.id)
  assert(
    before?.chain === note.chain && before.body.length === note.body.length,
    '[W2] a text that rests comes back as it was',
  )
  const hash = state.hashes.get(before)
  if (hash !== undefined) state.hashes.set(note, hash)
  state.notes.set(note.id, note)
}

function removeFromDigest(state: NotesState, note: HeldNote | undefined): void {
  if (note === undefined) return
  subtractHash(state.digest, state.hashes.get(note) ?? hashOf(noteFingerprint(note)))
}

/** Replaces the note by a tombstone. */
export function putPurged(state: NotesState, purged: Purged): void {
  removeFromDigest(state, state.notes.get(purged.id))
  state.notes.delete(purged.id)
  addToDigest(state.digest, purgedFingerprint(purged))
  state.purged.set(purged.id, purged)
}

/** Null deletes the client's series. */
export function putSeries(state: NotesState, client: DeviceId, series: Series | null): void {
  const before = state.series.get(client)
  if (before !== undefined) subtractFromDigest(state.digest, seriesFingerprint(before))
  if (series === null) state.series.delete(client)
  else {
    addToDigest(state.digest, seriesFingerprint(series))
    state.series.set(client, series)
  }
}

/**
 * Call after a purge or a deletion of older versions. An unfinished series holds text of the note, and its device may never return. If
 * it does, it finds the series torn. Earlier formats keep it, as their releases do.
 */
export function eraseSeriesOf(state: NotesState, id: NoteId): void {
  if (state.format < bundleFormat) return
  for (const { client, noteId } of [...state.series.values()]) {
    if (noteId === id) putSeries(state, client, null)
  }
}

export function putFile(state: NotesState, file: FileRecord): void {
  const key = fileKey(file)
  const before = state.files.get(key)
  if (before !== undefined) subtractFromDigest(state.digest, fileFingerprint(before))
  addToDigest(state.digest, fileFingerprint(file))
  state.files.set(key, file)
}

export function putMembers(state: NotesState, members: MemberTable): void {
  for (const member of state.members.values()) {
    if (members.get(member.id) !== member)
      subtractFromDigest(state.digest, memberFingerprint(member))
  }
  for (const member of members.values()) {
    if (state.members.get(member.id) !== member)
      addToDigest(state.digest, memberFingerprint(member))
  }
  state.members = members
}

/** A group never goes back to an older format. */
export function switchToFormat(state: NotesState, format: Format): void {
  if (format <= state.format) return
  if (state.format > 1) subtractFromDigest(state.digest, formatFingerprint(state.format))
  addToDigest(state.digest, formatFingerprint(format))
  state.format = format
}

export function putRenames(state: NotesState, renames: readonly Rename[]): void {
  for (const rename of state.renames) {
    if (!renames.includes(rename)) subtractFromDigest(state.digest, renameFingerprint(rename))
  }
  for (const rename of renames) {
    if (!state.renames.includes(rename)) addToDigest(state.digest, renameFingerprint(rename))
  }
  state.renames = renames
}

/** Recomputes the digest, yielding between records, and returns whether it matches. Detects corruption in memory or on disk. */
export function* recount(frozen: FrozenNotesState): Generator<undefined, boolean> {
  const digest = newDigest()
  for (const note of frozen.notes) {
    addToDigest(digest, noteFingerprint(note))
    yield
  }
  for (const purged of frozen.purged) addToDigest(digest, purgedFingerprint(purged))
  for (const series of frozen.series) addToDigest(digest, seriesFingerprint(series))
  for (const member of frozen.members.values()) addToDigest(digest, memberFingerprint(member))
  if (frozen.format > 1) addToDigest(digest, formatFingerprint(frozen.format))
  for (const rename of frozen.renames) addToDigest(digest, renameFingerprint(rename))
  for (const file of frozen.files) {
    addToDigest(digest, fileFingerprint(file))
    yield
  }
  return digest.every((word, at) => word === frozen.digest[at])
}
