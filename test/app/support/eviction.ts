import type { Entry } from '../../../src-main/consensus/raft/entry.ts'
import { emptyConfState } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { type Recovery, recover } from '../../../src-main/core/data-dir/recover.ts'
import { StateMachine } from '../../../src-main/core/state/machine.ts'
import {
  pollMs,
  TextEviction,
  type TextLimits,
} from '../../../src-main/core/state/text-eviction.ts'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { type NotesState, newState } from '../../../src-main/logic/replicated/state.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const log = { debug() {}, info() {}, warn() {}, error() {} }
export const at = '2030-01-01T00:00:00.000Z'

/** A state machine that evicts texts to its files, beside a reference state that keeps all texts in memory. */
export class EvictionBench {
  disk = new LyingDisk()
  version = '1.0.0'
  /** The index that the last start began with, before it replayed the log. */
  startedAt = 0
  readonly clock = new ManualClock()
  readonly witness: NotesState = newState()
  readonly failures: unknown[] = []
  readonly open = new Set<string>()
  readonly #limits: TextLimits
  #files: Recovery | null = null
  machine = newMachine()
  texts: TextEviction

  private constructor(limits: TextLimits) {
    this.#limits = limits
    this.texts = new TextEviction({ ...this.#ports(), limits })
  }

  static async begin(
    limits: TextLimits = { pollMs, idleMs: 0, loadedLengthMax: 0 },
  ): Promise<EvictionBench> {
    const bench = new EvictionBench(limits)
    await bench.start()
    return bench
  }

  get files(): Recovery {
    if (this.#files === null) throw new Error('it is not open')
    return this.#files
  }

  async start(): Promise<void> {
    const { disk, clock } = this
    this.machine = newMachine()
    const recovered = await recover({
      disk,
      clock,
      random: seededRandom(1),
      log,
      machine: this.machine,
      version: this.version,
    })
    if (!recovered.ok) throw new Error(recovered.error.message)
    this.#files = recovered.value
    const { storage, store } = recovered.value
    this.texts = new TextEviction({ ...this.#ports(), limits: this.#limits })
    this.machine.restIn(this.texts)
    store.repairFrom((note) => this.texts.fromSnapshot(note))
    this.startedAt = this.machine.index
    const last = storage.lastIndex()
    if (last > this.machine.index) {
      const after = storage.entries(this.machine.index + 1, last + 1, Number.POSITIVE_INFINITY)
      if (after.ok) await this.machine.apply(after.value)
    }
    store.reconcile(this.machine.state.notes.values(), this.machine.index)
    this.texts.start()
  }

  async restart(): Promise<void> {
    const { store, outbox, journal, peerRecords, hints } = this.files
    this.texts.stop()
    await Promise.all([store.close(), outbox.close(), peerRecords.close(), hints.close()])
    await journal.close()
    await this.start()
  }

  /** Starts again on what a crash or damage has left. */
  async startOn(disk: LyingDisk): Promise<void> {
    this.texts.stop()
    this.disk = disk
    await this.start()
  }

  entriesOf(...commands: readonly NoteCommand[]): Entry[] {
    let index = this.files.storage.lastIndex()
    return commands.flatMap((command) => {
      const encoded = encodeCommand(command)
      if (!encoded.ok) throw new Error(encoded.error.kind)
      return encoded.value.map((data): Entry => {
        return { type: 'EntryNormal', term: 1, index: ++index, data }
      })
    })
  }

  async append(entries: readonly Entry[], commit = entries.at(-1)?.index ?? 0): Promise<void> {
    const { journal, storage } = this.files
    await journal.save({ term: 1, vote: 1n, commit }, entries)
    storage.append(entries)
    await this.machine.apply(entries)
    for (const entry of entries) applyEntry(this.witness, entry.data, entry)
  }

  async run(...commands: readonly NoteCommand[]): Promise<void> {
    await this.append(this.entriesOf(...commands))
    const { store } = this.files
    const { index } = this.machine
    for (const { noteId } of commands) {
      const note = this.machine.state.notes.get(noteId)
      if (note === undefined) await this.files.stateFile.remove()
      if (note === undefined) store.onPurged(noteId, index)
      else if (isLoaded(note)) store.reflect(note)
    }
  }

  async snapshot(): Promise<void> {
    const { journal, storage } = this.files
    const { index } = this.machine
    if (index <= storage.snapshotMetadata().index) return
    const confState = { ...emptyConfState, voters: [1n] }
    await journal.saveSnapshot({ index, term: 1, confState }, this.machine.freeze(), 0)
    storage.createSnapshot(index, confState, null)
  }

  /** Everything is on the disk, and nobody needed anything for a while. */
  async settle(): Promise<void> {
    await this.snapshot()
    await this.files.store.flush()
    this.clock.advance(this.#limits.idleMs)
    await this.texts.evictIdle()
  }

  evicted(): string[] {
    const notes = [...this.machine.state.notes.values()]
    return notes.filter((note) => !isLoaded(note)).map(({ id }) => id)
  }

  #ports() {
    return {
      machine: this.machine,
      store: {
        holds: (note) => this.files.store.holds(note),
        read: (id) => this.files.store.read(id),
        reflect: (note) => this.files.store.reflect(note),
      },
      journal: { openSnapshot: () => this.files.journal.openSnapshot() },
      snapshotIndex: () => this.files.storage.snapshotMetadata().index,
      isOpen: (id) => this.open.has(id),
      failed: (error) => this.failures.push(error),
      clock: this.clock,
      log,
    } satisfies ConstructorParameters<typeof TextEviction>[0]
  }
}

function newMachine(): StateMachine {
  return new StateMachine({
    applied: () => undefined,
    settled: () => undefined,
    members: () => undefined,
    restored: () => undefined,
    outdated: () => undefined,
  })
}
