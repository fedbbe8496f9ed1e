/** Links and renames. All leave out the trash, and wait until the link index is current; backlinks wait for no slow note. */

import { z } from 'zod'
import { isNoteId, type NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import type { LinkOrigin } from '../../../../src-shared/ipc/link-origin.ts'
import {
  composedLengthMax,
  inlineTagsUndo,
  linkNameLengthMax,
  linksPerRequestMax,
  nameMatchesMax,
  paragraphLengthMax,
  type Renamed,
} from '../../../../src-shared/ipc/links.ts'
import { int, object, string, strings } from '../../../../src-shared/ipc/public-schema.ts'
import { noteIdSchema as id, titleSchema } from '../../../../src-shared/ipc/schemas.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import type { NotesDevice } from '../../../app/guest/notes-device.ts'
import {
  linkGraph,
  matchNames,
  otherNames,
  resolveLinks,
} from '../../../core/link-index/link-queries.ts'
import { tagCounts } from '../../../core/link-index/tag-counts.ts'
import { noSuchNote, type Result } from '../../../core/requests/errors.ts'
import { homeIn } from '../../../features/files/link-names.ts'
import { findBacklinks, findMentions, withSentences } from '../../../features/links/backlinks.ts'
import { exportLocations } from '../../../features/links/export-locations.ts'
import { linkMention, nameBlock } from '../../../features/links/link-edits.ts'
import { linksWithin, listLinks, noteLinks } from '../../../features/links/outgoing-links.ts'
import { cardPaths } from '../../../features/links/renaming/canvas-renames.ts'
import type { NamingOptions } from '../../../features/links/renaming/note-renames.ts'
import { findSharedName } from '../../../features/links/shared-names.ts'
import { usedPropertyNames, usedPropertyValues } from '../../../features/links/used-properties.ts'
import { guest, guestMember, guestRowsOn, nothing, route } from '../operation.ts'
import { flag, flagOn, note } from '../parameters.ts'
import {
  dataNotesField,
  dataNotesOption,
  isPending,
  oneNote,
  originSchema,
  saved,
  unchangedQueries,
} from '../shared-schemas.ts'
import { limitedWrite, within } from '../within.ts'

const graphDepthMax = 3

const count = int.min(0)
const linkName = string.max(linkNameLengthMax)
const link = z.strictObject({ form: z.enum(['wiki', 'markdown']), name: linkName })
const linksFrom = z.strictObject({
  from: originSchema.nullable(),
  links: z.array(link).max(linksPerRequestMax),
})
const notesOnCanvas = z.strictObject({
  from: originSchema,
  ids: z.array(id).max(linksPerRequestMax),
})
const someNotes = oneNote.extend({ limit: count, ...dataNotesField })
const mention = oneNote.extend({ note: id, from: count, to: count, match: linkName })
const block = oneNote.extend({
  paragraph: string.max(paragraphLengthMax),
  block: string.regex(/^[A-Za-z0-9-]{1,32}$/),
})
const graph = z.strictObject({
  id: id.nullable(),
  depth: int.min(1).max(graphDepthMax),
  ...dataNotesField,
})
const nameQuery = z.strictObject({
  query: string.max(queryLengthMax),
  limit: int.min(1).max(nameMatchesMax),
  from: id.optional(),
  ...dataNotesField,
})
const ofProperty = z.strictObject({ name: linkName, except: id.nullable() })
const newName = oneNote.extend({
  name: titleSchema.nullable(),
  before: titleSchema.nullable().optional(),
})
const headingWords = string.max(paragraphLengthMax)
const newHeading = oneNote.extend({
  heading: z.strictObject({ words: headingWords, twins: count }),
  words: headingWords,
})
const extraction = oneNote.extend({
  from: count,
  text: string.max(composedLengthMax),
  title: string.trim().min(1).pipe(titleSchema),
})
const twoNotes = oneNote.extend({ into: id })
const undoToken = z.strictObject({ undo: string.max(64) })

const guestLinks = guestRowsOn(async (device) => (await device.member()).links)

function linkLocationOf(member: Parameters<typeof homeIn>[0], from: LinkOrigin) {
  return { id: '', ...homeIn(member, from) }
}

export const linkOperations = [
  // The note that each link leads to, in order. `from` null: a note that does not exist yet.
  guestMember.call('links/resolve', linksFrom, ({ from, links }, member) => {
    const origin = from === null || isNoteId(from) ? from : linkLocationOf(member, from)
    return resolveLinks(member.links.index, origin, links)
  }),
  // What a card of this canvas names each note by; null where there is no such note.
  guestMember.call('links/card-paths', notesOnCanvas, ({ from, ids }, member) =>
    cardPaths(member.links.index, linkLocationOf(member, from), ids),
  ),
  guestLinks.call('links/backlinks', someNotes, (request, links) =>
    findBacklinks(links, request, withSentences),
  ),
  guestLinks.call('links/shared-name', oneNote, ({ id }, links) => findSharedName(links.index, id)),
  route('GET /v1/notes/{id}/links', 'List the links and backlinks of a note', {
    params: { id: note, backlinks: flagOn, dataNotes: flag, complete: flag, within },
    output: noteLinks,
    run: async ({ id, complete, ...option }, device, { within }) => {
      const { links, attachments } = await device.member()
      // A rename, or the repair of links, may itself be waiting for a slow note.
      if ((await links.index.readAvailable({ complete })).length === 0) await links.settled()
      const locations = (text: string) => exportLocations({ ...links, attachments }, id, text)
      const listed = await listLinks(links, { id, complete, ...option }, locations)
      return listed === null ? fail(noSuchNote) : ok(linksWithin(links, listed, within))
    },
  }),
  // Where the note's title, name or aliases stand without a link.
  guestMember.call('links/mentions', someNotes, (request, { links, view, derived }) =>
    findMentions(links, { search: view.searchIndex, texts: derived.texts }, request),
  ),
  // Makes the mention in `note` a link to `id`.
  guestLinks.write('links/link-mention', mention, (request, links) => linkMention(links, request)),
  guestLinks.write('links/name-block', block, ({ id, paragraph, block }, links) =>
    nameBlock(links, id, paragraph, block),
  ),
  // `id` null: all notes.
  guestLinks.call('links/graph', graph, (request, { index, slices }) =>
    linkGraph(index, slices, request),
  ),
  // Notes by title, name, alias or path, best first; the newest for an empty query.
  guestLinks.call('links/names', nameQuery, (query, links) => matchNames(links.index, query)),
  guestLinks.call('links/aliases', dataNotesOption, (option, links) =>
    otherNames(links.index, option),
  ),
  // Tags of both kinds, with the parents of nested ones.
  guestLinks.call('links/tags', dataNotesOption, (option, links) => tagCounts(links, option)),
  // What the notes' properties use, the most frequent first.
  guestLinks.call('links/property-names', nothing, (_, links) => usedPropertyNames(links.index)),
  guestLinks.call('links/property-values', ofProperty, (request, { index, notes }) =>
    usedPropertyValues(index, notes, request),
  ),
  // A note's text with its pending edits, without opening it.
  guestLinks.call('links/text', oneNote, ({ id }, links) => links.notes.text(id)),
  // `name` null: back to the name that the note's file or first line gives it. `before`: the explicit title, or null for
  // none, that the user saw. If the note has another by now, that one is listed as a conflict.
  guest.fallible('links/rename', newName, ({ id, name, before }, device) =>
    rename(device, id, name, { titleBefore: before }),
  ),
  route('POST /v1/notes/{id}/rename', 'Rename a note, and repair the links to it', {
    params: { ...limitedWrite, dataNotes: flag },
    body: z.strictObject({ name: string.trim().min(1).pipe(titleSchema) }),
    output: object(() => ({ id: string, updated: strings, unchangedQueries, state: saved })),
    isPending,
    run: async ({ id, name, dataNotes }, device, { wait, within }) => {
      const renamed = await rename(device, id, name, { notebooks: within })
      if (!renamed.ok) return renamed
      const { updated } = renamed.value
      const { documents, writes, view } = await device.member()
      const pending = [id, ...updated].filter((each) => documents.get(each) !== undefined)
      // An empty edit waits for the note's pending ones.
      const results = await Promise.all(pending.map((each) => writes().change(each, ok, wait)))
      const isApplied = results.every((result) => !result.ok || result.value.state === 'applied')
      return {
        id,
        updated: view.filterByKind(updated, { dataNotes }),
        unchangedQueries: renamed.value.unchangedQueries,
        state: isApplied ? undefined : ('saved' as const),
      }
    },
  }),
  guestLinks.fallible('links/rename-heading', newHeading, async (request, { headings, titles }) => {
    await titles.left(request.id)
    return headings.rename(request)
  }),
  // Moves the `text` at `from` into a new note, and leaves a link.
  guestLinks.fallible('links/extract', extraction, async (request, { composer, titles }) => {
    await titles.left(request.id)
    return (await composer()).extract(request)
  }),
  // Appends the note to another one, and moves it to Trash.
  guestLinks.fallible('links/merge', twoNotes, async ({ id, into }, { composer, titles }) => {
    await Promise.all([titles.left(id), titles.left(into)])
    return (await composer()).merge(id, into)
  }),
  // The cursor has left the line that the note takes its title from. If that was changed, this is a rename.
  guestLinks.fallible('links/title-left', oneNote, ({ id }, links) => links.titles.left(id)),
  guestLinks.fallible(
    'links/undo',
    undoToken,
    async ({ undo }, { renames, allRenames }): Result<Renamed> => {
      if (undo !== inlineTagsUndo) return renames.undo(undo)
      const undone = await allRenames.restoreInlineTags()
      return undone.ok ? ok({ updated: [], undo: null }) : undone
    },
  ),
] as const

/** Resolves when all is saved here. */
async function rename(
  device: NotesDevice,
  id: NoteId,
  name: string | null,
  options: NamingOptions,
): Result<Renamed> {
  const { renames, titles } = (await device.member()).links
  await titles.left(id)
  return renames.rename(id, name, options)
}
