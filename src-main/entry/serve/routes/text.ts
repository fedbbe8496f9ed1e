/** Searching, finding a note by name, and edits that need no revision. */
import { z } from 'zod'
import { isNoteId } from '../../../../src-shared/base/ids.ts'
import { type NoteSummary, searchLimitMax } from '../../../../src-shared/ipc/contract.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { matchNotes, similarNotes } from '../note-lookup.ts'
import { type Api, bodyOf, limitOf, malformed, noteIdOf, queryOf, waitOf } from '../request.ts'
import { json, written } from '../responses.ts'

const searchLimitDefault = 100
const appendSchema = z.strictObject({ text: z.string().min(1) })
const mergeSchema = z.strictObject({ base: z.string(), body: z.string() })

export function textRoutes(app: Api, { notes }: Pick<Device, 'notes'>): void {
  app.get('/v1/search', async (c) => {
    const query = queryOf(c, 'query') ?? ''
    if (query.length > queryLengthMax) {
      throw malformed(`A search can have at most ${queryLengthMax} characters.`)
    }
    const limit = limitOf(c, searchLimitDefault, searchLimitMax)
    const request = {
      query,
      within: { kind: 'all' },
      limit: Math.min(limit + 1, searchLimitMax),
    } as const
    const { hits, isComplete } = await notes.search(request)
    const page = hits.slice(0, limit)
    const summaries = await notes.summaries(page.map(({ id }) => id))
    const found = page.flatMap(({ excerpt }, at) => {
      const note = summaries[at]
      return note ? [{ ...brief(note), excerpt }] : []
    })
    return json({ notes: found, hasMore: hits.length > limit || !isComplete })
  })

  app.get('/v1/lookup', async (c) => {
    const name = queryOf(c, 'name') ?? ''
    if (name.trim() === '') throw malformed('name: a title or an id')
    const [byId] = isNoteId(name) ? await notes.summaries([name]) : []
    const all = byId ? [byId] : await notes.all()
    const found = matchNotes(all, name)
    const similar = found.length === 0 ? similarNotes(all, name) : []
    return json({ notes: found.map(brief), similar: similar.map(brief) })
  })

  app.post('/v1/notes/:id/append', async (c) => {
    const [id, wait] = [noteIdOf(c), waitOf(c)]
    const { text } = await bodyOf(c, appendSchema)
    return written(await notes.appendText(id, text, wait))
  })

  app.post('/v1/notes/:id/merge', async (c) => {
    const [id, wait] = [noteIdOf(c), waitOf(c)]
    return written(await notes.mergeText(id, await bodyOf(c, mergeSchema), wait))
  })
}

function brief({ id, title, notebook = null, tags, trashed, updatedAt }: NoteSummary) {
  return { id, title, notebook, tags, trashed, updatedAt }
}
