import { z } from 'zod'
import { isNoteId, type NoteId } from '../../../src-shared/base/ids.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import {
  changesSchema,
  fieldsIn,
  mergedBodyBytesMax,
  someFields,
  tagsSchema,
  timeSchema,
  titleInputLengthMax,
} from '../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { ListNotes, NoteDetail } from '../../notes/reading/note-list.ts'
import { listLimitDefault, listLimitMax } from '../../notes/reading/note-list.ts'
import type { EditNote } from '../../notes/writes/write-requests.ts'
import type { Wait } from '../../requests/wait.ts'
import type { Api } from '../api.ts'
import { readJson } from '../body.ts'
import { problemResponse } from '../problem.ts'
import {
  badWait,
  errorResponse,
  json,
  queryOf,
  waitOf,
  wholeNumber,
  written,
  yesOrNo,
} from '../responses.ts'
import { toJson as serveInlineFile } from './attachments.ts'

const title = z.string().max(titleInputLengthMax)
/** Only bounds parsing. The device checks the real limit in UTF-8 bytes, which results in 413. */
const body = z.string().max(2 * mergedBodyBytesMax)

const createSchema = z.strictObject({
  id: z.string().refine(isNoteId, '32 hexadecimal digits').optional(),
  title: title.nullable().optional(),
  body: body.optional(),
  tags: tagsSchema.optional(),
  ...someFields,
  createdAt: timeSchema.optional(),
  updatedAt: timeSchema.optional(),
})
const putSchema = z.strictObject({ body, baseRev: z.int().min(0).optional(), ...someFields })
const changeSchema = z.strictObject({ baseRev: z.int().min(0), changes: changesSchema })
const edits = {
  title: title.nullable().optional(),
  tags: tagsSchema.optional(),
  ...someFields,
  createdAt: timeSchema.optional(),
  updatedAt: timeSchema.optional(),
}
const editSchema = z
  .strictObject(edits)
  .refine(
    (edit) => Object.keys(edit).length > 0,
    `one of ${Object.keys(edits).join(', ')} is needed`,
  )
/** Picks the schema by the fields present, so that a validation error refers to the form that the client meant. */
const patchSchema = z.looseObject({}).transform((fields, context) => {
  const isChange = 'changes' in fields || 'baseRev' in fields
  const read = (isChange ? changeSchema : editSchema).safeParse(fields)
  if (read.success) return read.data
  for (const { path, message } of read.error.issues) {
    context.addIssue({ code: 'custom', path, message })
  }
  return z.NEVER
})

type Write = (id: NoteId, wait: Wait) => Promise<Response>

export function noteRoutes(app: Api, device: Device): void {
  app.get('/v1/notes', async (c) => {
    const request = parseListParams(queryOf(c.req.url))
    if (typeof request === 'string') return problemResponse('malformed', request)
    const page = await device.notes.list(request)
    if (!page.ok) return errorResponse(page.error)
    const notes = page.value.notes.map(async (note) => ({
      ...listed(note),
      files: (await device.files.linkedFrom(note.id)).map(serveInlineFile),
    }))
    return json({ notes: await Promise.all(notes), cursor: page.value.cursor })
  })

  app.post('/v1/notes', async (c) => {
    const wait = waitOf(queryOf(c.req.url))
    if (wait === null) return badWait()
    const request = await readJson(c.env.incoming, createSchema)
    if (!request.ok) return request.error
    // Null means the same as an absent field.
    const given = Object.entries(request.value).filter(([, value]) => value !== null)
    return written(await device.notes.create(Object.fromEntries(given), wait), 201)
  })

  app.get('/v1/notes/:id', async (c) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const read = c.req.query('read')
    if (read !== undefined && read !== 'linearizable' && read !== 'local') {
      return problemResponse('malformed', 'read: linearizable, or local (the default)')
    }
    const note = await device.notes.read(id, { linearizable: read === 'linearizable' })
    return note.ok ? json(detailed(note.value)) : errorResponse(note.error)
  })

  const writing = (c: { req: { param(name: 'id'): string; url: string } }, write: Write) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const wait = waitOf(queryOf(c.req.url))
    return wait === null ? badWait() : write(id, wait)
  }

  app.put('/v1/notes/:id', (c) =>
    writing(c, async (id, wait) => {
      const request = await readJson(c.env.incoming, putSchema)
      if (!request.ok) return request.error
      const { baseRev = null } = request.value
      return written(await device.notes.putText(id, { ...request.value, baseRev }, wait), 200)
    }),
  )

  app.patch('/v1/notes/:id', (c) =>
    writing(c, async (id, wait) => {
      const request = await readJson(c.env.incoming, patchSchema)
      if (!request.ok) return request.error
      if ('changes' in request.value)
        return written(await device.notes.changeText(id, request.value, wait), 200)
      return written(await device.notes.edit(id, request.value as EditNote, wait), 200)
    }),
  )

  app.delete('/v1/notes/:id', (c) =>
    writing(c, async (id, wait) => {
      const purge = yesOrNo(c.req.query('purge') ?? 'false')
      if (purge === null) return problemResponse('malformed', 'purge: true or false')
      const done = purge ? device.notes.purge(id, wait) : device.notes.trash(id, wait)
      return written(await done, 200)
    }),
  )

  app.post('/v1/notes/:id/restore', (c) =>
    writing(c, async (id, wait) => written(await device.notes.restore(id, wait), 200)),
  )
}

export function noNote(id: string): Response {
  return problemResponse('not-found', `there is no note ${id.slice(0, 64)}`)
}

function parseListParams(query: URLSearchParams): ListNotes | string {
  const trashed = query.get('trashed')
  const limit = wholeNumber(query.get('limit') ?? String(listLimitDefault))
  if (trashed !== null && yesOrNo(trashed) === null) return 'trashed: true or false'
  if (limit === null || limit < 1 || limit > listLimitMax) {
    return `limit: a number from 1 to ${listLimitMax}`
  }
  return {
    query: query.get('query') || null,
    tag: query.get('tag') || null,
    notebook: query.get('notebook') || null,
    trashed: trashed === null ? null : yesOrNo(trashed),
    limit,
    cursor: query.get('cursor') || null,
  }
}

function listed(note: NoteSummary) {
  const { id, title, titleDerived, rev, tags, trashed, createdAt, updatedAt, durability } = note
  const places = { tags, inlineTags: note.inlineTags ?? [], trashed, ...fieldsIn(note) }
  return { id, title, titleDerived, rev, ...places, createdAt, updatedAt, durability }
}

function detailed({ summary, body: text, draft, pending, files }: NoteDetail) {
  const note = { ...listed(summary), body: text, files: files.map(serveInlineFile) }
  return pending === 0 ? note : { ...note, draft: draft ?? text, pending }
}
