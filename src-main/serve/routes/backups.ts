import { isAbsolute } from 'node:path'
import { z } from 'zod'
import { fail } from '../../../src-shared/base/outcome.ts'
import { folderPath, notesToRestore } from '../../../src-shared/ipc/backup-calls.ts'
import type { Device } from '../../app/device/open-device.ts'
import { type Api, bodyOf, malformed, waitOf } from '../request.ts'
import { json, unwrap } from '../responses.ts'

const needsFullPath = 'the full path is needed'
const fullPath = folderPath.refine(isAbsolute, needsFullPath)
const folderOrNone = z.strictObject({ folder: fullPath.nullable() })

export function backupRoutes(app: Api, { backup, mirror }: Device): void {
  app.put('/v1/mirror', async (c) => {
    const { folder } = await bodyOf(c, folderOrNone)
    return json({ mirror: unwrap(await mirror.choose(folder)) })
  })

  app.get('/v1/backups', async (c) => {
    const folder = c.req.query('folder') ?? null
    if (folder !== null && !isAbsolute(folder)) throw malformed(`folder: ${needsFullPath}`)
    return json({ backups: await backup.list(folder) })
  })

  app.post('/v1/backups', async (c) => {
    const { folder } = await bodyOf(c, z.strictObject({ folder: fullPath }))
    return json(unwrap(await backup.create(folder)), 201)
  })

  app.put('/v1/backups/schedule', async (c) => {
    const { folder } = await bodyOf(c, folderOrNone)
    return json(unwrap(await backup.schedule(folder)))
  })

  app.post('/v1/backups/verify', async (c) => {
    const { path } = await bodyOf(c, z.strictObject({ path: fullPath }))
    return json(unwrap(await backup.verify(path)))
  })

  app.get('/v1/backups/notes', async (c) => {
    const path = c.req.query('path') ?? ''
    if (!isAbsolute(path)) throw malformed(`path: ${needsFullPath}`)
    const notes = await backup.notes(path)
    if (notes.ok) return json({ notes: notes.value })
    const advice = await backup.olderBackupAdvice(path)
    return unwrap(fail({ ...notes.error, message: notes.error.message + advice }))
  })

  app.post('/v1/backups/restore', async (c) => {
    const wait = waitOf(c)
    const { path, ids, partial } = await bodyOf(
      c,
      notesToRestore.extend({ path: fullPath, partial: z.boolean().optional() }),
    )
    const missing: string[] = []
    const onMissing = partial === true ? (file: string) => void missing.push(file) : undefined
    const restored = await backup.restore(path, ids, wait, onMissing)
    if (!restored.ok && restored.error.messageI18n?.code === 'backup.attachment-damaged') {
      const advice = 'To restore the rest, add --partial, or "partial": true in the API.'
      unwrap(fail({ ...restored.error, message: `${restored.error.message} ${advice}` }))
    }
    return json({ restored: unwrap(restored), missing })
  })
}
