import { chosenNotesShape, sourceShape } from '../../../src-shared/ipc/shapes.ts'
import type { Device } from '../../app/device.ts'
import { outcome, yesOrNo } from '../answer.ts'
import type { Api } from '../api.ts'
import { readJson } from '../body.ts'
import { problemResponse } from '../problem.ts'
import { streamed } from '../streamed.ts'

const zipTypes = /^application\/(zip|x-zip-compressed|octet-stream)\s*(;|$)/i

export function transferRoutes(app: Api, device: Device): void {
  app.get('/v1/export', () => zipOf(device.transfer.exportZip()))

  app.post('/v1/export', async (c) => {
    const ask = await readJson(c.env.incoming, chosenNotesShape)
    if (!ask.ok) return ask.error
    const { ids } = ask.value
    const known = new Set((await device.notes.all()).map(({ id }) => id))
    const missing = ids.find((id) => !known.has(id))
    if (missing !== undefined) return problemResponse('not-found', `there is no note ${missing}`)
    return zipOf(device.transfer.exportZip(ids))
  })

  app.post('/v1/import', async (c) => {
    if (!zipTypes.test(c.req.header('content-type') ?? '')) {
      return problemResponse('wrong-content-type', 'the body must be application/zip')
    }
    const source = sourceShape.safeParse(c.req.query('source') ?? '')
    if (!source.success) return problemResponse('malformed', 'source: the name of a folder')
    const isConfirmed = yesOrNo(c.req.query('confirmed') ?? 'false')
    if (isConfirmed === null) return problemResponse('malformed', 'confirmed: true or false')
    const bytes = c.env.incoming.iterator({ destroyOnReturn: false })
    return outcome(await device.transfer.importZip(bytes, { source: source.data, isConfirmed }))
  })
}

function zipOf(bytes: AsyncIterable<Uint8Array>): Response {
  const day = new Date().toISOString().slice(0, 10)
  return new Response(streamed(bytes), {
    headers: {
      'content-type': 'application/zip',
      'content-disposition': `attachment; filename="Quire ${day}.zip"`,
      'cache-control': 'no-store',
    },
  })
}
