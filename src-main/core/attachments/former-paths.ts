/**
 * Works out from the file table which paths each attachment had before it was renamed. A rename leaves a marker, which is a hidden record
 * whose path encodes the old and the new path, and a leftover, which is the record at the old path. Markers still count after they are
 * purged. This reading is not part of the replicated format. See "Renaming" in src-shared/files/README.md.
 */

import { pushTo } from '../../../src-shared/basics/collections.ts'
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import { folderOf } from '../../../src-shared/basics/paths.ts'
import {
  addressOf,
  type FileRecord,
  type FileTable,
  fileKey,
  type NamedFile,
} from '../../../src-shared/files/file.ts'
import { copyKindOf } from '../../../src-shared/files/replacing.ts'

/** A marker's path continues with `NUMBER/DEPTH/FROM/TO/marker`, where DEPTH counts the parts of FROM. The 1 is the format's version. */
const markerFolder = '.quire-renames/1/'

interface Rename<File = FileRecord> {
  readonly marker: File
  /** Orders the renames. It is higher than that of every rename that the renaming device knew. */
  readonly number: number
  readonly from: NamedFile
  readonly to: NamedFile
}

interface FormerPath {
  readonly path: string
  readonly marker: FileRecord
  /** The `fileKey` that the file has now. */
  target: string
  /** The content that the file had when it was renamed to `target`. */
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

/** Valid for one state of the table. Create a new one after each change. */
export class FormerPaths {
  readonly #table: FileTable
  readonly #byKey = new Map<string, FormerPath>()
  readonly #byTarget = new Map<string, FormerPath[]>()
  readonly #described = new WeakMap<FileRecord, FileRecord>()
  readonly #lastNumber: number
  /** The markers that are not purged yet. */
  readonly markers: readonly FileRecord[]
  /** The records that renamed files still have under their former paths. */
  readonly leftovers: readonly FileRecord[]

  constructor(table: FileTable) {
    this.#table = table
    const markers = [...table.values()].filter(isRenameMarker)
    const renames = markers
      .flatMap((marker) => parseMarker(marker) ?? [])
      .sort((a, b) => a.number - b.number || compareCodeUnits(a.marker.path, b.marker.path))
    for (const rename of filterEffective(renames, table)) this.#replay(rename)
    this.#lastNumber = renames.at(-1)?.number ?? 0
    this.markers = markers.filter(isLive)
    this.leftovers = [...this.#byKey.keys()]
      .flatMap((key) => table.get(key) ?? [])
      .filter((record) => isLive(record) && this.isHidden(record))
  }

  /** Builds the marker that records a rename of this file from the path `from`. */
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
      target.hash === former.hash || wasReplaced({ ...target, hash: former.hash }, this.#table)
    return isSameFile && record.changedAt <= former.marker.changedAt
  }

  /** The present `fileKey` of the file that was renamed away from `key`. Null if there is none, or another file has `key` now. */
  targetOf(key: string): string | null {
    const former = this.#byKey.get(key)
    const own = former && this.#table.get(key)
    if (own !== undefined && isLive(own) && !this.isHidden(own)) return null
    return former?.target ?? null
  }

  /** The former paths of the file with this `fileKey`. */
  pathsOf(key: string): readonly string[] {
    return this.#formerPathsTo(key).map(({ path }) => path)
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

  #formerPathsTo(target: string): readonly FormerPath[] {
    return [...new Set(this.#byTarget.get(target))].filter(
      (former) =>
        former.target === target &&
        this.#byKey.get(fileKey({ ...former.marker, path: former.path })) === former,
    )
  }

  #replay({ marker, from, to }: Rename): void {
    // If another device renamed the file concurrently, this rename continues from that device's new path.
    const concurrent = this.#byKey.get(fileKey(from))
    const start =
      (concurrent?.marker.hash === marker.hash && this.#table.get(concurrent.target)) || from
    const key = fileKey(start)
    const target = fileKey(to)
    if (key === target) return
    // Only this file's former paths follow it, not those of another file that had the same path earlier.
    const own = this.#formerPathsTo(key).filter(
      ({ hash }) => hash === marker.hash || wasReplaced({ ...start, hash }, this.#table),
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

function parseMarker<File extends NamedFile>(marker: File): Rename<File> | null {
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
function filterEffective(renames: readonly Rename[], table: FileTable): readonly Rename[] {
  const idOf = (file: NamedFile): string => `${file.hash} ${fileKey(file)}`
  const leftAt = new Map(renames.map(({ from, number }) => [idOf(from), number]))
  return renames.filter(
    ({ to, number }) =>
      table.get(fileKey(to))?.hash === to.hash ||
      (leftAt.get(idOf(to)) ?? 0) > number ||
      wasReplaced(to, table),
  )
}

/** Whether the path had this content until a replacement. */
export function wasReplaced(file: NamedFile, table: FileTable): boolean {
  return [...table.values()].some(
    (copy) => copy.hash === file.hash && copyKindOf(addressOf(copy), addressOf(file)) !== null,
  )
}
