/** A note's links and backlinks for the local API, which names their targets as an export would. */

import { z } from 'zod'
import { type DataNotesOption, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { dataKindSchema } from '../../../src-shared/ipc/note-schemas.ts'
import {
  boolean,
  object,
  type Public,
  string,
  stringOrNull,
} from '../../../src-shared/ipc/public-schema.ts'
import { anchorOf, deepCopy, linkNameOf } from '../../../src-shared/links/note-links.ts'
import { noteLinksMax } from '../../../src-shared/markdown/limits.ts'
import { isFileValue } from '../../../src-shared/markdown/link.ts'
import { firstLinksOf, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import { linkedNote, linkLocationOf } from '../../core/link-index/link-queries.ts'
import { allowsNote, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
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
  dataKind: dataKindSchema,
  heading: stringOrNull,
  block: stringOrNull,
  embed: boolean,
}))

export type NoteLinks = Public<typeof noteLinks>
export const noteLinks = object(() => ({
  path: string,
  links: z.array(listedLink),
  /** The note has more links than are listed. */
  isCut: z.literal(true).optional(),
  backlinks: z.array(
    z.object({ id: string, title: string, dataKind: dataKindSchema, context: string }),
  ),
  /** Long notes that `backlinks` leaves out, because they are still being read. */
  unreadNotes: z.array(string).optional(),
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
  request: DataNotesOption & {
    readonly id: NoteId
    readonly backlinks?: boolean
    readonly complete?: boolean | null | undefined
  },
  currentLocations: (text: string) => ExportLocations,
): Promise<NoteLinks | null> {
  const { index, notes, offload } = ports
  const { id } = request
  // Whoever names a data note knows of them.
  const dataNotes = request.dataNotes ?? dataKindOf(notes.note(id)?.fields) !== null
  const limit = request.backlinks === false ? 0 : Number.POSITIVE_INFINITY
  const all = { ...request, dataNotes, limit }
  const backlinks = await findBacklinks(ports, all, (found) => {
    const { linker, text, links } = found
    const { from, to } = sentenceAround(text, links[0] ?? { from: 0, to: 0 })
    return { ...linkedNote(linker), context: deepCopy(text.slice(from, to).trim()) }
  })
  const text = await notes.markdown(id)
  if (text === null) return null
  const found = await offloadFor(offload, text.length).run(firstLinksOf, text)
  const locations = currentLocations(text)
  const path = locations.note(id)
  if (path === null) return null
  const links = found.slice(0, noteLinksMax).flatMap((link): ListedLink | [] => {
    if (isFileValue(link)) return []
    const name = linkNameOf(link)
    const noteId = (name && index.names.resolve(linkLocationOf(index, id), name)?.note.id) ?? null
    const isNote = noteId !== null && (link.path === '' || splitNoteEnding(link.path).ending !== '')
    const file = link.isExternal || isNote || link.kind === 'html' ? null : locations.file(link)
    const source = { text: text.slice(link.from, link.to) }
    const embed = link.isEmbed
    const dataNote = dataNotes && name ? index.dataLinks.resolve(id, name) : undefined
    if (dataNote !== undefined) {
      const dataKind = index.names.get(dataNote)?.dataKind
      return { ...source, target: file, noteId: dataNote, dataKind, ...anchorOf(link), embed }
    }
    if (file !== null) {
      return { ...source, target: file, noteId: null, heading: null, block: null, embed }
    }
    if (name === null) return []
    const target = noteId === null ? null : locations.note(noteId)
    return { ...source, target, noteId, ...anchorOf(link), embed }
  })
  const isCut = found.length > noteLinksMax || undefined
  return {
    path,
    links,
    isCut,
    backlinks: backlinks.notes,
    unreadNotes: backlinks.unreadNotes?.slice(),
  }
}

/** A link to an attachment, or to a note outside the notebooks, becomes a link to nothing. */
export function linksWithin(
  { notes }: Pick<BacklinkPorts, 'notes'>,
  { links, backlinks, unreadNotes = [], ...rest }: NoteLinks,
  notebooks: NotebookLimit,
): NoteLinks {
  const isAllowed = (id: NoteId | null): boolean =>
    allowsNote(notebooks, id === null ? null : notes.note(id))
  const nowhere = { target: null, noteId: null, dataKind: undefined }
  return {
    ...rest,
    links: links.map((link) => (isAllowed(link.noteId) ? link : { ...link, ...nowhere })),
    backlinks: backlinks.filter(({ id }) => isAllowed(id)),
    ...(unreadNotes.some(isAllowed) && { unreadNotes: unreadNotes.filter(isAllowed) }),
  }
}
