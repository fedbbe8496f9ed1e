/**
 * The database in which a phone keeps picked files until their note links to them. The page writes it, and the worker reads it for an
 * export. It is a released format: see docs/formats.md.
 */
import type { NoteId } from '../basics/ids.ts'
import type { AddedFile } from './files.ts'

/** The store `picks` maps an id to a `StoredPick`, and `pieces` maps `[StoredFile.id, number]` to bytes. */
export const picksDatabase = { name: 'quire-picked', version: 1 } as const

/** Of each piece but a file's last. */
export const pieceBytes = 1024 * 1024

/** A place in a text that may change. */
export interface Place {
  readonly at: number
  /** The text that ends there. */
  readonly before: string
}

export interface StoredFile {
  readonly id: string
  readonly name: string
  readonly size: number
  /** Set once the engine has the file, and before its link is inserted. `links`: how often the text had that link until then. */
  readonly added?: AddedFile & { readonly links: number }
}

/** The files that were picked at once. */
export interface StoredPick {
  /** Also the id of the note that takes the files if theirs is permanently deleted. */
  readonly id: NoteId
  readonly note: NoteId
  /** The note was tentative, so it may not exist yet. */
  readonly isNew: boolean
  /** In ms since 1970. */
  readonly pickedAt: number
  /** Where the next link goes. */
  readonly place: Place
  /** How many files were picked. */
  readonly total: number
  /** Those whose link is not durable yet. */
  readonly files: readonly StoredFile[]
}

export function pieceCount({ size }: Pick<StoredFile, 'size'>): number {
  return Math.ceil(size / pieceBytes)
}
