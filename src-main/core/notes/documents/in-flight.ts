import type { NoteId } from '../../../../src-shared/basics/ids.ts'

/** The proposer stays within these limits, so that the connection to the leader need not drop messages. */
export const inFlightNotesMax = 256
const inFlightBytesMax = 4 * 1024 * 1024

/** Counts the bytes of each note that are in flight: proposed to the leader, but not applied here yet. */
export class InFlight {
  readonly #byNote = new Map<NoteId, number>()
  #bytes = 0

  get bytes(): number {
    return this.#bytes
  }

  get hasRoom(): boolean {
    return this.#byNote.size < inFlightNotesMax && this.#bytes < inFlightBytesMax
  }

  has(noteId: NoteId): boolean {
    return this.#byNote.has(noteId)
  }

  add(noteId: NoteId, bytes: number): void {
    this.#byNote.set(noteId, (this.#byNote.get(noteId) ?? 0) + bytes)
    this.#bytes += bytes
  }

  remove(noteId: NoteId): void {
    this.#bytes -= this.#byNote.get(noteId) ?? 0
    this.#byNote.delete(noteId)
  }
}
