/** One folder while it is available: what both directions of the mirror share. */
import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { causeOf, type Text } from '../../src-shared/i18n/fields.ts'
import { DiskFailed } from '../disk/disk.ts'
import { MirrorError, type MirrorFolder, noAccess } from './folder.ts'
import { Layout } from './layout.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import type { OwnedPath } from './note-paths.ts'
import type { PastFiles } from './past-files.ts'
import type { Records } from './records.ts'

/** How long a file that could not be read or written is left alone, unless it changes. */
export const skipMs = 30_000
const sliceMs = 8
/** Errors of one file. All others concern the whole folder. */
const fileErrors = new Set([
  'EACCES',
  'EPERM',
  'EBUSY',
  'ENAMETOOLONG',
  'EISDIR',
  'EEXIST',
  'EINVAL',
  'EILSEQ',
])

export interface Skipped {
  readonly reason: Text
  /** Whether a file with this stamp is not tried again yet. */
  waitsFor(stamp: string | null): boolean
}

interface SessionPorts {
  readonly folder: MirrorFolder
  readonly records: Records
  readonly notes: MirroredNotes
  readonly past: PastFiles
  readonly found: Set<NoteId>
  readonly clock: Clock
  readonly signal: AbortSignal
}

export class Session {
  readonly folder: MirrorFolder
  readonly records: Records
  readonly notes: MirroredNotes
  readonly layout: Layout
  readonly found: Set<NoteId>
  readonly past: PastFiles
  readonly skipped = new Map<string, Skipped>()
  readonly #clock: Clock
  readonly #signal: AbortSignal
  #pausedAt = 0

  constructor({ folder, records, notes, past, found, clock, signal }: SessionPorts) {
    this.folder = folder
    this.records = records
    this.notes = notes
    this.layout = new Layout(notes, () => this.#ownedPaths())
    this.past = past
    this.found = found
    this.#clock = clock
    this.#signal = signal
  }

  /** Gives other work a turn now and then. Throws when the mirror is stopped. */
  async pause(): Promise<void> {
    this.#signal.throwIfAborted()
    if (this.#clock.now() - this.#pausedAt < sliceMs) return
    await new Promise<void>((resume) => this.#clock.after(0, resume))
    this.#pausedAt = this.#clock.now()
  }

  /** Works on one file. An error of that file is noted for the status, and stops nothing else. */
  async attempt<T>(path: string, stamp: string | null, work: () => Promise<T>): Promise<T | null> {
    await this.pause()
    try {
      const result = await work()
      this.skipped.delete(path)
      return result
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException
      if (error instanceof DiskFailed || !(error instanceof MirrorError || fileErrors.has(code)))
        throw error
      const until = this.#clock.now() + skipMs
      const reason = error instanceof MirrorError ? causeOf(error) : noAccess(code)
      this.skipped.set(path, {
        reason,
        waitsFor: (now) => now === stamp && this.#clock.now() < until,
      })
      return null
    }
  }

  /** The file is gone, so it is written again if it still belongs there. */
  async forget(path: string): Promise<void> {
    await this.pause()
    const entry = await this.records.entry(path)
    if (entry !== null) this.past.add(path, entry)
    await this.records.remove(path)
    const id = this.layout.noteAt(path)
    if (id !== undefined) this.layout.dirty.add(id)
  }

  #ownedPaths(): readonly OwnedPath[] {
    const { contents, titles } = this.records
    const owned: OwnedPath[] = []
    for (const [path, { noteId }] of contents)
      if (noteId !== null) owned.push({ path, noteId, title: titles.get(path) ?? null })
    for (const [path, noteId] of this.past.owners())
      if (!contents.has(path)) owned.push({ path, noteId, title: null })
    return owned
  }
}
