import { z } from 'zod'
import { titleSchema } from '../../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { type Api, bodyOf, noteIdOf, waitOf } from '../request.ts'
import { json, unwrap } from '../responses.ts'

const renameSchema = z.strictObject({ name: z.string().trim().min(1).pipe(titleSchema) })

export function linkRoutes(app: Api, { links }: Device): void {
  app.get('/v1/notes/:id/links', async (c) => json(unwrap(await links.of(noteIdOf(c)))))

  app.post('/v1/notes/:id/rename', async (c) => {
    const [id, wait] = [noteIdOf(c), waitOf(c)]
    const { name } = await bodyOf(c, renameSchema)
    const { updated } = unwrap(await links.rename(id, name))
    const isApplied = await links.areApplied([id, ...updated], wait)
    return isApplied ? json({ id, updated }) : json({ id, updated, state: 'saved' }, 202)
  })
}
