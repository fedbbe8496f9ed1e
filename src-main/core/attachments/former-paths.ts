/** Reads the renames of attachments from the file table. Not part of the replicated format. See "Renaming" in src-shared/files/README.md. */

import { pushTo } from '../../../src-shared/base/collections.ts'
import { compareCodeUnits } from '../../../src-shared/base/compare.ts'
import {
  addressOf,
  type FileRecord,
  type FileTable,
  fileKey,
  type NamedFile,
} from '../../../src-shared/files/file.ts'
import { copyKindOf } from '../../../src-shared/files/replacing.ts'
import { folderOf } from '../../../src-shared/notes/file-path.ts'

/** With the version of the markers' format. */
const markerFolder = '.quire-renames/1/'

interface Rename {
  readonly marker: FileRecord
  /** Higher than that of every rename that its device knew. */
  readonly number: number
  readonly from: NamedFile
  readonly to: NamedFile
}

interface Former {
  readonly path: string
  readonly marker: FileRecord
  /** The `fileKey` that the file has now. */
  target: string
  /** The content with which it got there. */
  hash: string
}

export function isRenameMarker({ path }: Pick<NamedFile, 'path'>): boolean {
  return path.startsWith(markerFolder) && path.endsWith('/marker')
}

/** The files of a table as a user sees them: each once, with its former paths. */
export function shownFiles(table: FileTable): readonly FileRecord[] {
  const paths = new FormerPaths(table)
  return [...table.values()]
    .filter((record) => isLive(record) && !paths.isHidden(record))
    .map((record) => paths.describe(record))
}

/** For one state of the table. */
export class FormerPaths {
  readonly #table: FileTable
  readonly #byKey = new Map<string, Former>()
  readonly #byTarget = new Map<string, Former[]>()
  readonly #described = new WeakMap<FileRecord, FileRecord>()
  readonly #lastNumber: number
  /** Those that are not purged yet. */
  readonly markers: readonly FileRecord[]
  /** The records that renamed files still have under their former paths. */
  readonly leftovers: readonly FileRecord[]

  constructor(table: FileTable) {
    this.#table = table
    const markers = [...table.values()].filter(isRenameMarker)
    const renames = markers
      .flatMap((marker) => renameOf(marker) ?? [])
      .sort((a, b) => a.number - b.number || compareCodeUnits(a.marker.path, b.marker.path))
    for (const rename of effectiveAmong(renames, table)) this.#replay(rename)
    this.#lastNumber = renames.at(-1)?.number ?? 0
    this.markers = markers.filter(isLive)
    this.leftovers = [...this.#byKey.keys()]
      .flatMap((key) => table.get(key) ?? [])
      .filter((record) => isLive(record) && this.isHidden(record))
  }

  /** The record that says that `file` was at the path `from` before. */
  markerFor(from: string, { source, path, hash, size }: NamedFile): NamedFile {
    const parts = [this.#lastNumber + 1, from.split('/').length, from, path, 'marker']
    return {
      source,
      path: markerFolder + parts.join('/'),
      hash,
      size,
      type: 'application/octet-stream',
    }
  }

  /** True for a marker, and for a leftover [F30]. */
  isHidden(record: FileRecord): boolean {
    if (isRenameMarker(record)) return true
    const former = this.#byKey.size === 0 ? undefined : this.#byKey.get(fileKey(record))
    if (former?.marker.hash !== record.hash) return false
    const target = this.#table.get(former.target)
    if (target === undefined || !isLive(target)) return false
    if (target.hash === record.hash) return true
    const isSameFile =
      target.hash === former.hash || isReplaced({ ...target, hash: former.hash }, this.#table)
    return isSameFile && record.changedAt <= former.marker.changedAt
  }

  /** The `fileKey` to which a former one leads. Null: it is no former one, or another file has it now. */
  targetOf(key: string): string | null {
    const former = this.#byKey.get(key)
    const own = former && this.#table.get(key)
    if (own !== undefined && isLive(own) && !this.isHidden(own)) return null
    return former?.target ?? null
  }

  /** The former paths of the file with this `fileKey`. */
  pathsOf(key: string): readonly string[] {
    return this.#formersOf(key).map(({ path }) => path)
  }

  /** The record with its `formerPaths`; the same object each time. */
  describe(record: FileRecord): FileRecord {
    const formerPaths = this.#byKey.size === 0 ? [] : this.pathsOf(fileKey(record))
    if (formerPaths.length === 0) return record
    const hasOwnPlace = formerPaths.some((path) => folderOf(path) !== folderOf(record.path))
    const described = this.#described.get(record) ?? { ...record, formerPaths, hasOwnPlace }
    this.#described.set(record, described)
    return described
  }

  #formersOf(target: string): readonly Former[] {
    return [...new Set(this.#byTarget.get(target))].filter(
      (former) =>
        former.target === target &&
        this.#byKey.get(fileKey({ ...former.marker, path: former.path })) === former,
    )
  }

  #replay({ marker, from, to }: Rename): void {
    // Another device has renamed the file at the same time. This rename goes on from there.
    const rival = this.#byKey.get(fileKey(from))
    const start = (rival?.marker.hash === marker.hash && this.#table.get(rival.target)) || from
    const key = fileKey(start)
    const target = fileKey(to)
    if (key === target) return
    // Another file may have had this path earlier.
    const own = this.#formersOf(key).filter(
      ({ hash }) => hash === marker.hash || isReplaced({ ...start, hash }, this.#table),
    )
    const added = { path: start.path, marker, target, hash: marker.hash }
    for (const former of [...own, added]) {
      former.target = target
      former.hash = marker.hash
      pushTo(this.#byTarget, target, former)
    }
    this.#byKey.set(key, added)
    this.#byKey.delete(target)
  }
}

function isLive(record: FileRecord): boolean {
  return record.state !== 'purged'
}

function renameOf(marker: FileRecord): Rename | null {
  const [number, depth, ...names] = marker.path.slice(markerFolder.length).split('/')
  const from = names.slice(0, Number(depth)).join('/')
  const to = names.slice(Number(depth), -1).join('/')
  if (from === '' || to === '' || !Number.isSafeInteger(Number(number))) return null
  return {
    marker,
    number: Number(number),
    from: { ...marker, path: from },
    to: { ...marker, path: to },
  }
}

/** A rename counts if its content is at the new path, or has left it by a replacement or a rename. Otherwise another file has that path. */
function effectiveAmong(renames: readonly Rename[], table: FileTable): readonly Rename[] {
  const idOf = (file: NamedFile): string => `${file.hash} ${fileKey(file)}`
  const leftAt = new Map(renames.map(({ from, number }) => [idOf(from), number]))
  return renames.filter(
    ({ to, number }) =>
      table.get(fileKey(to))?.hash === to.hash ||
      (leftAt.get(idOf(to)) ?? 0) > number ||
      isReplaced(to, table),
  )
}

/** Whether the path had this content until a replacement. */
function isReplaced(file: NamedFile, table: FileTable): boolean {
  return [...table.values()].some(
    (copy) => copy.hash === file.hash && copyKindOf(addressOf(copy), addressOf(file)) !== null,
  )
}
