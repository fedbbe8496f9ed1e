/** The state that both directions of the mirror share while the folder is available. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type Slice, sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { convertRecords, type DataFilePorts, readData } from './data-files.ts'
import type { DeletedFiles } from './deleted-files.ts'
import { FileDates } from './file-dates.ts'
import type { MirrorFolder } from './folder.ts'
import type { KeptFiles } from './kept-files.ts'
import { Layout } from './layout.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import type { OwnedPath } from './note-paths.ts'
import type { Records } from './records.ts'
import { SavedLinks } from './saved-links.ts'
import { SkippedFiles } from './skipped-files.ts'

/** How long a path that a note has left stays reserved, so that no other note gets it. */
export const reservedMs = 24 * 60 * 60_000
const sliceMs = 8

interface SessionPorts extends DataFilePorts {
  readonly kept: KeptFiles
  readonly deleted: DeletedFiles
  readonly clock: Clock
  readonly signal: AbortSignal
  encoding(): string | null
}

export class Session {
  readonly folder: MirrorFolder
  readonly records: Records
  readonly notes: MirroredNotes
  readonly layout: Layout
  readonly found: Set<NoteId>
  readonly kept: KeptFiles
  readonly deleted: DeletedFiles
  readonly skipped: SkippedFiles
  readonly dates: FileDates
  /** The user's choice for files that are not UTF-8. */
  readonly encoding: () => string | null
  readonly savedLinks = new SavedLinks(this)
  readonly #clock: Clock
  readonly #signal: AbortSignal
  readonly #slice: Slice
  #unowned: { plan: object; changes: number; paths: readonly string[] } | null = null
  #isAdopting = false
  #periodicIds: ((path: string) => NoteId | null) | null = null

  constructor(ports: SessionPorts) {
    const { folder, records, notes, kept, deleted, found, clock, signal, encoding } = ports
    this.encoding = encoding
    this.folder = folder
    this.records = records
    this.notes = notes
    this.layout = new Layout(notes, {
      notes: () => this.#ownedPaths(),
      attachments: () => this.#pinnedAddresses(),
      convert: (files, placeAsAttachments) => convertRecords(this, files, placeAsAttachments),
    })
    this.kept = kept
    this.deleted = deleted
    this.skipped = new SkippedFiles(clock)
    this.dates = new FileDates(clock)
    this.found = found
    this.#clock = clock
    this.#signal = signal
    this.#slice = timeSlices(clock, sliceMs, () => sleep(clock))
  }

  /** `isAdopting`: the files that the folder had when it was chosen are still being taken in. */
  beginRound(isAdopting: boolean): void {
    this.#isAdopting = isAdopting
    this.#periodicIds = null
  }

  /** The id that Quire gives the note of the day or week which the path names; null if it names none. */
  periodicIdAt(path: string): NoteId | null {
    // Finding the settings takes a look at every note, and each format has a number.
    if (!/\d/.test(path)) return null
    this.#periodicIds ??= this.notes.periodicIds()
    return this.#periodicIds(path)
  }

  /** [I10] Whether a new file is the same note as one with its path and first text on another device. */
  isShared(path: string): boolean {
    return this.#isAdopting || this.periodicIdAt(path) !== null
  }

  /** Gives other work a turn now and then. Throws when the mirror is stopped. */
  async pause(): Promise<void> {
    this.#signal.throwIfAborted()
    const waiting = this.#slice()
    if (waiting !== null) await waiting
  }

  /** Works on one file. An error of that file is noted for the status, and stops nothing else. */
  async attempt<T>(path: string, stamp: string | null, work: () => Promise<T>): Promise<T | null> {
    await this.pause()
    const began = this.#clock.now()
    try {
      const result = await work()
      this.skipped.succeed(path)
      return result
    } catch (error) {
      this.skipped.fail(path, stamp, error, this.#clock.now() - began)
      return null
    }
  }

  /** The recorded files that no note or attachment has any more. Each round asks, so the answer is kept until a plan or a record changes. */
  unownedPaths(): readonly string[] {
    const { notePaths: plan } = this.layout
    const { contents, changes } = this.records
    if (this.#unowned?.plan === plan && this.#unowned.changes === changes)
      return this.#unowned.paths
    const paths = [...contents.keys()].filter((path) => !this.layout.has(path))
    this.#unowned = { plan, changes, paths }
    return paths
  }

  /** An attachment may have a note's ending. */
  isNotePath(path: string): boolean {
    const noteId = this.records.contents.get(path)?.noteId
    const isFree = noteId !== null && !this.layout.files.has(path)
    if (dataKindOfPath(path) === null) return isNoteFile(path) && isFree
    return this.#hasNote(path) || (isFree && this.notes.mayBecomeDataNote(path))
  }

  /** Like `isNotePath`, but a new canvas or view spec that no note can hold is an attachment. */
  async holdsNote(path: string): Promise<boolean> {
    if (!this.isNotePath(path)) return false
    if (dataKindOfPath(path) === null || this.#hasNote(path)) return true
    const hadNote = this.records.pasts.get(path)?.some(({ noteId }) => noteId !== null)
    return hadNote || (await readData(this.folder, path)) !== null
  }

  #hasNote(path: string): boolean {
    const content = this.records.contents.get(path)
    return Boolean(content === undefined ? this.layout.noteAt(path) : content.noteId)
  }

  /** The file is gone, so it is written again if it still belongs there. `isRemoved`: Quire took it away. */
  async forget(path: string, isRemoved = false): Promise<void> {
    await this.pause()
    const { now } = await this.records.advance(path, null, { isRemoved })
    if (now?.noteId) this.layout.noteChanged(now.noteId)
    this.layout.filesChanged()
  }

  #ownedPaths(): readonly OwnedPath[] {
    const { contents, titles, pasts } = this.records
    const present = [...contents].flatMap(([path, { noteId, address }]) =>
      noteId === null ? [] : [{ path, noteId, address, title: titles.get(path) ?? null }],
    )
    const since = Date.parse(this.#clock.wall()) - reservedMs
    const former = [...pasts].flatMap(([path, past]) => {
      const latest = new Map(past.map((entry) => [entry.noteId, entry]))
      return [...latest.values()].flatMap(({ noteId, address, until, title = null }) =>
        noteId === null || until <= since || noteId === contents.get(path)?.noteId
          ? []
          : [{ path, noteId, address, title, isFormer: true, until }],
      )
    })
    return [...present, ...former.sort((a, b) => b.until - a.until)]
  }

  #pinnedAddresses(): ReadonlyMap<string, string> {
    const { contents } = this.records
    return new Map(
      [...contents].flatMap(([path, { noteId, address }]) =>
        address === undefined || noteId !== null ? [] : [[path, address] as const],
      ),
    )
  }
}
