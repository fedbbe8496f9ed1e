/** What the links of a note mean, and the edits that keep that in another collection. Pure. */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import {
  type FileNames,
  fileLinkOf,
  type LinkHome,
  linksByTarget,
} from '../../../src-shared/files/links.ts'
import { noteLink } from '../../../src-shared/ipc/note-link.ts'
import { fileLinkSource, pathLink } from '../../../src-shared/links/link-spelling.ts'
import type { LinkLocation, NameTable } from '../../../src-shared/links/name-table.ts'
import { linkNameOf } from '../../../src-shared/links/note-links.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import { disjointEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../src-shared/markdown/front-matter-links.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import type { ArrivingNote } from './arriving-note.ts'

/** A note's place among all that its links can lead to. */
export interface LinkPlace {
  readonly names: NameTable
  readonly files: FileNames
  readonly location: LinkLocation
  readonly home: LinkHome
}

/** A note's id, or an attachment. */
export type Meaning = NoteId | FileRecord

/** Links find a canvas or a view spec as a file. */
export type Destination = NoteNames | FileRecord

/** Links by id also stand where the grammar lists none: between `<` and `>`, and in a canvas's web cards. */
const idLink = /quire-note:(?:\/\/)?[0-9a-f]{32}/gi

/** By each link that leads somewhere, as `fileLinkOf` writes it. */
export function meaningsIn(
  kind: DataKind | null,
  text: string,
  place: LinkPlace,
): ReadonlyMap<string, Meaning> {
  const meanings = new Map<string, Meaning>()
  for (const link of namingLinksIn(kind, text)) {
    const meaning = meaningOf(link, place)
    if (meaning !== undefined) meanings.set(fileLinkOf(link), meaning)
  }
  for (const [name] of text.matchAll(idLink)) {
    const id = place.names.resolve(place.location, { form: 'markdown', name })?.note.id
    if (id !== undefined) meanings.set(name, id)
  }
  return meanings
}

/** Changes only the paths of links that would miss their destination. */
export function linkEdits(
  { body, dataKind, links }: ArrivingNote,
  place: LinkPlace,
  destinationOf: (to: string) => Destination | undefined,
): readonly Edit[] {
  const kind = dataKind ?? null
  const destinations = new Map(links.map(({ link, to }) => [link, destinationOf(to)]))
  const byName = namingLinksIn(kind, body).flatMap((link) => {
    const to = destinations.get(fileLinkOf(link))
    if (to === undefined || isSame(meaningOf(link, place), to)) return []
    const insert = escapeForQuote(fileLinkSource(link, pathTo(to, link, place)), link.quote)
    return { from: link.pathSpan.from, to: link.pathSpan.to, insert }
  })
  const byId = [...body.matchAll(idLink)].flatMap(({ 0: link, index }) => {
    const to = destinations.get(link)
    const id = to && idOf(to)
    return id === undefined ? [] : { from: index, to: index + link.length, insert: noteLink(id) }
  })
  return disjointEdits([...sourceEdits(kind, body, byName), ...byId])
}

function namingLinksIn(kind: DataKind | null, text: string): readonly MarkdownLink[] {
  return linksByTarget(asMarkdown(kind, text)).filter(
    (link) => !link.isExternal && link.path.search(idLink) !== 0,
  )
}

/** A file goes before a note, unless the link has a note's ending. */
function meaningOf(link: MarkdownLink, place: LinkPlace): Meaning | undefined {
  const name = linkNameOf(link)
  const id = name === null ? undefined : place.names.resolve(place.location, name)?.note.id
  if (id !== undefined && splitNoteEnding(link.path).ending !== '') return id
  const file = place.files.resolve(link, place.home)
  return file?.note ?? file ?? id
}

function idOf(to: Destination): NoteId | undefined {
  return 'id' in to ? to.id : to.note
}

function isSame(meaning: Meaning | undefined, to: Destination): boolean {
  if (typeof meaning !== 'object') return meaning !== undefined && meaning === idOf(to)
  return 'hash' in to && fileKey(meaning) === fileKey(to)
}

function pathTo(to: Destination, link: MarkdownLink, { names, location }: LinkPlace): string {
  if ('hash' in to) return to.path
  const like = { form: link.kind === 'wiki' ? 'wiki' : 'markdown', name: link.path } as const
  const ending = splitNoteEnding(link.path).ending === '' ? '' : to.ending
  return pathLink(names, location, to, { like, ending })
}
