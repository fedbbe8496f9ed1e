import { type Adapter, Low, Memory } from 'lowdb'
import { assert } from '../../../src-shared/basics/assert.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import type { EvictedNote, HeldNote } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type {
  ConfChangeV2,
  ConfState,
  Entry,
  SnapshotMetadata,
} from '../../consensus/raft/entry.ts'
import type { FrozenState, Machine, StateRecord } from '../../consensus/replica/ports.ts'
import {
  type Applied,
  type Assembled,
  applyEntry,
  applyMembers,
  assemble,
  assemblyAt,
} from '../../logic/replicated/apply-entry.ts'
import type { MovedNote } from '../../logic/replicated/apply-rename.ts'
import type { LogPosition } from '../../logic/replicated/chain.ts'
import { digestHex } from '../../logic/replicated/digest.ts'
import type { MemberChange } from '../../logic/replicated/members/table.ts'
import {
  finishReading,
  readRecord,
  type SnapshotError,
  snapshotReader,
} from '../../logic/replicated/snapshot-codec.ts'
import { exchangeNote, freeze, newState, recount } from '../../logic/replicated/state.ts'
import { noOffload, type Offload, turnLengthMax } from '../../logic/scheduling/offload.ts'
import { type AppliedState, appliedState } from '../../storage/store/applied-state.ts'
import { contextOf, memberChangeOf } from './change-context.ts'
import { allLoaded, frozenRecords } from './frozen-records.ts'
import { type StateHash, StateHashes } from './state-hashes.ts'

export interface MachineEvents {
  /** One committed entry was applied. Each command of a bundle is reported by itself, at its own position, when the state has them all. */
  applied(applied: Applied, at: LogPosition): void
  /** All entries that were committed together are applied. */
  settled(): void
  /** A configuration took effect; the member table is already updated. */
  members(change: MemberChange, confState: ConfState, index: number): void
  /** The whole state was replaced by another member's, as of this index. */
  restored(metadata: SnapshotMetadata): void
  /** An entry has a newer format: applying stops until the app is updated. */
  outdated(version: number, index: number): void
}

/** A restore in progress. The machine keeps its old state until `finish`, which may throw `SnapshotUnreadable`. */
export interface Restoring {
  addRecord(record: StateRecord): void
  finish(metadata: SnapshotMetadata): void
}

/** Loads texts that are not in memory. */
export interface TextLoader {
  /** Loads the note's text into the state; null: already loaded. */
  load(id: NoteId): Promise<void> | null
  /** Returns a note of a frozen state with its text, without changing the current state. */
  whole(note: EvictedNote): Promise<Note>
  /** Keeps the present snapshot readable during `work`. */
  keepingSnapshot?(work: () => Promise<void>): Promise<void>
}

/**
 * The replicated state machine: the notes and the member table. It only adds bookkeeping to `applyEntry`. The state must be the
 * same on every member, so nothing specific to this device may enter it.
 *
 * An entry in a newer format is never skipped or guessed at. Applying stops, but the member keeps storing entries and voting, so
 * that an outdated app does not hold up the group.
 */
export class StateMachine implements Machine {
  readonly #events: MachineEvents
  readonly #offload: Offload
  /** Its data is the applied state, which every view reads. `StateSaver` decides when it is written. */
  readonly db = new Low<AppliedState>(new Memory(), appliedState(newState()))
  readonly #hashes = new StateHashes()
  /** The entry at `index` has a newer format and was not applied. */
  #isWaiting = false
  /** Since the last pause, also of earlier batches: they may share a turn. The smallest change copies its whole text. */
  #copiedLength = 0
  #texts: TextLoader = noneEvicted
  readonly #released = Promise.withResolvers<void>()

  constructor(events: MachineEvents, offload = noOffload) {
    this.#events = events
    this.#offload = offload
  }

  /** To be read, never changed. */
  get state(): AppliedState {
    return this.db.data
  }

  /** Index of the last applied entry, or of the restored snapshot. */
  get index(): number {
    return this.state.index
  }

  /** At a start: begins with the adapter's state, if it has one. Later writes go to this adapter. */
  async load(adapter: Adapter<AppliedState>): Promise<void> {
    this.db.adapter = adapter
    await this.db.read()
    this.#begin(this.state)
  }

  /** At a start: drops a loaded state that does not fit the log. */
  clear(): void {
    this.#begin(appliedState(newState()))
  }

  /** Sets the loader for evicted texts. */
  restIn(texts: TextLoader): void {
    this.#texts = texts
  }

  /** Swaps a note for its evicted or loaded form. */
  exchange(note: HeldNote): void {
    exchangeNote(this.state, note)
  }

  async apply(entries: readonly Entry[]): Promise<void> {
    for (const entry of entries) {
      const assembling = this.#assembling(entry)
      const assembled = assembling === null ? undefined : await assembling
      let applied = this.#apply(entry, assembled)
      while (applied.kind === 'evicted') {
        // Loading may be slow, so let readers see the full effect of the earlier entries meanwhile.
        this.#events.settled()
        await this.#texts.load(applied.noteId)
        for (const id of applied.others ?? []) await this.#texts.load(id)
        applied = this.#apply(entry, assembled)
      }
      if (applied.kind === 'newer') return this.#waitForUpdate(applied.version, entry.index)
      if (applied.kind === 'part') this.state.seriesSeen.add(applied.client)
      if (applied.kind === 'rename') this.#reportMoves(applied.moved, entry)
      if (applied.kind !== 'bundle') this.#report(applied, entry)
      else for (const step of applied.steps()) this.#report(step, step.at)
      if (this.#copiedLength <= turnLengthMax(this.#offload)) continue
      this.#copiedLength = 0
      this.#events.settled()
      await this.#offload.pause()
    }
    this.#events.settled()
  }

  async applyConfChange(entry: Entry, change: ConfChangeV2, confState: ConfState): Promise<void> {
    this.#moveTo(entry)
    this.state.confState = confState
    const context = contextOf(change)
    if (!context.ok) return this.#waitForUpdate(context.error, entry.index)
    const members = memberChangeOf(change, this.state.members)
    applyMembers(this.state, members, context.value, entry.index)
    this.#events.members(members, confState, entry.index)
  }

  /** Verifies the digest in steps, on a frozen copy, so that applying can continue. */
  recount(): Generator<undefined, boolean> {
    return recount(freeze(this.state))
  }

  freeze(): FrozenState {
    return frozenRecords(freeze(this.state), {
      seriesSeen: new Set(this.state.seriesSeen),
      whole: (note) => this.#texts.whole(note),
      offload: this.#offload,
    })
  }

  replacing(work: () => Promise<void>): Promise<void> {
    return this.#texts.keepingSnapshot?.(work) ?? work()
  }

  /** `isLocal`: this device wrote the snapshot, so the digest check is left to a later `recount`. */
  async restore(
    metadata: SnapshotMetadata,
    records: AsyncIterable<StateRecord>,
    isLocal = false,
  ): Promise<void> {
    const restoring = this.restoring(isLocal)
    for await (const record of records) restoring.addRecord(record)
    restoring.finish(metadata)
  }

  /** Like `restore`, but the caller pushes the records one by one. */
  restoring(isLocal = false): Restoring {
    const reading = snapshotReader(isLocal)
    let error: SnapshotError | null = null
    return {
      addRecord: ({ bytes }) => {
        if (bytes === null || error !== null) return
        const read = readRecord(reading, bytes)
        if (!read.ok) error = read.error
      },
      finish: (metadata) => {
        const finished = error === null ? finishReading(reading) : fail(error)
        if (!finished.ok) throw new SnapshotUnreadable(finished.error)
        reading.seen.clear() // the journal keeps `addRecord`, and with it a key for each note
        this.#begin(appliedState(finished.value, metadata))
        this.#events.restored(metadata)
      },
    }
  }

  #begin(state: AppliedState): void {
    this.db.data = state
    this.#hashes.clear()
  }

  /** Ends the wait for an update, so that the member can stop. */
  release(): void {
    this.#released.resolve()
  }

  /** Recent state hashes for comparison with other devices; the current one is last. */
  get hashes(): readonly StateHash[] {
    const now = { index: this.index, hash: digestHex(this.state.digest) }
    return this.#isWaiting || this.index === 0 ? this.#hashes.all : [...this.#hashes.all, now]
  }

  /** Applying has stopped at an entry in a newer format. */
  get isWaiting(): boolean {
    return this.#isWaiting
  }

  #report(applied: Applied, at: LogPosition): void {
    this.#events.applied(applied, at)
    if (applied.kind === 'note') this.#copiedLength += applied.note?.body.length ?? 0
  }

  /** To listeners, each note that a rename has moved looks like an applied command. */
  #reportMoves(moved: readonly MovedNote[], at: LogPosition): void {
    for (const { command, note } of moved) {
      const result = { kind: 'applied', rev: note.rev, index: at.index } as const
      this.#events.applied(
        { kind: 'note', command, result, note, change: null, byRename: true },
        at,
      )
    }
  }

  /** Null unless the entry completes a command that is too long to decode in this thread. */
  #assembling(entry: Entry): Promise<Assembled> | null {
    const assembly = assemblyAt(this.state, entry.data, entry)
    if (assembly === null || assembly.bytes.length < this.#offload.lengthMin) return null
    this.#events.settled()
    return this.#offload.run(assemble, assembly)
  }

  #apply(entry: Entry, assembled?: Assembled): Applied {
    const { index, term } = this.state
    this.#moveTo(entry)
    const applied = applyEntry(this.state, entry.data, entry, assembled)
    if (applied.kind === 'evicted') Object.assign(this.state, { index, term })
    return applied
  }

  #moveTo({ index, term }: LogPosition): void {
    assert(index > this.index, 'entries are applied in order, each once')
    this.#hashes.recordDigest(this.index, this.state.digest)
    this.state.index = index
    this.state.term = term
  }

  async #waitForUpdate(version: number, index: number): Promise<void> {
    this.#isWaiting = true
    this.#events.outdated(version, index)
    await this.#released.promise
    throw new Outdated()
  }
}

/** The snapshot's bytes are intact, but its records cannot be decoded. The member halts. */
export class SnapshotUnreadable extends Error {
  override readonly name = 'SnapshotUnreadable'
  readonly error: SnapshotError

  constructor(error: SnapshotError) {
    super(
      error.kind === 'newer'
        ? `the snapshot has version ${error.version}`
        : `the snapshot cannot be read: ${error.reason}`,
    )
    this.error = error
  }
}

/** Only after `release`: the member is being closed while it waits for an update. */
class Outdated extends Error {
  override readonly name = 'Outdated'
}

/** For a state whose texts are all in memory. */
const noneEvicted: TextLoader = { load: () => null, whole: allLoaded.whole }
