import { z } from 'zod'
import { isNoteId } from '../../../../src-shared/base/ids.ts'
import type { NoteSummary } from '../../../../src-shared/ipc/contract.ts'
import {
  changesSchema,
  fieldsIn,
  mergedBodyBytesMax,
  noteMetadata,
  someFields,
  titleSchema,
} from '../../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../../app/device/open-device.ts'
import {
  listLimitDefault,
  listLimitMax,
  type NoteDetail,
} from '../../../core/notes/reading/note-list.ts'
import type { EditNote } from '../../../core/notes/writes/write-requests.ts'
import {
  type Api,
  bodyOf,
  flagOf,
  limitOf,
  malformed,
  noteIdOf,
  queryOf,
  waitOf,
} from '../request.ts'
import { json, unwrap, written } from '../responses.ts'
import { fileToJson } from './attachments.ts'

/** Only bounds parsing. The device checks the real limit in UTF-8 bytes, which results in 413. */
const body = z.string().max(2 * mergedBodyBytesMax)

const edits = { title: titleSchema.nullable().optional(), ...noteMetadata }
const createSchema = z.strictObject({
  id: z.string().refine(isNoteId, '32 hexadecimal digits').optional(),
  body: body.optional(),
  ...edits,
})
const putSchema = z.strictObject({ body, baseRev: z.int().min(0).optional(), ...someFields })
const changeSchema = z.strictObject({ baseRev: z.int().min(0), changes: changesSchema })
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

export function noteRoutes(app: Api, { notes, files }: Device): void {
  app.get('/v1/notes', async (c) => {
    const request = {
      query: queryOf(c, 'query') || null,
      tag: queryOf(c, 'tag') || null,
      notebook: queryOf(c, 'notebook') || null,
      trashed: flagOf(c, 'trashed'),
      limit: limitOf(c, listLimitDefault, listLimitMax),
      cursor: queryOf(c, 'cursor') || null,
    }
    const page = unwrap(await notes.list(request))
    const rows = page.notes.map(async (note) => ({
      ...listed(note),
      files: (await files.linkedFrom(note.id)).map(fileToJson),
    }))
    return json({ notes: await Promise.all(rows), cursor: page.cursor })
  })

  app.post('/v1/notes', async (c) => {
    const wait = waitOf(c)
    // Null means the same as an absent field.
    const given = Object.entries(await bodyOf(c, createSchema)).filter(([, each]) => each !== null)
    return written(await notes.create(Object.fromEntries(given), wait), 201)
  })

  app.get('/v1/notes/:id', async (c) => {
    const id = noteIdOf(c)
    const read = queryOf(c, 'read') ?? 'local'
    if (read !== 'linearizable' && read !== 'local') {
      throw malformed('read: linearizable, or local (the default)')
    }
    return json(detailed(unwrap(await notes.read(id, { linearizable: read === 'linearizable' }))))
  })

  app.put('/v1/notes/:id', async (c) => {
    const [id, wait] = [noteIdOf(c), waitOf(c)]
    const { baseRev = null, ...note } = await bodyOf(c, putSchema)
    return written(await notes.putText(id, { ...note, baseRev }, wait))
  })

  app.patch('/v1/notes/:id', async (c) => {
    const [id, wait] = [noteIdOf(c), waitOf(c)]
    const request = await bodyOf(c, patchSchema)
    if ('changes' in request) return written(await notes.changeText(id, request, wait))
    return written(await notes.edit(id, request as EditNote, wait))
  })

  app.delete('/v1/notes/:id', async (c) => {
    const [id, wait] = [noteIdOf(c), waitOf(c)]
    return written(await (flagOf(c, 'purge') ? notes.purge(id, wait) : notes.trash(id, wait)))
  })

  app.post('/v1/notes/:id/restore', async (c) =>
    written(await notes.restore(noteIdOf(c), waitOf(c))),
  )
}

function listed(note: NoteSummary) {
  const { id, title, titleDerived, rev, tags, trashed, createdAt, updatedAt, durability } = note
  const metadata = { tags, inlineTags: note.inlineTags ?? [], trashed, ...fieldsIn(note) }
  return { id, title, titleDerived, rev, ...metadata, createdAt, updatedAt, durability }
}

function detailed({ summary, body: text, draft, pending, files }: NoteDetail) {
  const note = { ...listed(summary), body: text, files: files.map(fileToJson) }
  return pending === 0 ? note : { ...note, draft: draft ?? text, pending }
}
