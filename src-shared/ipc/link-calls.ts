/** The calls about links and renames. All wait until the link index is current, and leave out the trash. */
import { z } from 'zod'
import type { NoteId } from '../base/ids.ts'
import { queryLengthMax } from '../notes/query.ts'
import { pathLengthMax, titleLengthMax } from '../notes/replicated/limits.ts'
import { call } from './call.ts'
import type { LinkedNote, LinkGraph, LinkingNotes, NameMatch, Renamed, TagCount } from './links.ts'
import { noteIdSchema as id, linksPerRequestMax } from './schemas.ts'

export const graphDepthMax = 3
export const paragraphLengthMax = 20_000
export const nameMatchesMax = 1_000
/** A notebook and a name. */
export const linkNameLengthMax = 2 * pathLengthMax

const offset = z.int().min(0)
const someNotes = z.strictObject({ id, limit: z.int().min(0) })
const link = z.strictObject({
  form: z.enum(['wiki', 'markdown']),
  name: z.string().max(linkNameLengthMax),
})

export const linkCalls = {
  /** The note that each link leads to, in order. `from` null: a note that does not exist yet. */
  'links/resolve': call(
    z.strictObject({ from: id.nullable(), links: z.array(link).max(linksPerRequestMax) }),
  ).returns<readonly (LinkedNote | null)[]>(),
  'links/backlinks': call(someNotes).returns<LinkingNotes>(),
  /** Where the note's title, name or aliases stand without a link. Reads every text. */
  'links/mentions': call(someNotes).returns<LinkingNotes>(),
  /** Makes the mention in `note` a link to `id`. */
  'links/link-mention': call(
    z.strictObject({
      id,
      note: id,
      from: offset,
      to: offset,
      match: z.string().max(linkNameLengthMax),
    }),
  ).tries<null>(),
  /** Gives the paragraph with this source text a block id, so that a link can lead to it. */
  'links/name-block': call(
    z.strictObject({
      id,
      paragraph: z.string().max(paragraphLengthMax),
      block: z.string().regex(/^[A-Za-z0-9-]{1,32}$/),
    }),
  ).tries<null>(),
  /** `id` null: all notes. */
  'links/graph': call(
    z.strictObject({ id: id.nullable(), depth: z.int().min(1).max(graphDepthMax) }),
  ).returns<LinkGraph>(),
  /** Notes by title, name, alias or path, best first; the newest for an empty query. */
  'links/names': call(
    z.strictObject({
      query: z.string().max(queryLengthMax),
      limit: z.int().min(1).max(nameMatchesMax),
      from: id.optional(),
    }),
  ).returns<readonly NameMatch[]>(),
  /** The names of notes besides their titles: aliases, and the name of an imported file. */
  'links/aliases': call(z.null()).returns<
    readonly { readonly id: NoteId; readonly names: readonly string[] }[]
  >(),
  /** The notes with open tasks, newest first. */
  'links/tasks': call(z.null()).returns<readonly NoteId[]>(),
  /** Tags of both kinds, with the parents of nested ones. */
  'links/tags': call(z.null()).returns<readonly TagCount[]>(),
  /** A note's text with its pending edits, without opening it. */
  'links/text': call(z.strictObject({ id })).returns<string | null>(),
  /** `name` null: back to the name that the note's file or first line gives it. */
  'links/rename': call(
    z.strictObject({ id, name: z.string().max(titleLengthMax).nullable() }),
  ).tries<Renamed>(),
  /** The cursor has left the line that the note takes its title from. If that was changed, this is a rename. */
  'links/title-left': call(z.strictObject({ id })).tries<Renamed>(),
  'links/undo': call(z.strictObject({ undo: z.string().max(64) })).tries<Renamed>(),
} as const
