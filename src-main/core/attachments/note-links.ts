/**
 * Tracks the files that each note's committed text links to, even while that text is evicted from memory. Changed texts are scanned lazily,
 * and no work is done while the group has no files.
 */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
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

/** How much text, in UTF-16 units, one call of `scanChanged` scans. The text that crosses this limit is scanned whole. */
const sliceLengthMax = 65_536

interface Links {
  /** The location from which relative links are resolved. */
  readonly home: LinkHome
  readonly links: readonly string[]
  /** Of the version that was scanned. */
  readonly chain?: string
  /** Caches the resolved links for one state of the names, because a search needs them at each keystroke. */
  resolved?: { readonly names: WeakRef<FileNames>; readonly files: readonly FileRecord[] }
}

export class NoteLinks {
  readonly #hasFiles: () => boolean
  readonly #names: () => FileNames
  readonly #notes: () => Iterable<HeldNote>
  /** Set by the first scan after the group got a file. */
  #isTracking = false
  readonly #links = new Map<NoteId, Links>()
  readonly #changed = new Map<NoteId, Note>()
  /** The notes of `#changed` that were not scanned since the last reset. */
  readonly #neverScanned = new Set<NoteId>()
  /** Evicted notes whose summary lists no file links. They may still link to a file whose name has no extension. */
  #evictedToScan: EvictedNote[] = []

  constructor(hasFiles: () => boolean, names: () => FileNames, notes: () => Iterable<HeldNote>) {
    this.#hasFiles = hasFiles
    this.#names = names
    this.#notes = notes
  }

  /** Call after all notes were loaded or replaced. The texts are scanned lazily. */
  reset(): void {
    this.#links.clear()
    this.#changed.clear()
    this.#neverScanned.clear()
    this.#evictedToScan = []
    this.#isTracking = this.#hasFiles()
    if (!this.#isTracking) return
    for (const note of this.#notes()) {
      if (isLoaded(note)) {
        this.#changed.set(note.id, note)
        this.#neverScanned.add(note.id)
      } else if (note.body.fileLinks.length === 0) this.#evictedToScan.push(note)
      else this.#links.set(note.id, { home: homeOfNote(note.origin), links: note.body.fileLinks })
    }
  }

  /** Once a file without an extension exists, returns the evicted notes that must be loaded and passed to `scan`. Each is returned once. */
  takeEvictedToScan(): readonly EvictedNote[] {
    return this.#evictedToScan.length > 0 && this.#names().mayBeLinkedFrom('')
      ? this.#evictedToScan.splice(0)
      : []
  }

  onApplied(note: Note): void {
    if (this.#hasFiles()) this.#changed.set(note.id, note)
  }

  onPurged(id: NoteId): void {
    this.#changed.delete(id)
    this.#neverScanned.delete(id)
    this.#links.delete(id)
  }

  /** Scans a slice of the changed texts. Returns false if some are left for another call. */
  scanChanged(): boolean {
    let length = 0
    for (const note of this.#changed.values()) {
      if (length >= sliceLengthMax) return false
      length += note.body.length
      this.scan(note)
    }
    return true
  }

  /** The notes that may link to files. */
  *noteIds(): Iterable<NoteId> {
    // A generator, so that a start, which has no listener yet, scans no text.
    if (!this.#isTracking) this.reset() // the first file may have come since the notes were loaded
    yield* this.#links.keys()
    for (const { id, body } of this.#changed.values()) {
      if (!this.#links.has(id) && this.#names().mayBeLinkedFrom(body)) yield id
    }
  }

  filesOf(id: NoteId): readonly FileRecord[] {
    if (!this.#hasFiles()) return []
    if (!this.#isTracking) this.reset() // the first file was just added
    const changed = this.#changed.get(id)
    if (
      changed !== undefined &&
      (changed.body.length <= eagerScanLengthMax || this.#neverScanned.has(id))
    ) {
      this.#neverScanned.delete(id)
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

  /** Null: no links are known for this very version. */
  knownIn(id: NoteId, chain: string): readonly string[] | null {
    const found = this.#links.get(id)
    return found?.chain === chain ? found.links : null
  }

  scan({ id, body, chain, origin, fields }: Note): void {
    this.#changed.delete(id)
    this.#neverScanned.delete(id)
    const links = fileLinksIn(asMarkdown(dataKindOf(fields), body))
    if (links.length === 0) this.#links.delete(id)
    else this.#links.set(id, { home: homeOfNote(origin), links, chain })
  }
}
