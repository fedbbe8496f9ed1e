import { randomUUID } from 'node:crypto'
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import {
  chosenNotesSchema,
  destinationSchema,
  sourceSchema,
} from '../../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { uploadBytesMax, uploadTooLarge } from '../../../features/import/limits.ts'
import type { Connections } from '../connections.ts'
import { ProblemError } from '../problem.ts'
import { type Api, bodyOf, flagOf, malformed } from '../request.ts'
import { json, streamed, unwrap } from '../responses.ts'

const archiveTypes = /^application\/(zip|x-zip-compressed|octet-stream|x-tar|gzip)\s*(;|$)/i
/** How long the address of a download waits for its one use, in ms. */
const downloadMs = 60_000

export function transferRoutes(app: Api, device: Device, connections: Connections): void {
  app.get('/v1/export', () => zipOf(device.transfer.exportZip()))

  app.post('/v1/export', async (c) => {
    const { ids } = await bodyOf(c, chosenNotesSchema)
    await requireNotes(device, ids)
    return zipOf(device.transfer.exportZip(ids))
  })

  // A browser streams to its disk only from a plain address, which must not carry the token.
  const downloads = new Map<string, readonly NoteId[] | null>()

  app.post('/v1/downloads', async (c) => {
    const { ids = null } = await bodyOf(c, chosenNotesSchema.partial())
    await requireNotes(device, ids ?? [])
    const key = randomUUID()
    downloads.set(key, ids)
    setTimeout(() => downloads.delete(key), downloadMs).unref()
    return json({ address: `/downloads/${key}`, name: zipName() })
  })

  app.get('/downloads/:key', (c) => {
    const ids = downloads.get(c.req.param('key'))
    if (ids === undefined) throw new ProblemError('no-such-call', 'unknown download key')
    downloads.delete(c.req.param('key'))
    connections.proven(c.env.incoming.socket)
    return zipOf(device.transfer.exportZip(ids))
  })

  app.post('/v1/import', async (c) => {
    const name = c.req.query('name') ?? ''
    // Programs label an export as they like, so with a name any type is accepted.
    if (name === '' && !archiveTypes.test(c.req.header('content-type') ?? '')) {
      throw new ProblemError(
        'wrong-content-type',
        'the body must be application/zip, or have a name',
      )
    }
    const source = c.req.query('source') ?? ''
    if (!sourceSchema.safeParse(source).success) throw malformed('source: the name of a folder')
    if (!sourceSchema.safeParse(name).success) throw malformed('name: the name of a file')
    const notebook = c.req.query('notebook') || null
    if (notebook !== null && !destinationSchema.safeParse(notebook).success)
      throw malformed('notebook: the name of a notebook, such as Work/2020')
    const isConfirmed = flagOf(c, 'confirmed') ?? false
    if (Number(c.req.header('content-length')) > uploadBytesMax)
      throw new ProblemError('too-large', uploadTooLarge.text)
    const language = /^[a-z]{2,3}(-\w{2,8}){0,3}/i.exec(c.req.header('accept-language') ?? '')?.[0]
    const codePage = c.req.query('codePage')?.toLowerCase() || null
    const from = { source, name, isConfirmed, language, codePage, notebook }
    const bytes = c.env.incoming.iterator({ destroyOnReturn: false })
    return json(unwrap(await device.transfer.importZip(bytes, from)))
  })

  app.post('/v1/imports/:id/undo', async (c) => {
    const importing = await device.transfer.importing()
    return json(unwrap(await importing.undo(c.req.param('id'))))
  })
}

async function requireNotes(device: Device, ids: readonly NoteId[]): Promise<void> {
  const known = new Set((await device.notes.all()).map(({ id }) => id))
  const missing = ids.find((id) => !known.has(id))
  if (missing !== undefined) throw new ProblemError('not-found', `there is no note ${missing}`)
}

function zipName(): string {
  return `Quire ${new Date().toISOString().slice(0, 10)}.zip`
}

function zipOf(bytes: AsyncIterable<Uint8Array>): Response {
  return new Response(streamed(bytes), {
    headers: {
      'content-type': 'application/zip',
      'content-disposition': `attachment; filename="${zipName()}"`,
      'cache-control': 'no-store',
    },
  })
}
