import { foldCase } from '../basics/fold.ts'
import type { DeviceId, NoteId } from '../basics/ids.ts'
import { utf8Length } from '../basics/utf8.ts'

/** A file's metadata. The log carries this and never the bytes. */
export interface NamedFile {
  /** The folder or zip that the file was imported from; "" if it was added in the app. Two sources may use the same path. */
  readonly source: string
  /** Relative to the source, separated by `/`. */
  readonly path: string
  /** SHA-256 of its bytes, hex. */
  readonly hash: string
  /** In bytes. */
  readonly size: number
  /** Media type, detected from the bytes and never from the name. */
  readonly type: string
}

/**
 * A record of the replicated file table. A purged file stays as a tombstone, so that a late duplicate of its addition can be
 * distinguished from a new addition.
 */
export interface FileRecord extends NamedFile {
  readonly state: 'active' | 'trashed' | 'purged'
  /** The device that added the file, and its wall time or an imported file's (ISO 8601 UTC; compared only for equality). */
  readonly client: DeviceId
  readonly at: string
  /** Log index of the last command that changed this record. */
  readonly changedAt: number
  /** Never in the table: the record shows this canvas or view spec, which is a note, as a file. */
  readonly note?: NoteId
  /** Never in the table: the paths that the file had before it was renamed. Links still find it by them. */
  readonly formerPaths?: readonly string[]
  /** It was moved in Quire, or that note was made or renamed there. An export leaves it at its path, wherever it is linked from. */
  readonly hasOwnPlace?: boolean
  /** Never in the table: the file as it is without the renames, trashings and restorings that this device has not committed yet. */
  readonly beforeChanges?: FileRecord | undefined
}

/** In UTF-16 units. */
export const filePathLengthMax = 1024
/** Limit for one path segment, in UTF-8 bytes, as in common file systems. */
export const fileNameBytesMax = 255
export const fileBytesMax = 4 * 1024 * 1024 * 1024
const typeLengthMax = 100

/** Turns the name of a folder or zip into a valid `source`; "" if that is not possible. */
export function sourceOf(given: string): string {
  const name = given.replace(/[/\\\p{Cc}]+/gu, ' ').trim()
  return validateName(name) === null ? name : ''
}

/** Source and path as one string. Its case-folded form, `fileKey`, is unique. */
export function addressOf({ source, path }: Pick<NamedFile, 'source' | 'path'>): string {
  return source === '' ? path : `${source}/${path}`
}

/** Equal for names that differ only in upper and lower case. */
export function fileKey(named: Pick<NamedFile, 'source' | 'path'>): string {
  return foldCase(addressOf(named))
}

export function toNamedFile({ source, path, hash, size, type }: NamedFile): NamedFile {
  return { source, path, hash, size, type }
}

/** Why the metadata is invalid, or null. Part of the replicated format: every app version must give the same result. */
export function validateFile({ source, path, hash, size, type }: NamedFile): string | null {
  if (source !== '' && (source.includes('/') || validateName(source) !== null)) {
    return 'the source is not a valid folder name'
  }
  const error = validatePath(path)
  if (error !== null) return error
  if (!isHash(hash)) return 'the file’s hash is invalid'
  if (size > fileBytesMax) return `the file is larger than ${fileBytesMax / 2 ** 30} GiB`
  const isType = type.length <= typeLengthMax && /^[a-z0-9.+-]+\/[a-z0-9.+-]+$/.test(type)
  return isType ? null : 'the file’s media type is invalid'
}

export function isHash(text: string): boolean {
  return /^[0-9a-f]{64}$/.test(text)
}

/** Why the path is invalid, or null. */
export function validatePath(path: string): string | null {
  if (path.length > filePathLengthMax) {
    return `the path is longer than ${filePathLengthMax} characters`
  }
  for (const name of path.split('/')) {
    const error = validateName(name)
    if (error !== null) return error
  }
  return null
}

// Unicode guarantees that this category never changes, so all members agree on it.
const controls = /\p{Cc}/u

function validateName(name: string): string | null {
  if (name === '' || name === '.' || name === '..')
    return 'a name in the path is empty, “.” or “..”'
  if (!name.isWellFormed()) return 'a name in the path contains an unpaired surrogate'
  if (controls.test(name) || name.includes('\\')) {
    return 'a name in the path contains a backslash or a control character'
  }
  return utf8Length(name) <= fileNameBytesMax
    ? null
    : `a name in the path is longer than ${fileNameBytesMax} bytes`
}

/** Keyed by `fileKey`. */
export type FileTable = ReadonlyMap<string, FileRecord>
