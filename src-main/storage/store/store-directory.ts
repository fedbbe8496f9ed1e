import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { HeldNote } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { withStoredNames } from '../../logic/edits/stored-names.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import type { Disk } from '../disk/disk.ts'
import {
  ifThere,
  makeDurableDir,
  removeIfThere,
  syncDirOrFail,
  temporarySuffix,
  writeAtomicallyInCleanDir,
} from '../disk/durable.ts'
import { inParallel } from '../disk/in-parallel.ts'
import { type Fingerprint, noteNameOf, quarantineDir, type StoredNote } from './note-file.ts'
import { encodeRecord } from './record-file.ts'
import { asLoadedNote, type DamagedFile, readNote, type Scan } from './scan.ts'

/** Files that are written at a time. */
const writersMax = 4
/** In UTF-16 units. Longer notes are written one at a time, because encoding them blocks the event loop noticeably. */
const longTextLengthMin = 256 * 1024

/** The directory after its scan: what is in it, and how it is changed durably. */
export class StoreDirectory {
  readonly #disk: Disk
  readonly #dir: string
  readonly #offload: Offload
  readonly #files: Map<NoteId, Fingerprint>
  #damaged: readonly DamagedFile[]
  #staleFiles: readonly string[]
  #hasDir = false

  constructor(disk: Disk, dir: string, found: Scan, offload: Offload) {
    this.#offload = offload
    this.#disk = disk
    this.#dir = dir
    this.#files = found.files
    this.#damaged = found.damaged
    this.#staleFiles = found.staleFiles
  }

  /** True if no damaged or half-written files remain. */
  get isTidy(): boolean {
    return this.#damaged.length === 0 && this.#staleFiles.length === 0
  }

  ids(): NoteId[] {
    return [...this.#files.keys()]
  }

  /** With `note` null: whether the note has no file. */
  holds(id: NoteId, note: HeldNote | null): boolean {
    const fingerprint = this.#files.get(id)
    if (note === null) return fingerprint === undefined
    return fingerprint?.index === note.index && fingerprint.chain === note.chain
  }

  /** Call for a note that its file holds: keeps the note's id and chain in place of the copies that were read from the file. */
  shareStrings({ id, chain }: HeldNote): void {
    const fingerprint = this.#files.get(id)
    if (fingerprint === undefined) return
    this.#files.delete(id)
    this.#files.set(id, Object.assign(fingerprint, { chain }))
  }

  async read(noteId: NoteId): Promise<StoredNote | null> {
    const fingerprint = this.#files.get(noteId)
    if (fingerprint === undefined) return null
    const { chain } = fingerprint
    const read = await readNote(this.#disk, { noteId, file: this.#fileOf(noteId) })
    const stored = typeof read === 'string' ? null : asLoadedNote(read)
    if (stored?.note.chain === chain) return stored
    // Unless a write ran during the read, the file is damaged. An empty chain matches no note, so the file gets rewritten.
    if (this.#files.get(noteId) === fingerprint)
      this.#files.set(noteId, { ...fingerprint, chain: '' })
    return stored
  }

  /** Call before writing: removes temporary files and quarantines damaged files. */
  async tidy(): Promise<void> {
    if (!this.#hasDir) {
      await makeDurableDir(this.#disk, this.#dir)
      this.#hasDir = true
    }
    for (const file of this.#staleFiles) await removeIfThere(this.#disk, file)
    if (this.#staleFiles.length > 0) await syncDirOrFail(this.#disk, this.#dir)
    this.#staleFiles = []
    if (this.#damaged.length > 0) await this.#quarantine()
  }

  /** Durable when it resolves. When it rejects each note's file is old or new: tidy, and write all of them again. */
  async write(notes: ReadonlyMap<NoteId, Note | null>): Promise<void> {
    // If the round fails, the files may exist with unknown content. An empty chain records that: it matches no note.
    for (const id of notes.keys()) this.#files.set(id, { index: 0, chain: '' })
    this.#staleFiles = Array.from(notes.keys(), (id) => this.#fileOf(id) + temporarySuffix)
    const written = new Map<NoteId, Fingerprint | null>()
    const write = async ([id, note]: readonly [NoteId, Note | null]) => {
      written.set(id, note === null ? await this.#removeNote(id) : await this.#writeNote(note))
    }
    const long = [...notes].filter(([, note]) => isLong(note))
    const short = [...notes].filter(([, note]) => !isLong(note))
    await inParallel(short, writersMax, write)
    await inParallel(long, 1, write)
    await syncDirOrFail(this.#disk, this.#dir)
    this.#staleFiles = []
    for (const [id, fingerprint] of written) {
      if (fingerprint === null) this.#files.delete(id)
      else this.#files.set(id, fingerprint)
    }
  }

  async #quarantine(): Promise<void> {
    const quarantine = `${this.#dir}/${quarantineDir}`
    await makeDurableDir(this.#disk, quarantine)
    for (const { file, quarantinedAs } of this.#damaged) {
      await ifThere(this.#disk.rename(file, quarantinedAs))
    }
    await syncDirOrFail(this.#disk, quarantine)
    this.#damaged = []
  }

  /**
   * The file is synced before the rename, so a reader finds the complete old or new one. The caller syncs the directory once for many
   * files. It also removes what a failed write leaves behind: to look for that before each write is slow.
   */
  async #writeNote(note: Note): Promise<Fingerprint> {
    const { index, chain } = note
    const offload = offloadFor(this.#offload, note.body.length)
    const bytes = await offload.run(encodeRecord, { note: withStoredNames(note), index })
    await writeAtomicallyInCleanDir(this.#disk, this.#fileOf(note.id), bytes)
    return { index, chain }
  }

  async #removeNote(id: NoteId): Promise<null> {
    await removeIfThere(this.#disk, this.#fileOf(id))
    return null
  }

  #fileOf(id: NoteId): string {
    return `${this.#dir}/${noteNameOf(id)}`
  }
}

function isLong(note: Note | null): boolean {
  return note !== null && note.body.length >= longTextLengthMin
}
