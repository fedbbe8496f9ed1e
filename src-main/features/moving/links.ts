/** What the links of a note mean, and the edits that keep that in another collection. Pure. */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { fileLinkOf } from '../../../src-shared/files/links.ts'
import { noteLink } from '../../../src-shared/ipc/note-link.ts'
import { fileLinkSource } from '../../../src-shared/links/link-spelling.ts'
import { disjointEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../src-shared/markdown/front-matter-links.ts'
import { eachLink } from '../../../src-shared/markdown/links.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import {
  type Destination,
  eachNamingLink,
  idOf,
  type LinkPlace,
  type Meaning,
  meaningOf,
  respellingEdits,
} from '../../core/link-keeping/meanings.ts'
import { type ArrivingNote, leftBehind } from './arriving-note.ts'

/** Links by id also stand where the grammar lists none: between `<` and `>`, and in a canvas's web cards. */
const idLink = /quire-note:(?:\/\/)?[0-9a-f]{32}/gi

/** By each link that leads somewhere, as `fileLinkOf` writes it. */
export function meaningsIn(
  kind: DataKind | null,
  text: string,
  place: LinkPlace,
): ReadonlyMap<string, Meaning> {
  const meanings = new Map<string, Meaning>()
  for (const link of eachNamingLink(eachLink(asMarkdown(kind, text)))) {
    const meaning = meaningOf(link, place)
    if (meaning !== undefined) meanings.set(fileLinkOf(link), meaning)
  }
  for (const [name] of text.matchAll(idLink)) {
    const id = place.names.resolve(place.location, { form: 'markdown', name })?.note.id
    if (id !== undefined) meanings.set(name, id)
  }
  return meanings
}

/** What the text shows in place, and does not merely link to. */
export function embeddedIn(
  kind: DataKind | null,
  text: string,
  place: LinkPlace,
): ReadonlySet<Meaning> {
  const embeds = eachLink(asMarkdown(kind, text)).filter(({ isEmbed }) => isEmbed)
  const meanings = eachNamingLink(embeds).map((link) => meaningOf(link, place))
  return new Set(meanings.filter((meaning) => meaning !== undefined))
}

/** Changes only the paths of links that would miss their destination, and of cut links that would find another. */
export function linkEdits(
  { body, dataKind, links }: ArrivingNote,
  place: LinkPlace,
  destinationOf: (to: string) => Destination | undefined,
): readonly Edit[] {
  const kind = dataKind ?? null
  const markdown = asMarkdown(kind, body)
  const destinations = new Map(links.map(({ link, to }) => [link, destinationOf(to)]))
  const cut = new Set(links.filter(({ to }) => to === leftBehind).map(({ link }) => link))
  const byName = [
    ...respellingEdits(markdown, place, (link) => destinations.get(fileLinkOf(link))),
    ...cuttingEdits(markdown, place, cut),
  ]
  const newIdOf = (link: string): NoteId | undefined => {
    const to = destinations.get(link)
    if (to !== undefined) return idOf(to)
    // A daily note has the same id in every collection.
    const namesake = place.names.resolve(place.location, { form: 'markdown', name: link })
    return cut.has(link) && namesake !== null ? textHash(link).slice(0, 32) : undefined
  }
  const byId = [...body.matchAll(idLink)].flatMap(({ 0: link, index }) => {
    const id = newIdOf(link)
    return id === undefined ? [] : { from: index, to: index + link.length, insert: noteLink(id) }
  })
  return disjointEdits([...sourceEdits(kind, body, byName), ...byId])
}

/** It is not translated, because a repeated move must give the same text. */
const cutMark = ' (left behind)'
/** Before the ending of a file's name, and before a query such as `?raw=true`. */
const fileStemEnd = /(?:\.[^./?]*)?(?:\?.*)?$/

export function withCutMark(path: string, isFile: boolean): string {
  const at = isFile ? path.search(fileStemEnd) : splitNoteEnding(path).stem.length
  return path.slice(0, at) + cutMark + path.slice(at)
}

function cuttingEdits(
  markdown: string,
  place: LinkPlace,
  cut: ReadonlySet<string>,
): readonly Edit[] {
  if (cut.size === 0) return []
  return eachNamingLink(eachLink(markdown))
    .filter((link) => cut.has(fileLinkOf(link)) && meaningOf(link, place) !== undefined)
    .map((link) => {
      const { path, pathSpan, quote } = link
      const marked = withCutMark(path, place.files.resolve(link, place.home) !== null)
      return { ...pathSpan, insert: escapeForQuote(fileLinkSource(link, marked), quote) }
    })
    .toArray()
}
