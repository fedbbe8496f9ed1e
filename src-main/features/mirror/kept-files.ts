/** The files that Quire has replaced or removed, in its hidden folder. A program that had one open may still write to it. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { countsOf } from '../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ignoreFileProblem } from './errors.ts'
import type { MirrorFolder } from './folder.ts'
import { type Content, keyOf } from './record-codec.ts'

export const keptMs = 24 * 60 * 60_000
/** For each path: the oldest, which a program that never reopens its file has, and the latest. */
export const keptNotesMax = 64
const keptAttachmentsMax = 4

/** All fields are encoded in the file's name, so a crash cannot separate a file from its metadata. */
export interface KeptFile {
  readonly path: string
  /** `keyOf` the path that it had. */
  readonly key: string
  readonly kind: 'note' | 'file'
  /** A note's id, or the hash of an attachment. */
  readonly owner: string
  /** Its stamp when Quire last read it. */
  readonly stamp: string
  readonly keptAt: number
}

export class KeptFiles {
  readonly #folder: MirrorFolder
  readonly #clock: Clock
  #lastKeptAt = 0

  constructor(folder: MirrorFolder, clock: Clock) {
    this.#folder = folder
    this.#clock = clock
  }

  /** Where the file at `path` goes. */
  pathFor(path: string, { noteId, hash, stamp }: Content): string {
    this.#lastKeptAt = Math.max(this.#lastKeptAt + 1, Date.parse(this.#clock.wall()))
    const kind = noteId === null ? 'file' : 'note'
    return this.#pathOf({
      key: keyOf(path),
      kind,
      owner: noteId ?? hash,
      stamp,
      keptAt: this.#lastKeptAt,
    })
  }

  /** Oldest first. */
  async all(): Promise<readonly KeptFile[]> {
    const { ownDir } = this.#folder
    const files = (await this.#folder.names(ownDir)).flatMap((name): KeptFile[] => {
      const [, key = '', kind, owner = '', size, time, keptAt] =
        /^(\w+)_(note|file)_([\w-]+)_(\d+)_([-\d.]+)_(\d+)\.kept$/.exec(name) ?? []
      if (kind !== 'note' && kind !== 'file') return []
      return [
        {
          path: `${ownDir}/${name}`,
          key,
          kind,
          owner,
          stamp: `${size} ${time}`,
          keptAt: Number(keptAt),
        },
      ]
    })
    return files.sort((a, b) => a.keptAt - b.keptAt)
  }

  /** Its late write has been taken in. */
  async markRead(file: KeptFile, stamp: string, owner: string): Promise<void> {
    await this.#folder.move(file.path, stamp, this.#pathOf({ ...file, stamp, owner }))
  }

  /** [I8] Removes what is too old or too many, unless it was written to or is held. Returns the rest. */
  async expire(): Promise<readonly KeptFile[]> {
    const now = Date.parse(this.#clock.wall())
    const files = await this.all()
    const left = countsOf(files.map(({ key }) => key))
    const withOldest = new Set<string>()
    const rest: KeptFile[] = []
    for (const file of files) {
      const count = left.get(file.key) ?? 0
      const isSurplus =
        withOldest.has(file.key) &&
        count > (file.kind === 'note' ? keptNotesMax : keptAttachmentsMax)
      if (
        (isSurplus || now - file.keptAt >= keptMs) &&
        (await this.#folder.discard(file.path, file.stamp).catch(ignoreFileProblem))
      )
        left.set(file.key, count - 1)
      else {
        rest.push(file)
        withOldest.add(file.key)
      }
    }
    return rest
  }

  /** A copy that was written to stays, because nobody has read those bytes. */
  async remove(isMeant: (file: KeptFile) => boolean): Promise<void> {
    for (const file of await this.all())
      if (isMeant(file)) await this.#folder.discard(file.path, file.stamp)
  }

  removeNotes(ids: ReadonlySet<NoteId>): Promise<void> {
    return this.remove(({ owner }) => ids.has(owner))
  }

  #pathOf({ key, kind, owner, stamp, keptAt }: Omit<KeptFile, 'path'>): string {
    return `${this.#folder.ownDir}/${[key, kind, owner, ...stamp.split(' '), keptAt].join('_')}.kept`
  }
}
