import { type EvictedNote, loadFromCopy } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Journal, Log, SnapshotReader } from '../../consensus/replica/ports.ts'
import { noteIn, noteKey } from '../../logic/replicated/snapshot-codec.ts'

export interface SnapshotTextsPorts {
  readonly journal: Pick<Journal, 'openSnapshot'>
  readonly log: Log
}

/** The texts of evicted notes in the newest snapshot. A failure is only logged, because the note files may still have them. */
export class SnapshotTexts {
  readonly #ports: SnapshotTextsPorts
  #kept: SnapshotReader | null = null

  constructor(ports: SnapshotTextsPorts) {
    this.#ports = ports
  }

  /** [E15] Another member's snapshot is installed before it replaces the state, whose texts are still those of the former one. */
  async keeping(work: () => Promise<void>): Promise<void> {
    const reader = await this.#ports.journal.openSnapshot()
    this.#kept = reader
    try {
      await work()
    } finally {
      this.#kept = null
      await reader?.close()
    }
  }

  /** Null: the snapshot does not have this version of the note. */
  async one(note: EvictedNote): Promise<Note | null> {
    const find = async function* (reader: SnapshotReader) {
      yield* inRecord(note, await reader.record(noteKey(note.id)))
    }
    for await (const found of this.#reading(find)) return found
    return null
  }

  /** Those that the snapshot has, in one pass over it. */
  each(notes: readonly EvictedNote[]): AsyncIterable<Note> {
    const wanted = new Map(notes.map((note) => [noteKey(note.id), note]))
    return this.#reading(async function* (reader) {
      for await (const { key, bytes } of reader.records()) {
        const note = wanted.get(key)
        if (note !== undefined) yield* inRecord(note, bytes)
      }
    })
  }

  async *#reading(read: (reader: SnapshotReader) => AsyncIterable<Note>): AsyncIterable<Note> {
    try {
      if (this.#kept !== null) return yield* read(this.#kept)
      const reader = await this.#ports.journal.openSnapshot()
      if (reader === null) return
      try {
        yield* read(reader)
      } finally {
        await reader.close()
      }
    } catch (error) {
      this.#ports.log.warn(`app: cannot read note texts from the snapshot: ${String(error)}`)
    }
  }
}

function inRecord(note: EvictedNote, bytes: Uint8Array | null): readonly Note[] {
  const copy = bytes === null ? null : noteIn(bytes)
  const found = copy === null ? null : loadFromCopy(note, copy)
  return found === null ? [] : [found]
}
