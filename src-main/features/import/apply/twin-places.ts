/** [I21] A twin keeps the path that it has in Quire, whatever its number in the export, and a new twin takes no other's path. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import type { VaultPath } from '../../../../src-shared/markdown/paths.ts'
import { joinPath } from '../../../../src-shared/notes/file-path.ts'
import type { KnownNote } from '../../../core/note-files/reading/known-note.ts'
import { inNotebook } from '../../../core/note-files/reading/moved-note.ts'
import { type ChangedPaths, placeKey } from './changed-paths.ts'
import type { Identity } from './keyed-notes.ts'
import type { KnownFile, KnownFiles } from './known-files.ts'
import { isRenamed, withoutCounter } from './twins.ts'

export class TwinPlaces {
  readonly paths: ChangedPaths
  readonly #known: KnownFiles
  readonly #sources = new Set<string>()
  /** By `placeKey`. */
  readonly #taken = new Set<string>()
  readonly #left = new Set<NoteId>()
  /** For each name, the counter that was tried last. */
  readonly #counters = new Map<string, number>()

  /** `destination`: the notebook that new notes go into. */
  constructor(known: KnownFiles, destination: string | null, paths: ChangedPaths) {
    this.paths = paths
    this.#known = known
    for (const { origin, notebook = null } of known.all) {
      if (origin === null) continue
      const { source } = origin.imported
      this.#sources.add(source)
      if (notebook === inNotebook(destination, folderOf(origin.path) || null))
        this.#taken.add(placeKey({ source, path: origin.path }))
    }
  }

  /** Whether the text may link to a twin that comes later in the export. Also an unchanged link may mean another twin by now. */
  dependsOnRest({ source, text }: KnownFile, identity: Identity): boolean {
    return identity.kind !== 'deleted' && this.#sources.has(source) && text.includes('.md')
  }

  /** The place of a note with a key. */
  ofKeyed(file: VaultPath, identity: Identity, title: string | null = null): VaultPath {
    if (identity.kind === 'deleted' || !this.#sources.has(file.source)) return file
    if (identity.kind === 'new') return this.ofNew(file, file)
    const path = this.#known.get(identity.id)?.origin?.path ?? file.path
    const name = withoutCounter(file.path)
    if (this.leave(file, identity)) return this.ofNew(file, file)
    // Otherwise the number is part of the title, and the note was renamed.
    const isCounted = name !== file.path.normalize() && !/\(\d+\)$/.test(title ?? '')
    const isTwin = identity.isKeyGuessed || isCounted || this.#taken.has(placeKey(file))
    if (!isTwin || name !== withoutCounter(path)) return file
    this.paths.set(file, path)
    return { source: file.source, path }
  }

  /** Frees the path of a note with a key that was renamed in its app. False if it was not. */
  leave(file: VaultPath, identity: Identity): boolean {
    const origin = identity.kind === 'known' ? this.#known.get(identity.id)?.origin : null
    if (identity.kind !== 'known' || !origin) return false
    if (!isRenamed(origin.path, file.path, identity.isKeyGuessed)) return false
    if (!this.#left.has(identity.id))
      this.#taken.delete(placeKey({ source: file.source, path: origin.path }))
    this.#left.add(identity.id)
    return true
  }

  /** `preferred`: the file's path as an origin. */
  ofNew(file: VaultPath, preferred: VaultPath): VaultPath {
    const name = withoutCounter(preferred.path)
    let place = preferred
    while (this.#taken.has(placeKey(place))) {
      const counter = (this.#counters.get(name) ?? 1) + 1
      this.#counters.set(name, counter)
      place = { source: place.source, path: name.replace(/(?=\.\w+$)|$/, ` (${counter})`) }
    }
    this.#taken.add(placeKey(place))
    this.paths.set(file, joinPath(folderOf(file.path), fileNameOf(place.path)))
    return place
  }

  /** The note follows its file to another path. */
  move({ origin }: KnownNote, path: string): void {
    if (origin === null) return
    const { source } = origin.imported
    this.#taken.delete(placeKey({ source, path: origin.path }))
    this.#taken.add(placeKey({ source, path }))
  }
}
