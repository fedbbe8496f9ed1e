import { isAbsolute } from 'node:path'
import { z } from 'zod'
import {
  folderPath,
  newPassphrase,
  notesToRestore,
  oneBackup,
  passphraseChange,
} from '../../../../src-shared/ipc/backup-calls.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { type Api, bodyOf, malformed, waitOf } from '../request.ts'
import { json, unwrap } from '../responses.ts'

const needsFullPath = 'the full path is needed'
const fullPath = folderPath.refine(isAbsolute, needsFullPath)
const folderOrNone = z.strictObject({ folder: fullPath.nullable() })
const mirrorChoice = folderOrNone.extend({ confirm: z.boolean().optional() })
const opening = { path: fullPath, partial: z.boolean().optional() }

export function backupRoutes(app: Api, { backup, mirror }: Device): void {
  app.put('/v1/mirror', async (c) => {
    const { folder, confirm } = await bodyOf(c, mirrorChoice)
    return json({ mirror: unwrap(await mirror.choose(folder, confirm)) })
  })

  app.get('/v1/backups', async (c) => {
    const folder = c.req.query('folder') ?? null
    if (folder !== null && !isAbsolute(folder)) throw malformed(`folder: ${needsFullPath}`)
    return json({ backups: await backup.list(folder) })
  })

  app.post('/v1/backups', async (c) => {
    const request = z.strictObject({ folder: fullPath, passphrase: newPassphrase.optional() })
    const { folder, passphrase } = await bodyOf(c, request)
    const made = unwrap(await backup.create(folder, passphrase))
    const { warning } = backup.backups.status
    return json(warning === null ? made : { ...made, warning }, 201)
  })

  app.put('/v1/backups/passphrase', async (c) => {
    const { passphrase } = await bodyOf(c, passphraseChange)
    return json(unwrap(await backup.setPassphrase(passphrase)))
  })

  app.put('/v1/backups/schedule', async (c) => {
    const { folder } = await bodyOf(c, folderOrNone)
    return json(unwrap(await backup.schedule(folder)))
  })

  app.post('/v1/backups/verify', async (c) => {
    const { path, passphrase } = await bodyOf(c, oneBackup.extend({ path: fullPath }))
    return json(unwrap(await backup.verify(path, passphrase)))
  })

  app.get('/v1/backups/notes', async (c) => {
    const path = c.req.query('path') ?? ''
    if (!isAbsolute(path)) throw malformed(`path: ${needsFullPath}`)
    const { notes } = unwrap(backup.withAdvice(await backup.contents(path)))
    return json({ notes })
  })

  // A passphrase does not belong in an address.
  app.post('/v1/backups/notes', async (c) => {
    const { path, ...how } = await bodyOf(c, oneBackup.extend(opening))
    return json(unwrap(backup.withAdvice(await backup.contents(path, how))))
  })

  app.post('/v1/backups/restore', async (c) => {
    const wait = waitOf(c)
    const { path, ids, ...how } = await bodyOf(c, notesToRestore.extend(opening))
    return json(unwrap(backup.withAdvice(await backup.restore(path, ids, { ...how, wait }))))
  })
}
