/** A note's links and backlinks for the local API, which names their targets as an export would. */

import { z } from 'zod'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import {
  boolean,
  object,
  type Public,
  string,
  stringOrNull,
} from '../../../src-shared/ipc/public-schema.ts'
import { anchorOf, detached, linkNameOf } from '../../../src-shared/links/note-links.ts'
import { linksOf, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import { baseOf } from '../../core/link-index/link-queries.ts'
import { offloadFor } from '../../logic/scheduling/offload.ts'
import { sentenceAround } from '../../logic/text/sentences.ts'
import { type BacklinkPorts, findBacklinks } from './backlinks.ts'

type ListedLink = Public<typeof listedLink>
const listedLink = object(() => ({
  /** The link's whole source. */
  text: string,
  /** Null: a link to nothing. */
  target: stringOrNull,
  /** Null also for an attachment. */
  noteId: stringOrNull,
  heading: stringOrNull,
  block: stringOrNull,
  embed: boolean,
}))

export type NoteLinks = Public<typeof noteLinks>
export const noteLinks = object(() => ({
  path: string,
  links: z.array(listedLink),
  backlinks: z.array(z.object({ id: string, title: string, context: string })),
}))

/** Where an export puts things. */
export interface ExportLocations {
  note(id: NoteId): string | null
  /** The attachment that a link of the note means, if any. */
  file(link: MarkdownLink): string | null
}

/** Null: there is no such note. */
export async function listLinks(
  ports: BacklinkPorts,
  id: NoteId,
  currentLocations: (text: string) => ExportLocations,
): Promise<NoteLinks | null> {
  const { index, notes, offload } = ports
  const backlinks = await findBacklinks(ports, { id, limit: Number.POSITIVE_INFINITY }, (found) => {
    const { source, text, links } = found
    const { from, to } = sentenceAround(text, links[0] ?? { from: 0, to: 0 })
    return { id: source.id, title: source.title, context: detached(text.slice(from, to).trim()) }
  })
  const text = await notes.text(id)
  if (text === null) return null
  const found = await offloadFor(offload, text.length).run(linksOf, text)
  const locations = currentLocations(text)
  const path = locations.note(id)
  if (path === null) return null
  const links = found.flatMap((link): ListedLink | [] => {
    const name = linkNameOf(link)
    const noteId = (name && index.names.resolve(baseOf(index, id), name)?.note.id) ?? null
    const isNote = noteId !== null && (link.path === '' || splitNoteEnding(link.path).ending !== '')
    const file = link.isExternal || isNote || link.kind === 'html' ? null : locations.file(link)
    const source = { text: text.slice(link.from, link.to) }
    const embed = link.isEmbed
    if (file !== null) {
      return { ...source, target: file, noteId: null, heading: null, block: null, embed }
    }
    if (name === null) return []
    const target = noteId === null ? null : locations.note(noteId)
    return { ...source, target, noteId, ...anchorOf(link), embed }
  })
  return { path, links, backlinks: backlinks.notes }
}
