import { isAbsolute } from 'node:path'
import { z } from 'zod'
import { folderPath, notesToRestore } from '../../../src-shared/ipc/backup-calls.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Api } from '../api.ts'
import { readJson } from '../body.ts'
import { problemResponse } from '../problem.ts'
import { errorResponse, json, outcome } from '../responses.ts'

const needsFullPath = 'the full path is needed'
const fullPath = folderPath.refine(isAbsolute, needsFullPath)

export function backupRoutes(app: Api, { backup, mirror }: Device): void {
  app.put('/v1/mirror', async (c) => {
    const request = await readJson(c.env.incoming, z.strictObject({ folder: fullPath.nullable() }))
    if (!request.ok) return request.error
    const chosen = await mirror.choose(request.value.folder)
    return chosen.ok ? json({ mirror: chosen.value }) : errorResponse(chosen.error)
  })

  app.get('/v1/backups', async (c) => {
    const folder = c.req.query('folder') ?? null
    if (folder !== null && !isAbsolute(folder))
      return problemResponse('malformed', `folder: ${needsFullPath}`)
    return json({ backups: await backup.list(folder) })
  })

  app.post('/v1/backups', async (c) => {
    const request = await readJson(c.env.incoming, z.strictObject({ folder: fullPath }))
    if (!request.ok) return request.error
    const created = await backup.create(request.value.folder)
    return created.ok ? json(created.value, 201) : errorResponse(created.error)
  })

  app.put('/v1/backups/schedule', async (c) => {
    const request = await readJson(c.env.incoming, z.strictObject({ folder: fullPath.nullable() }))
    return request.ok ? outcome(await backup.schedule(request.value.folder)) : request.error
  })

  app.post('/v1/backups/verify', async (c) => {
    const request = await readJson(c.env.incoming, z.strictObject({ path: fullPath }))
    return request.ok ? outcome(await backup.verify(request.value.path)) : request.error
  })

  app.get('/v1/backups/notes', async (c) => {
    const path = c.req.query('path') ?? ''
    if (!isAbsolute(path)) return problemResponse('malformed', `path: ${needsFullPath}`)
    const notes = await backup.notes(path)
    return notes.ok ? json({ notes: notes.value }) : errorResponse(notes.error)
  })

  app.post('/v1/backups/restore', async (c) => {
    const request = await readJson(c.env.incoming, notesToRestore.extend({ path: fullPath }))
    if (!request.ok) return request.error
    const restored = await backup.restore(request.value.path, request.value.ids)
    return restored.ok ? json({ restored: restored.value }) : errorResponse(restored.error)
  })
}
