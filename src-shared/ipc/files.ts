/** Attachments, as windows and the local API see them. */

import type { NoteId } from '../basics/ids.ts'
import { isEditedInQuire } from '../files/media.ts'
import type { LinkedNote } from './links.ts'

/** A picture or an attachment, and which devices hold it. */
export interface FileInfo {
  /** The import source, if any, and the path in it. This is the file's address in the local API. */
  readonly path: string
  /** SHA-256 of its bytes, hex. */
  readonly hash: string
  readonly size: number
  /** Media type, detected from the bytes. */
  readonly type: string
  readonly isTrashed: boolean
  /** Its bytes are on this device. */
  readonly isHere: boolean
  /** `holders` of the `members` have reported that they hold the bytes; `on` lists their names. */
  readonly holders: number
  readonly members: number
  readonly on: readonly string[]
  /** When it was first replaced, renamed, deleted or restored on this device, while the group has not committed that. ISO 8601 UTC. */
  readonly changePendingSince?: string
  /** Its bytes are not fetched, because this device has no room for them. */
  readonly lacksRoom?: true
  /** Its bytes are fetched only when it is opened, because it is larger than this device's limit. */
  readonly isSkipped?: true
  /** Somebody has opened it, and waits for its bytes. */
  readonly isFetching?: true
  /** Only if no holder is known: the device on which the file was added. */
  readonly addedOn?: string
  /** Only for a canvas or a view spec that is a note. */
  readonly note?: NoteId
}

/** Whether its bytes can be requested: the device has them, or skips them and then fetches them first. */
export function isAvailable({ isHere, isSkipped }: FileInfo): boolean {
  return isHere || isSkipped === true
}

/** The picture that stands for a note in the list. */
export interface Thumbnail extends Pick<FileInfo, 'hash' | 'type'> {
  /** The note's next pictures, in case this one is as small as an icon: the device does not know their sizes. */
  readonly others?: readonly Thumbnail[]
}

/** A file and the notes that link to it, including trashed notes. */
export interface ListedFile extends FileInfo {
  readonly notes: readonly NoteId[]
  /** The paths of the canvases that show it or link to it. Absent: there are none. */
  readonly canvases?: readonly string[]
  /** Only for a PDF outside the trash, or for such a picture if pictures are read. */
  readonly search?: Searchability
}

/** A file that may be tidied away: nothing uses it, it is not in Trash, and it is no canvas or view spec, which people open by itself. */
export function isSpare(file: ListedFile): boolean {
  return isUnused(file) && !file.isTrashed && file.note === undefined && !isEditedInQuire(file)
}

export function isUnused({ notes, canvases }: ListedFile): boolean {
  return notes.length === 0 && canvases === undefined
}

/** Why a PDF's text is missing. `scanned`: pages of it are pictures. `failed`: the cause lies with this device, and is in its log. */
export const unreadReasons = [
  'damaged',
  'encrypted',
  'scanned',
  'too-large',
  'too-slow',
  'failed',
] as const
export type UnreadReason = (typeof unreadReasons)[number]

/** Whether a search on this device finds the words in a PDF. */
export type Searchability =
  | { readonly state: 'pending' | 'searchable' }
  | { readonly state: 'partial' | 'not-searchable'; readonly reason: UnreadReason }

/** Where a search found its words in a PDF, or in a canvas or a picture, which is one page. */
export interface FileHit {
  readonly path: string
  /** From 1. */
  readonly page: number
  /** "" if only the file's name has the words. */
  readonly excerpt: string
  /** The words that were found in the PDF, as the page spells them. Phrases are in quotes. */
  readonly match: string
  /** Only for a picture: its hash. */
  readonly picture?: string
}

/** The data needed to link to a file that was just added. */
export interface AddedFile {
  /** Escaped for use as a Markdown link target. */
  readonly link: string
  readonly name: string
  /** Within its import source, as a canvas names it. */
  readonly path: string
  readonly type: string
}

/** The result of a replacement. */
export interface ReplacedFile {
  /** The address of the file that has the new content. */
  readonly path: string
  /** The token for `links/undo`. Null: nothing has changed, because the file had this content. */
  readonly undo: string | null
}

/** An attachment's text, or why it cannot be read as text. */
export type FileText =
  | { readonly kind: 'text'; readonly hash: string; readonly text: string }
  | { readonly kind: 'missing' | 'trashed' | 'not-here' | 'too-large' | 'not-text' }

/** A note's link to a passage of a PDF. */
export interface FileQuote {
  readonly note: LinkedNote
  /** Of the link, in the note's text. */
  readonly offset: number
  /** What follows the link's `#`. */
  readonly fragment: string
  /** What the note quotes beside the link; empty if nothing. */
  readonly words: string
}
