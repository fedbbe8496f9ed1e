import { dataKindOf } from '../../../src-shared/base/data-kind.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { FileNames, LinkHome } from '../../../src-shared/files/links.ts'
import {
  type EvictedNote,
  fileLinksIn,
  type HeldNote,
  isLoaded,
} from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { homeOfNote } from '../notes/note-home.ts'

/** Longer texts (in UTF-16 units) are scanned at most once a second instead of after each keystroke. */
export const eagerScanLengthMax = 65_536

/** How much text, in UTF-16 units, one call of `settle` scans. The text that crosses this limit is scanned whole. */
const settleLengthMax = 65_536

interface Links {
  readonly home: LinkHome
  readonly links: readonly string[]
  /** What the links meant when they were last resolved. A search asks for them at each key. */
  resolved?: { readonly names: WeakRef<FileNames>; readonly files: readonly FileRecord[] }
}

/** Tracks the files that each note links to, even while its text is out of memory. Does no work while the group has no files. */
export class NoteLinks {
  readonly #areFiles: () => boolean
  readonly #names: () => FileNames
  readonly #notes: () => Iterable<HeldNote>
  /** Set by the first scan after the group got a file. */
  #isOn = false
  readonly #links = new Map<NoteId, Links>()
  readonly #changed = new Map<NoteId, Note>()
  /** The notes of `#changed` that were not scanned since the last reset. */
  readonly #unseen = new Set<NoteId>()
  /** Evicted notes without known links. They may still link to a file whose name has no ending. */
  #unsure: EvictedNote[] = []

  constructor(areFiles: () => boolean, names: () => FileNames, notes: () => Iterable<HeldNote>) {
    this.#areFiles = areFiles
    this.#names = names
    this.#notes = notes
  }

  /** Call after all notes were loaded or replaced. The texts are scanned lazily. */
  reset(): void {
    this.#links.clear()
    this.#changed.clear()
    this.#unseen.clear()
    this.#unsure = []
    this.#isOn = this.#areFiles()
    if (!this.#isOn) return
    for (const note of this.#notes()) {
      if (isLoaded(note)) {
        this.#changed.set(note.id, note)
        this.#unseen.add(note.id)
      } else if (note.body.fileLinks.length === 0) this.#unsure.push(note)
      else this.#links.set(note.id, { home: homeOfNote(note.origin), links: note.body.fileLinks })
    }
  }

  /** The evicted notes that must be read and passed to `scan`; each is returned once. */
  takeUnsure(): readonly EvictedNote[] {
    return this.#unsure.length > 0 && this.#names().mayBeLinkedFrom('')
      ? this.#unsure.splice(0)
      : []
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
      this.scan(note)
    }
    return true
  }

  /** The notes that may link to files. */
  *noteIds(): Iterable<NoteId> {
    // A generator, so that a start, which has no listener yet, scans no text.
    if (!this.#isOn) this.reset() // the first file may have come since the notes were loaded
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
      if (this.#names().mayBeLinkedFrom(changed.body)) this.scan(changed)
      else this.#links.delete(id)
    }
    const found = this.#links.get(id)
    if (found === undefined) return []
    const names = this.#names()
    if (found.resolved?.names.deref() !== names) {
      const files = found.links.flatMap((link) => names.find(link, found.home) ?? [])
      found.resolved = { names: new WeakRef(names), files }
    }
    return found.resolved.files
  }

  scan({ id, body, origin, fields }: Note): void {
    this.#changed.delete(id)
    this.#unseen.delete(id)
    const links = fileLinksIn(asMarkdown(dataKindOf(fields), body))
    if (links.length === 0) this.#links.delete(id)
    else this.#links.set(id, { home: homeOfNote(origin), links })
  }
}
