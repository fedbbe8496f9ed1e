import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import {
  asEvicted,
  type EvictedNote,
  type HeldNote,
  isLoaded,
  loadFromCopy,
} from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Journal } from '../../consensus/replica/ports.ts'
import { touchedAt } from '../../logic/replicated/purging.ts'
import { loadedNote } from '../../logic/replicated/state.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import type { NoteStore } from '../../storage/store/note-store.ts'
import type { HostPorts } from '../ports/host-ports.ts'
import type { StateMachine, TextLoader } from './machine.ts'
import { SnapshotTexts } from './snapshot-texts.ts'

/** Interval between scans for unused texts. */
export const pollMs = 30_000
/** A text stays in memory this long after its last use. */
export const idleMs = 300_000
/** No text is evicted while all loaded texts together have at most this many UTF-16 units. */
export const loadedLengthMax = 1024 * 1024
/** Other work gets a turn this often while texts are evicted. */
const sliceMs = 8
/** Reading a note's file costs as much as passing this many notes in the snapshot. */
const notesPerFileRead = 16
/** Note files that are read at a time. */
const readersMax = 8
/** After a crash during an import or a catch-up, thousands of files can be missing. */
const loggedRepairsMax = 10

export interface TextEvictionPorts extends HostPorts<'clock' | 'log'> {
  readonly machine: StateMachine
  readonly store: Pick<NoteStore, 'holds' | 'read' | 'reflect'>
  readonly journal: Pick<Journal, 'openSnapshot'>
  /** Index of the newest durable snapshot. */
  snapshotIndex(): number
  /** The note is being edited here, or has pending commands. */
  isOpen(id: NoteId): boolean
  /** No copy of a text is readable, or an assertion failed. */
  failed(error: unknown): void
  /** Default: the production limits. */
  readonly limits?: TextLimits
}

/** Eviction thresholds. Only tests lower them. */
export interface TextLimits {
  readonly pollMs: number
  readonly idleMs: number
  readonly loadedLengthMax: number
}

const realLimits: TextLimits = { pollMs, idleMs, loadedLengthMax }

/**
 * Evicts unused texts from memory, and loads them on demand.
 *
 * [E15] A text is evicted only if both the newest snapshot and the note's own file hold its current version. A loaded copy must
 * match the note's chain. A file that does not match is rewritten from the snapshot; if neither matches, the member halts.
 */
export class TextEviction implements TextLoader {
  readonly #ports: TextEvictionPorts
  readonly #limits: TextLimits
  readonly #snapshot: SnapshotTexts
  readonly #usedAt = new Map<NoteId, number>()
  #allUsedAt = Number.NEGATIVE_INFINITY
  /** Loaded texts, for frozen states that still hold the evicted note: the disk may have a newer version by now. */
  readonly #loaded = new WeakMap<EvictedNote, Note>()
  #stopClock: (() => void) | null = null
  #isScanning = false
  #repairs = 0

  constructor(ports: TextEvictionPorts) {
    this.#ports = ports
    this.#limits = ports.limits ?? realLimits
    this.#snapshot = new SnapshotTexts(ports)
  }

  start(): void {
    const { clock, failed } = this.#ports
    this.#stopClock = clock.every(this.#limits.pollMs, () => {
      this.evictIdle().catch(failed)
    })
  }

  /** Stops evicting. */
  stop(): void {
    this.#stopClock?.()
    this.#stopClock = null
  }

  /** Null: there is nothing to wait for. Afterwards the text stays for `idleMs` at least. */
  load(id: NoteId): Promise<void> | null {
    this.#usedAt.set(id, this.#ports.clock.now())
    const note = this.#notes.get(id)
    return note === undefined || isLoaded(note) ? null : this.#load(note)
  }

  async note(id: NoteId): Promise<Note | undefined> {
    await this.load(id)
    return loadedNote(this.#ports.machine.state, id)
  }

  /** Loads all texts. They stay for `idleMs` at least. */
  async loadAll(): Promise<void> {
    for (;;) {
      this.#allUsedAt = this.#ports.clock.now()
      const evicted = [...this.#notes.values()].filter((note) => !isLoaded(note)) as EvictedNote[]
      if (evicted.length === 0) return
      const byId = new Map(evicted.map((note) => [note.id, note]))
      for await (const found of this.#snapshot.each(evicted)) {
        this.#restoreText(byId.get(found.id) as EvictedNote, found)
      }
      for (const note of evicted) if (this.#notes.get(note.id) === note) await this.#load(note)
    }
  }

  async whole(note: EvictedNote): Promise<Note> {
    return (await this.wholeIfReadable(note)) ?? this.#failUnreadable(note)
  }

  /**
   * Like `whole` for many notes, in any order. A note that has left the state meanwhile, by an edit or a purge, may be
   * missing.
   */
  async *readEvicted(notes: readonly EvictedNote[]): AsyncIterable<Note> {
    const left = new Map(notes.map((note) => [note.id, note]))
    if (notes.length > readersMax && notes.length * notesPerFileRead > this.#notes.size) {
      for await (const found of this.#snapshot.each(notes)) if (left.delete(found.id)) yield found
    }
    const read = async (note: EvictedNote) =>
      (await this.wholeIfReadable(note)) ??
      (this.#notes.get(note.id) === note ? this.#failUnreadable(note) : [])
    const rest = [...left.values()]
    for (let at = 0; at < rest.length; at += readersMax) {
      yield* (await Promise.all(rest.slice(at, at + readersMax).map(read))).flat()
    }
  }

  keepingSnapshot(work: () => Promise<void>): Promise<void> {
    return this.#snapshot.keeping(work)
  }

  /** For a backup, which goes on without the note. */
  async wholeIfReadable(note: EvictedNote): Promise<Note | null> {
    return this.#loaded.get(note) ?? this.#read(note)
  }

  /** For the store, when a note's file is missing or damaged. */
  fromSnapshot(note: EvictedNote): Promise<Note | null> {
    return this.#snapshot.one(note)
  }

  /** Evicts texts that were not used for `idleMs`. */
  async evictIdle(): Promise<void> {
    if (this.#isScanning) return
    this.#isScanning = true
    const { clock, log, machine } = this.#ports
    const slice = timeSlices(clock, sliceMs, () => sleep(clock))
    let count = 0
    for (const [id, at] of this.#usedAt) if (this.#isLongAgo(at)) this.#usedAt.delete(id)
    let length = 0
    for (const { body } of this.#notes.values()) if (typeof body === 'string') length += body.length
    for (const id of [...this.#notes.keys()]) {
      if (length <= this.#limits.loadedLengthMax || this.#stopClock === null) break
      const note = this.#notes.get(id)
      if (note === undefined || !isLoaded(note) || !this.#mayEvict(note)) continue
      machine.exchange(asEvicted(note))
      length -= note.body.length
      count++
      await slice()
    }
    if (count > 0) log.info(`app: unloaded ${count} idle note texts from memory`)
    this.#isScanning = false
  }

  get #notes(): ReadonlyMap<NoteId, HeldNote> {
    return this.#ports.machine.state.notes
  }

  #mayEvict(note: Note): boolean {
    const { store, snapshotIndex, isOpen } = this.#ports
    const usedAt = this.#usedAt.get(note.id) ?? Number.NEGATIVE_INFINITY
    if (!this.#isLongAgo(usedAt) || !this.#isLongAgo(this.#allUsedAt)) return false
    return !isOpen(note.id) && touchedAt(note) <= snapshotIndex() && store.holds(note)
  }

  #isLongAgo(at: number): boolean {
    return this.#ports.clock.now() - at >= this.#limits.idleMs
  }

  async #load(note: EvictedNote): Promise<void> {
    const found = await this.#read(note)
    // Meanwhile the state may have been replaced, or another caller may have loaded the text.
    if (this.#notes.get(note.id) !== note) return
    this.#restoreText(note, found ?? this.#failUnreadable(note))
  }

  #restoreText(note: EvictedNote, found: Note): void {
    this.#loaded.set(note, found)
    if (this.#notes.get(note.id) === note) this.#ports.machine.exchange(found)
  }

  /** Null: neither the note's file nor the snapshot has the text. */
  async #read(note: EvictedNote): Promise<Note | null> {
    const { store, log } = this.#ports
    const stored = await store.read(note.id)
    const inFile = stored === null ? null : loadFromCopy(note, stored.note)
    if (inFile !== null) return inFile
    const found = await this.#snapshot.one(note)
    if (found === null) return null
    if (++this.#repairs <= loggedRepairsMax) {
      log.info(`app: the file of note ${note.id} is missing or differs; using the snapshot`)
    }
    if (this.#notes.get(note.id) === note) store.reflect(found)
    return found
  }

  #failUnreadable(note: EvictedNote): never {
    const { id } = note
    const reason = 'it cannot be read, and neither can the snapshot that has the same text'
    const failure = new DiskFailed('broken', `notes/${id}.json`, reason)
    // A version that has left the state may have left the disk too.
    if (this.#notes.get(id)?.chain === note.chain) this.#ports.failed(failure)
    throw failure
  }
}
