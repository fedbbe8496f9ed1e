/** What the links of a note mean, and the edits that keep that in another collection. Pure. */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { fileLinkOf } from '../../../src-shared/files/links.ts'
import { noteLink } from '../../../src-shared/ipc/note-link.ts'
import { disjointEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { eachLink } from '../../../src-shared/markdown/links.ts'
import {
  type Destination,
  eachNamingLink,
  idOf,
  type LinkPlace,
  type Meaning,
  meaningOf,
  respellingEdits,
} from '../../core/link-keeping/meanings.ts'
import type { ArrivingNote } from './arriving-note.ts'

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

/** Changes only the paths of links that would miss their destination. */
export function linkEdits(
  { body, dataKind, links }: ArrivingNote,
  place: LinkPlace,
  destinationOf: (to: string) => Destination | undefined,
): readonly Edit[] {
  const kind = dataKind ?? null
  const destinations = new Map(links.map(({ link, to }) => [link, destinationOf(to)]))
  const byName = respellingEdits(asMarkdown(kind, body), place, (link) =>
    destinations.get(fileLinkOf(link)),
  )
  const byId = [...body.matchAll(idLink)].flatMap(({ 0: link, index }) => {
    const to = destinations.get(link)
    const id = to && idOf(to)
    return id === undefined ? [] : { from: index, to: index + link.length, insert: noteLink(id) }
  })
  return disjointEdits([...sourceEdits(kind, body, byName), ...byId])
}
