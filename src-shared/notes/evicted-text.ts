/**
 * A text that is unused for long is evicted from memory with its recent changes, while the note's metadata stays. The
 * owner of the state must be able to load both again. Eviction changes neither the replicated state nor its digest.
 */

import { assert } from '../basics/assert.ts'
import { dataKindOf } from '../basics/data-kind.ts'
import { fromUtf8, toUtf8 } from '../basics/utf8.ts'
import { asMarkdown } from '../canvas/projection.ts'
import { linksIn, pathIn } from '../files/links.ts'
import { eachLink, type MarkdownLink } from '../markdown/links.ts'
import { isEditedInTrash } from './edited-in-trash.ts'
import type { FieldMap } from './replicated/field-map.ts'
import type { Note } from './replicated/note.ts'
import { propertyTagsOf } from './tags-property.ts'
import { displayTitleOf, type Head, headOf } from './title.ts'

/** The part of an evicted text that the list and the digest need. */
interface EvictedText {
  /** In UTF-16 units. */
  readonly length: number
  readonly head: Head
  readonly propertyTags: readonly string[]
  /** All links that may mean a file, if the text names a file ending at all. */
  readonly fileLinks: readonly string[]
  readonly isEditedInTrash?: true
}

/** The fields of a note that leave memory. */
type Evicted = Pick<Note, 'body' | 'recent'>

export interface EvictedNote extends Omit<Note, keyof Evicted> {
  readonly body: EvictedText
  readonly recent: { readonly length: number }
}

export type HeldNote = Note | EvictedNote

export function isLoaded(note: HeldNote): note is Note {
  return typeof note.body === 'string'
}

/** The caller must have loaded the note's text. */
export function asLoaded(note: HeldNote): Note {
  assert(isLoaded(note), '[W1] a text is loaded before it is read')
  return note
}

export function asEvicted(note: Note): EvictedNote {
  const body = known.get(note) ?? evictedText(note)
  known.set(note, body)
  return {
    ...note,
    body,
    recent: shared.count(note.recent.length),
    tags: shared.list(note.tags),
    fields: shared.fields(note.fields),
    conflicts: shared.list(note.conflicts),
  }
}

/** A note is stored without its text, and evicted later; its text is parsed once for both. */
const known = new WeakMap<Note, EvictedText>()

function evictedText(note: Note): EvictedText {
  const body = asMarkdown(dataKindOf(note.fields), note.body)
  return {
    length: note.body.length,
    head: headOfHeld(note),
    propertyTags: shared.list(propertyTagsOf(body).map(copyString)),
    fileLinks: shared.list(namesEnding(body) ? (parsedLinks.get(note) ?? fileLinksIn(body)) : none),
    ...(isHeldEditedInTrash(note) && { isEditedInTrash: true }),
  }
}

const editedInTrash = new WeakMap<Note, boolean>()

/** Worked out once, because it hashes the text. */
export function isHeldEditedInTrash(note: HeldNote): boolean {
  if (!note.trashed) return false
  if (!isLoaded(note)) return note.body.isEditedInTrash === true
  const isEdited = editedInTrash.get(note) ?? isEditedInTrash(note)
  editedInTrash.set(note, isEdited)
  return isEdited
}

function namesEnding(text: string): boolean {
  return /(?:\.|%2e)[a-z\d]/i.test(text)
}

const heads = new WeakMap<Note, Head>()

/** Worked out once for the list, the search index and the stored state. */
export function headOfHeld(note: HeldNote): Head {
  if (!isLoaded(note)) return note.body.head
  const found = known.get(note)?.head ?? heads.get(note)
  if (found !== undefined) return found
  const { title, preview } = headOf(note)
  const head = { title: copyString(title), preview: copyString(preview) }
  heads.set(note, head)
  return head
}

/** For a copy that no list shows: spares `asEvicted` the preview, which takes far longer to find than the title. */
export function skipPreview(note: Note): void {
  heads.set(note, { title: copyString(displayTitleOf(note, note.body)), preview: '' })
}

const parsedLinks = new WeakMap<Note, readonly string[]>()

/** Caches the result of `fileLinksIn` from a caller that has parsed the text anyway, so that `asEvicted` need not parse it. */
export function rememberFileLinks(note: Note, fileLinks: readonly string[]): void {
  parsedLinks.set(note, shared.list(fileLinks))
}

/** The links of a text that are neither addresses nor anchors. */
export function fileLinksIn(
  text: string,
  links: Iterable<MarkdownLink> = eachLink(text),
): readonly string[] {
  return linksIn(text, links)
    .filter((link) => pathIn(link) !== null)
    .map(copyString)
}

const none: readonly never[] = []
const noFields = {}
const counts: { readonly length: number }[] = []

/** Shared instances of common values, for evicted notes. A separate copy in each note would take 32 to 56 bytes. */
export const shared = {
  list: <T>(list: readonly T[]): readonly T[] => (list.length === 0 ? none : list),
  fields: (fields: FieldMap): FieldMap => (Object.keys(fields).length === 0 ? noFields : fields),
  count: (length: number): { readonly length: number } => (counts[length] ??= { length }),
}

/** The note with the evicted fields of a stored copy; null if the copy is of another version. */
export function loadFromCopy(note: EvictedNote, copy: Evicted & Pick<Note, 'chain'>): Note | null {
  const { body, recent, chain } = copy
  const isSame = chain === note.chain && recent.length === note.recent.length
  if (!isSame) return null
  const loaded = { ...note, body, recent }
  known.set(loaded, note.body)
  return loaded
}

/** Copies a string, because a slice keeps its whole source string in memory. */
export function copyString(text: string): string {
  return fromUtf8(toUtf8(text)) ?? ''
}
