/** Searching, finding a note by name, and edits that need no revision. */
import { z } from 'zod'
import { isNoteId } from '../../../src-shared/base/ids.ts'
import { type NoteSummary, searchLimitMax } from '../../../src-shared/ipc/contract.ts'
import { queryLengthMax } from '../../../src-shared/notes/query.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Api } from '../api.ts'
import { readJson } from '../body.ts'
import { matchNotes, similarNotes } from '../note-lookup.ts'
import { problemResponse } from '../problem.ts'
import { badWait, json, queryOf, waitOf, wholeNumber, written } from '../responses.ts'
import { noNote } from './notes.ts'

const searchLimitDefault = 100
const appendSchema = z.strictObject({ text: z.string().min(1) })
const mergeSchema = z.strictObject({ base: z.string(), body: z.string() })

export function textRoutes(app: Api, { notes }: Pick<Device, 'notes'>): void {
  app.get('/v1/search', async (c) => {
    const params = queryOf(c.req.url)
    const query = params.get('query') ?? ''
    const limit = wholeNumber(params.get('limit') ?? String(searchLimitDefault))
    if (query.length > queryLengthMax) {
      return problemResponse('malformed', `A search can have at most ${queryLengthMax} characters.`)
    }
    if (limit === null || limit < 1 || limit > searchLimitMax) {
      return problemResponse('malformed', `limit: a number from 1 to ${searchLimitMax}`)
    }
    const request = {
      query,
      within: { kind: 'all' },
      limit: Math.min(limit + 1, searchLimitMax),
    } as const
    const { hits, isComplete } = await notes.search(request)
    const shown = hits.slice(0, limit)
    const summaries = await notes.summaries(shown.map(({ id }) => id))
    const found = shown.flatMap(({ excerpt }, at) => {
      const note = summaries[at]
      return note ? [{ ...brief(note), excerpt }] : []
    })
    return json({ notes: found, hasMore: hits.length > limit || !isComplete })
  })

  app.get('/v1/lookup', async (c) => {
    const name = queryOf(c.req.url).get('name') ?? ''
    if (name.trim() === '') return problemResponse('malformed', 'name: a title or an id')
    const [byId] = isNoteId(name) ? await notes.summaries([name]) : []
    const all = byId ? [byId] : await notes.all()
    const found = matchNotes(all, name)
    const similar = found.length === 0 ? similarNotes(all, name) : []
    return json({ notes: found.map(brief), similar: similar.map(brief) })
  })

  app.post('/v1/notes/:id/append', async (c) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const wait = waitOf(queryOf(c.req.url))
    if (wait === null) return badWait()
    const request = await readJson(c.env.incoming, appendSchema)
    if (!request.ok) return request.error
    return written(await notes.appendText(id, request.value.text, wait), 200)
  })

  app.post('/v1/notes/:id/merge', async (c) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const wait = waitOf(queryOf(c.req.url))
    if (wait === null) return badWait()
    const request = await readJson(c.env.incoming, mergeSchema)
    return request.ok ? written(await notes.mergeText(id, request.value, wait), 200) : request.error
  })
}

function brief({ id, title, notebook = null, tags, trashed, updatedAt }: NoteSummary) {
  return { id, title, notebook, tags, trashed, updatedAt }
}
