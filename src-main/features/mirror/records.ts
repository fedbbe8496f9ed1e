/** `mirror/` in the data directory: for each path of the mirror, what Quire last wrote there or took from there, and what was there before. */
import { isDeepStrictEqual } from 'node:util'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { copyString } from '../../../src-shared/notes/evicted-text.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { mirrorDir } from '../../core/data-dir/layout.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  readIfThere,
  readWhole,
  removeForGood,
  removeIfThere,
  replaceFile,
  syncDirOrFail,
  temporarySuffix,
} from '../../storage/disk/durable.ts'
import { filesAtOnce } from '../../storage/disk/in-parallel.ts'
import {
  type Base,
  type Content,
  decodeRecord,
  type Entry,
  encodeRecord,
  type MirrorRecord,
  type PastEntry,
} from './record-codec.ts'

/** How long a replaced text can be a merge base, and a save at a former path can edit its note. */
export const pastMs = 7 * 24 * 60 * 60_000
/** For each path: the oldest, which an editor that never reloads has, and the latest. */
const pastTextsMax = 64
/** Of the past texts of one path, in UTF-16 units. Two are always kept. */
const pastLengthMax = 4_000_000

export type NewEntry = Omit<Entry, 'at'>

/** Texts stay on the disk. A change is durable when its call resolves. */
export class Records {
  readonly #disk: Disk
  readonly #clock: Clock
  readonly #paths = new Map<NoteId, Set<string>>()
  #lastAt = 0
  readonly contents = new Map<string, Content & Pick<Entry, 'historyFrom'>>()
  /** The paths that have a past. */
  readonly pasts = new Map<
    string,
    readonly (Omit<PastEntry, 'base'> & { readonly title?: string | null })[]
  >()
  /** The title that the text of each note's file gives. */
  readonly titles = new Map<string, string>()
  /** When this run has put a new file at each of these paths, in ms since 1970. */
  readonly placedAt = new Map<string, number>()
  /** The files in which a link is written otherwise than in their note. */
  readonly #relinked = new Set<string>()
  /** Grows whenever a record is loaded or written. */
  changes = 0

  constructor(disk: Disk, clock: Clock) {
    this.#disk = disk
    this.#clock = clock
  }

  /** `wasPlaced` tells whether a staged entry reached its file. A damaged record is left out; a newer one rejects. */
  async load(
    wasPlaced: (path: string, now: Entry, before: Entry | null) => Promise<boolean> = async () =>
      true,
  ): Promise<this> {
    await makeDurableDir(this.#disk, mirrorDir)
    const files = (await this.#disk.names(mirrorDir)).map((name) => `${mirrorDir}/${name}`)
    for (const file of files)
      if (file.endsWith(`.record${temporarySuffix}`)) await removeForGood(this.#disk, file)
    for await (const bytes of this.#readAll(files.filter((file) => file.endsWith('.record')))) {
      const record = decodeRecord(bytes, this.#now())
      if (record === null) continue
      const { path, now, past, staged } = record
      this.#lastAt = Math.max(this.#lastAt, (now ?? past.at(-1))?.at ?? 0)
      const before = staged === 'replacement' ? (past.at(-1) ?? null) : null
      if (now === null || !staged || (await wasPlaced(path, now, before))) this.#remember(record)
      else await this.write({ path, now: before, past: before === null ? past : past.slice(0, -1) })
    }
    return this
  }

  async *#readAll(files: readonly string[]): AsyncGenerator<Uint8Array> {
    for (let from = 0; from < files.length; from += filesAtOnce) {
      const some = files.slice(from, from + filesAtOnce)
      yield* await Promise.all(some.map((file) => readWhole(this.#disk, file)))
    }
  }

  async read(path: string): Promise<MirrorRecord> {
    const content = this.contents.get(path)
    if (content === undefined && !this.pasts.has(path)) return { path, now: null, past: [] }
    const { now, past } = await this.readStored(path)
    return {
      path,
      past,
      now: content === undefined ? null : { base: null, at: 0, ...now, ...content },
    }
  }

  /** As it is on the disk, with `staged`. */
  async readStored(path: string): Promise<MirrorRecord> {
    // Most records are short, and a read allocates what it asks for.
    for (let size = 64 * 1024; ; size *= 16) {
      const bytes = await readIfThere(this.#disk, fileOf(path), 0, size)
      if (bytes?.length !== size)
        return decodeRecord(bytes, this.#now()) ?? { path, now: null, past: [] }
    }
  }

  /** The notes that have or had a file. */
  noteIds(): Iterable<NoteId> {
    return this.#paths.keys()
  }

  /** Where the note has or had a file. */
  pathsOf(id: NoteId): readonly string[] {
    return [...(this.#paths.get(id) ?? [])]
  }

  /** What the note's files hold and held, oldest first. */
  async entriesOf(id: NoteId): Promise<readonly (Entry & Partial<PastEntry>)[]> {
    const records = await Promise.all(this.pathsOf(id).map((path) => this.read(path)))
    const entries = records.flatMap(({ now, past }): readonly Entry[] =>
      now === null ? past : [...past, now],
    )
    return entries.filter(({ noteId }) => noteId === id).sort((a, b) => a.at - b.at)
  }

  /** The path holds something else now, or nothing. Returns the record as it was. */
  async advance(
    path: string,
    next: NewEntry | null,
    how: { readonly isStaged?: boolean; readonly isRemoved?: boolean } = {},
  ): Promise<MirrorRecord> {
    const record = await this.read(path)
    const { now, past } = record
    const at = this.#nextAt()
    const left = now === null ? [] : [{ ...now, until: at, isRemoved: how.isRemoved }]
    const staged = how.isStaged ? (now === null ? 'new' : 'replacement') : undefined
    if (staged === 'new') this.placedAt.set(path, at)
    else if (next === null) this.placedAt.delete(path)
    const previous = now ?? past.at(-1)
    const address =
      next?.noteId && next.noteId === previous?.noteId ? previous.address : next?.address
    await this.write({
      path,
      now: next && { ...next, address, at },
      past: thinOut([...past, ...left]),
      staged,
    })
    return record
  }

  /** [I18] The file's bytes stay, but its links may stand for other ones in the note now. */
  async updateBase(path: string, base: Base, historyFrom: number | undefined): Promise<void> {
    if (base.links.length === 0 && !this.#relinked.has(path)) return
    const { now, past } = await this.read(path)
    if (now !== null && !isDeepStrictEqual(now.base, base))
      await this.write({ path, now: { ...now, base, historyFrom }, past })
  }

  /** Whether the path's record is of this note and these bytes, and has no link that is written otherwise than in the note. */
  holdsVerbatim(path: string, noteId: NoteId, hash: string): boolean {
    const content = this.contents.get(path)
    return content?.noteId === noteId && content.hash === hash && !this.#relinked.has(path)
  }

  /** Adds a text that was never at the path under Quire's eyes. */
  async addPast(path: string, entry: NewEntry): Promise<void> {
    const { now, past } = await this.read(path)
    const at = this.#nextAt()
    await this.write({ path, now, past: thinOut([...past, { ...entry, at, until: at }]) })
  }

  async write(record: MirrorRecord): Promise<void> {
    if (record.now === null && record.past.length === 0) {
      await removeIfThere(this.#disk, fileOf(record.path))
      await syncDirOrFail(this.#disk, mirrorDir)
    } else await replaceFile(this.#disk, fileOf(record.path), encodeRecord(record))
    this.#remember(record)
  }

  /** For another folder: all paths become former ones, so that the files there are matched anew. */
  async leaveFolder(): Promise<void> {
    for (const [path, { noteId }] of [...this.contents])
      await (noteId === null ? this.write({ path, now: null, past: [] }) : this.advance(path, null))
  }

  async expire(): Promise<void> {
    const isRecent = ({ until }: { readonly until: number }) => this.#now() - until < pastMs
    for (const [path, past] of [...this.pasts]) {
      if (past.every(isRecent)) continue
      const record = await this.read(path)
      await this.write({ ...record, past: record.past.filter(isRecent) })
    }
  }

  #now(): number {
    return Date.parse(this.#clock.wall())
  }

  /** Entries are ordered by it, so it never goes back. */
  #nextAt(): number {
    this.#lastAt = Math.max(this.#lastAt + 1, this.#now())
    return this.#lastAt
  }

  #remember({ path, now, past }: MirrorRecord): void {
    this.changes++
    const owners = () =>
      [this.contents.get(path), ...(this.pasts.get(path) ?? [])].flatMap(
        (each) => each?.noteId ?? [],
      )
    for (const id of owners()) {
      this.#paths.get(id)?.delete(path)
      if (this.#paths.get(id)?.size === 0) this.#paths.delete(id)
    }
    if (now?.base) this.titles.set(path, titleOf(now.base.text))
    else if (now === null) this.titles.delete(path)
    if (now?.base?.links.length) this.#relinked.add(path)
    else this.#relinked.delete(path)
    if (now === null) this.contents.delete(path)
    else {
      const { hash, stamp, inode, noteId, address, historyFrom } = now
      this.contents.set(path, { hash, stamp, inode, noteId, address, historyFrom })
    }
    if (past.length === 0) this.pasts.delete(path)
    else {
      // A file that another program deleted comes back under its name, even if its first line has changed.
      const isDeleted = (entry: PastEntry) =>
        now === null && entry === past.at(-1) && !entry.isRemoved
      const withoutText = (entry: PastEntry) => {
        const { base, ...rest } = entry
        return { ...rest, title: base !== null && isDeleted(entry) ? titleOf(base.text) : null }
      }
      this.pasts.set(path, past.map(withoutText))
    }
    for (const id of owners())
      this.#paths.set(id, (this.#paths.get(id) ?? new Set<string>()).add(path))
  }
}

function thinOut(past: readonly PastEntry[]): readonly PastEntry[] {
  const entries = [...past]
  const length = () => entries.reduce((sum, { base }) => sum + (base?.text.length ?? 0), 0)
  while (entries.length > pastTextsMax || (entries.length > 2 && length() > pastLengthMax))
    entries.splice(1, 2, ...entries.slice(2, 3).map((entry) => ({ ...entry, hasGap: true })))
  return entries
}

function titleOf(text: string): string {
  return copyString(derivedTitle(text))
}

function fileOf(path: string): string {
  return `${mirrorDir}/${sha256(path)}.record`
}
