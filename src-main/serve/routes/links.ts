import { z } from 'zod'
import { isNoteId } from '../../../src-shared/base/ids.ts'
import { titleInputLengthMax } from '../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Api } from '../api.ts'
import { readJson } from '../body.ts'
import { badWait, errorResponse, json, outcome, queryOf, waitOf } from '../responses.ts'
import { noNote } from './notes.ts'

const renameSchema = z.strictObject({ name: z.string().trim().min(1).max(titleInputLengthMax) })

export function linkRoutes(app: Api, device: Device): void {
  app.get('/v1/notes/:id/links', async (c) => {
    const id = c.req.param('id')
    return isNoteId(id) ? outcome(await device.links.of(id)) : noNote(id)
  })

  app.post('/v1/notes/:id/rename', async (c) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const wait = waitOf(queryOf(c.req.url))
    if (wait === null) return badWait()
    const request = await readJson(c.env.incoming, renameSchema)
    if (!request.ok) return request.error
    const renamed = await device.links.rename(id, request.value.name)
    if (!renamed.ok) return errorResponse(renamed.error)
    const { updated } = renamed.value
    const isApplied = await device.links.areApplied([id, ...updated], wait)
    return isApplied ? json({ id, updated }) : json({ id, updated, state: 'saved' }, 202)
  })
}
