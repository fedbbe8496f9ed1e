import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { type FileNames, type LinkHome, linksIn } from '../../../src-shared/files/links.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { homeOfNote } from './note-home.ts'

/** Longer texts (in UTF-16 units) are scanned at most once a second instead of after each keystroke. */
export const soonUnitsMax = 65_536

interface Links {
  readonly home: LinkHome
  readonly links: readonly string[]
}

/** Tracks the files that each note links to, even while its text is out of memory. Does no work while the group has no files. */
export class NoteLinks {
  readonly #areFiles: () => boolean
  readonly #names: () => FileNames
  readonly #awake: () => Iterable<Note>
  /** Set by the first scan after the group got a file. */
  #isOn = false
  readonly #links = new Map<NoteId, Links>()
  readonly #changed = new Map<NoteId, Note>()

  /** `awake`: the notes whose texts are in memory. */
  constructor(areFiles: () => boolean, names: () => FileNames, awake: () => Iterable<Note>) {
    this.#areFiles = areFiles
    this.#names = names
    this.#awake = awake
  }

  /** Call after all notes were replaced, while their texts are in memory. Short texts are scanned lazily. */
  reset(): void {
    this.#links.clear()
    this.#changed.clear()
    this.#isOn = this.#areFiles()
    if (!this.#isOn) return
    for (const note of this.#awake()) {
      if (note.body.length > soonUnitsMax) this.#look(note)
      else this.#changed.set(note.id, note)
    }
  }

  applied(note: Note): void {
    if (this.#areFiles()) this.#changed.set(note.id, note)
  }

  gone(id: NoteId): void {
    this.#changed.delete(id)
    this.#links.delete(id)
  }

  /** Scans the texts that have changed since the last call. */
  settle(): void {
    for (const note of this.#changed.values()) this.#look(note)
    this.#changed.clear()
  }

  /** The notes that contain links. */
  *noteIds(): Iterable<NoteId> {
    // A generator, so that a start, which has no listener yet, scans no text.
    this.settle()
    yield* this.#links.keys()
  }

  filesOf(id: NoteId): readonly FileRecord[] {
    if (!this.#areFiles()) return []
    if (!this.#isOn) this.reset() // the first file was just added
    const changed = this.#changed.get(id)
    if (changed !== undefined && changed.body.length <= soonUnitsMax) {
      this.#changed.delete(id)
      this.#look(changed)
    }
    const found = this.#links.get(id)
    return found?.links.flatMap((link) => this.#names().find(link, found.home) ?? []) ?? []
  }

  #look({ id, body, origin }: Note): void {
    const links = linksIn(body)
    if (links.length === 0) this.#links.delete(id)
    else this.#links.set(id, { home: homeOfNote(origin), links })
  }
}
