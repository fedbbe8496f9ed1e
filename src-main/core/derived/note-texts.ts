import { type DataKind, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import {
  type EvictedNote,
  type HeldNote,
  isLoaded,
} from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'

/** Texts that are read from their files at a time. */
export const readAheadMax = 16
/** From this many evicted texts on, `readEvicted` decides how to read them. */
export const manyTextsMin = 512

export interface NoteTextsPorts {
  /** The applied notes. */
  notes(): ReadonlyMap<NoteId, HeldNote>
  /** Null unless the note has pending commands. A version never repeats. */
  pending(id: NoteId): { readonly text: string; readonly version: number } | null
  /** Also of a note whose creation is pending. */
  dataKind(id: NoteId): DataKind | null
  readonly texts: {
    whole(note: EvictedNote): Promise<Note>
    wholeIfReadable(note: EvictedNote): Promise<Note | null>
    readEvicted(notes: readonly EvictedNote[]): AsyncIterable<Note>
  }
}

export interface KeyedText {
  readonly id: NoteId
  /** See `keyOf`. */
  readonly key: string
  readonly text: string
  /** For `asMarkdown`. */
  readonly dataKind: DataKind | null
}

/** The texts as this device shows them, with pending edits. Reading one does not bring it back into memory. */
export class NoteTexts {
  readonly #ports: NoteTextsPorts

  constructor(ports: NoteTextsPorts) {
    this.#ports = ports
  }

  /** Identifies the note's present version: its chain, unless it has pending commands. Null: there is no such note. */
  keyOf(id: NoteId): string | null {
    const pending = this.#ports.pending(id)
    return pending === null ? (this.#ports.notes().get(id)?.chain ?? null) : `~${pending.version}`
  }

  /** Null: the text is evicted, or there is no such note. */
  inMemory(id: NoteId): KeyedText | null {
    const pending = this.#ports.pending(id)
    if (pending !== null)
      return {
        id,
        key: `~${pending.version}`,
        text: pending.text,
        dataKind: this.#ports.dataKind(id),
      }
    const note = this.#ports.notes().get(id)
    return note !== undefined && isLoaded(note) ? toKeyedText(note) : null
  }

  /** Null: there is no such note any more. */
  async read(id: NoteId): Promise<KeyedText | null> {
    const { notes, texts } = this.#ports
    for (;;) {
      const note = this.#findEvicted(id)
      if (note === null) return this.inMemory(id)
      const whole = await texts.wholeIfReadable(note)
      // The disk need not have a version that was replaced or purged meanwhile.
      if (notes().get(id) === note && this.#findEvicted(id) !== null)
        return toKeyedText(whole ?? (await texts.whole(note)))
    }
  }

  /** The texts of those notes that still exist, each once, in any order. */
  async *each(ids: readonly NoteId[]): AsyncIterable<KeyedText> {
    const left = new Set(ids)
    const evicted =
      ids.length < manyTextsMin ? [] : ids.flatMap((id) => this.#findEvicted(id) ?? [])
    if (evicted.length >= manyTextsMin) {
      for await (const note of this.#ports.texts.readEvicted(evicted)) {
        if (this.keyOf(note.id) === note.chain && left.delete(note.id)) yield toKeyedText(note)
      }
    }
    const rest = [...left]
    for (let at = 0; at < rest.length; at += readAheadMax) {
      const batch = rest.slice(at, at + readAheadMax)
      for (const text of await Promise.all(batch.map((id) => this.read(id))))
        if (text !== null) yield text
    }
  }

  #findEvicted(id: NoteId): EvictedNote | null {
    const note = this.#ports.notes().get(id)
    return note === undefined || isLoaded(note) || this.#ports.pending(id) !== null ? null : note
  }
}

function toKeyedText({ id, chain, body, fields }: Note): KeyedText {
  return { id, key: chain, text: body, dataKind: dataKindOf(fields) }
}
