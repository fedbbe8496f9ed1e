import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { type FileNames, type LinkHome, linksIn, pathIn } from '../../../src-shared/files/links.ts'
import { copyString } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'

/** Longer texts (in UTF-16 units) are scanned at most once a second instead of after each keystroke. */
export const eagerScanLengthMax = 65_536

/** How much text, in UTF-16 units, one call of `settle` scans. The text that crosses this limit is scanned whole. */
export const settleLengthMax = 65_536

interface Links {
  readonly home: LinkHome
  readonly links: readonly string[]
}

/** Tracks the files that each note links to, even while its text is out of memory. Does no work while the group has no files. */
export class NoteLinks {
  readonly #areFiles: () => boolean
  readonly #names: () => FileNames
  readonly #loadedNotes: () => Iterable<Note>
  /** Set by the first scan after the group got a file. */
  #isOn = false
  readonly #links = new Map<NoteId, Links>()
  readonly #changed = new Map<NoteId, Note>()
  /** The notes of `#changed` that were not scanned since the last reset. */
  readonly #unseen = new Set<NoteId>()

  /** `loadedNotes`: the notes whose texts are in memory. */
  constructor(areFiles: () => boolean, names: () => FileNames, loadedNotes: () => Iterable<Note>) {
    this.#areFiles = areFiles
    this.#names = names
    this.#loadedNotes = loadedNotes
  }

  /** Call after all notes were replaced, while their texts are in memory. The texts are scanned lazily. */
  reset(): void {
    this.#links.clear()
    this.#changed.clear()
    this.#unseen.clear()
    this.#isOn = this.#areFiles()
    if (!this.#isOn) return
    for (const note of this.#loadedNotes()) {
      this.#changed.set(note.id, note)
      this.#unseen.add(note.id)
    }
  }

  applied(note: Note): void {
    if (this.#areFiles()) this.#changed.set(note.id, note)
  }

  purged(id: NoteId): void {
    this.#changed.delete(id)
    this.#unseen.delete(id)
    this.#links.delete(id)
  }

  /** Scans texts that have changed. False if some are left for another call. */
  settle(): boolean {
    let length = 0
    for (const note of this.#changed.values()) {
      if (length >= settleLengthMax) return false
      length += note.body.length
      this.#scan(note)
    }
    return true
  }

  /** The notes that may link to files. */
  *noteIds(): Iterable<NoteId> {
    // A generator, so that a start, which has no listener yet, scans no text.
    yield* this.#links.keys()
    for (const { id, body } of this.#changed.values()) {
      if (!this.#links.has(id) && this.#names().mayBeLinkedFrom(body)) yield id
    }
  }

  filesOf(id: NoteId): readonly FileRecord[] {
    if (!this.#areFiles()) return []
    if (!this.#isOn) this.reset() // the first file was just added
    const changed = this.#changed.get(id)
    if (
      changed !== undefined &&
      (changed.body.length <= eagerScanLengthMax || this.#unseen.has(id))
    ) {
      this.#unseen.delete(id)
      if (this.#names().mayBeLinkedFrom(changed.body)) this.#scan(changed)
      else this.#links.delete(id)
    }
    const found = this.#links.get(id)
    return found?.links.flatMap((link) => this.#names().find(link, found.home) ?? []) ?? []
  }

  #scan({ id, body, origin }: Note): void {
    this.#changed.delete(id)
    this.#unseen.delete(id)
    // Copied, because a slice would keep the whole text in memory.
    const links = linksIn(body)
      .filter((link) => pathIn(link) !== null)
      .map(copyString)
    if (links.length === 0) this.#links.delete(id)
    else this.#links.set(id, { home: homeOfNote(origin), links })
  }
}
