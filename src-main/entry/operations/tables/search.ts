/** Searching, and finding a note by name. */

import { z } from 'zod'
import type { DataNotesOption } from '../../../../src-shared/basics/data-kind.ts'
import { searchLimitMax, searchSorts } from '../../../../src-shared/ipc/contract.ts'
import { dataKindSchema } from '../../../../src-shared/ipc/note-schemas.ts'
import {
  boolean,
  int,
  namedObject,
  object,
  string,
  stringOrNull,
  strings,
} from '../../../../src-shared/ipc/public-schema.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import { notebookLengthMax, tagLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { NotesDevice } from '../../../app/guest/notes-device.ts'
import { allowsNotebook } from '../../../core/requests/notebook-limit.ts'
import { waitMsMax } from '../../../core/requests/wait.ts'
import { withCanvases } from '../../../features/files/searched-canvases.ts'
import { lookUp } from '../look-up.ts'
import { guest, route } from '../operation.ts'
import { flag, flagOn, integer, invalid, makeRequired, oneOf, parameter } from '../parameters.ts'
import { ProblemError } from '../problem.ts'
import { regexOf } from '../regex-query.ts'
import { dataNotesField } from '../shared-schemas.ts'
import { requireNoLimit, within } from '../within.ts'

export const scopeSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['all', 'pinned', 'archive', 'trash', 'review']) }),
  z.strictObject({ kind: z.literal('notebook'), notebook: string.min(1).max(notebookLengthMax) }),
  z.strictObject({ kind: z.literal('tag'), tag: string.min(1).max(tagLengthMax) }),
])

const search = z.strictObject({
  query: string.max(queryLengthMax),
  within: scopeSchema,
  limit: int.min(1).max(searchLimitMax),
  /** Also count the matches beyond `limit`, which takes longer. */
  isCounted: boolean.optional(),
  /** Also search the PDFs that have been read. */
  files: boolean.optional(),
  /** The same, and the pictures too. */
  pictures: boolean.optional(),
  /** The query is one regular expression. */
  regex: boolean.optional(),
  /** Plain words also find their other forms, unless this is false. */
  forms: boolean.optional(),
  /** If nothing is found, offer the notes with most of the rare words. */
  partial: boolean.optional(),
  /** Default: `best`. */
  sort: z.enum(searchSorts).optional(),
  isReversed: boolean.optional(),
  ...dataNotesField,
})
const query = parameter({ type: 'string', maxLength: queryLengthMax }, (text) => {
  if ((text ?? '').length <= queryLengthMax) return text ?? ''
  throw new ProblemError('malformed', `A search can have at most ${queryLengthMax} characters.`)
})
const titleOrId = parameter({ type: 'string' }, (text, name) =>
  text?.trim() ? text : invalid(name, 'a title or an id'),
)

const brief = {
  id: string,
  title: string,
  notebook: stringOrNull,
  tags: strings,
  trashed: boolean,
  updatedAt: string,
  dataKind: dataKindSchema,
}
const briefNotes = z.array(namedObject('BriefNote', () => brief))

const fileHits = z.array(
  namedObject('FileHit', () => ({
    path: string,
    page: int,
    excerpt: string,
    picture: string.optional(),
  })),
)

/** How long a search with `files` waits for PDFs that are not read yet, in ms. */
const filesWaitMsDefault = 30_000

async function searchedFiles(
  device: NotesDevice,
  waitMs: number,
  option: DataNotesOption,
  withPictures: boolean,
) {
  const member = await device.member()
  return withCanvases(member, await member.pdfs.forSearch(waitMs, withPictures), option)
}

export const searchOperations = [
  guest.call('notes/search', search, async ({ files, pictures = false, ...request }, device) =>
    device.notes.search({
      ...request,
      forms: request.forms ?? true,
      sort: request.sort ?? 'best',
      regex: await regexOf(request),
      files: files || pictures ? await searchedFiles(device, 0, request, pictures) : null,
    }),
  ),
  guest.call(
    'notes/suggest',
    search.pick({ query: true, within: true, dataNotes: true, forms: true }),
    ({ forms = true, ...request }, { notes }) => notes.suggest({ ...request, forms }),
  ),
  route('GET /v1/search', 'Search notes, also for other forms of the words, the best match first', {
    params: {
      query,
      limit: integer(1, searchLimitMax, 100),
      regex: flag,
      forms: flagOn,
      suggest: flag,
      sort: oneOf(...searchSorts),
      reverse: flag,
      files: flag,
      pictures: flag,
      wait: integer(0, waitMsMax, filesWaitMsDefault),
      dataNotes: flag,
      within,
    },
    output: object(() => ({
      notes: z.array(z.object({ ...brief, excerpt: string, files: fileHits.optional() })),
      hasMore: boolean,
      unlinkedFiles: fileHits.optional(),
      pendingFiles: int.optional(),
      pendingPictures: int.optional(),
      partialMatches: z.array(z.object({ ...brief, excerpt: string, missing: strings })).optional(),
      suggestion: string.optional(),
    })),
    run: async ({ query, limit, regex, reverse, dataNotes, ...asked }, device, caller) => {
      const { forms = true, sort = 'best' } = asked
      const suggest = asked.suggest ?? forms
      const pictures = asked.pictures ?? false
      const files = asked.files || pictures
      const { wait, within: notebooks } = caller
      if (files) requireNoLimit(notebooks, pictures ? '`pictures`' : '`files`')
      if (regex && files)
        throw new ProblemError('malformed', 'A regular expression can’t search PDFs.')
      const request = {
        query,
        forms,
        dataNotes,
        notebooks,
        limit: Math.min(limit + 1, searchLimitMax),
      }
      const {
        hits,
        isComplete,
        unlinkedFiles = [],
        unreadFiles = 0,
        partialHits = [],
      } = await device.notes.search({
        ...request,
        regex: await regexOf({ query, regex }),
        partial: forms,
        sort,
        isReversed: reverse ?? false,
        within: { kind: 'all' },
        isPatient: true,
        files: files ? await searchedFiles(device, wait.ms, request, pictures) : null,
      })
      const { view, pdfs } = await device.member()
      const found = hits.slice(0, limit).flatMap(({ id, excerpt, files: inFiles = [] }) => {
        const note = view.summary(id)
        if (note === null || !allowsNotebook(notebooks, note.notebook)) return []
        return [{ ...note, excerpt, ...(files && { files: inFiles }) }]
      })
      const hasMore = hits.length > limit || !isComplete || unlinkedFiles.length > limit
      const aboutFiles = { unlinkedFiles: unlinkedFiles.slice(0, limit), pendingFiles: unreadFiles }
      const aboutPictures = pictures && { pendingPictures: (await pdfs.pictureStatus()).pending }
      const partialMatches = partialHits.slice(0, limit).flatMap(({ id, excerpt, missing }) => {
        const note = view.summary(id)
        if (note === null || !allowsNotebook(notebooks, note.notebook)) return []
        return [{ ...note, excerpt, missing: [...missing] }]
      })
      const isEmpty = hits.length + unlinkedFiles.length === 0
      const suggestion = suggest && isEmpty && !regex ? await device.notes.suggest(request) : null
      return {
        notes: found,
        hasMore,
        ...(files && aboutFiles),
        ...aboutPictures,
        ...(partialMatches.length > 0 && { partialMatches }),
        ...(suggestion !== null && { suggestion }),
      }
    },
  }),
  route('GET /v1/lookup', 'Find the notes that a title or an id names', {
    params: { name: makeRequired(titleOrId), dataNotes: flag, within },
    output: object(() => ({ notes: briefNotes, similar: briefNotes })),
    run: async (request, device, { within }) => lookUp(await device.member(), request, within),
  }),
] as const
