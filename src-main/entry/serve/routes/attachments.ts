import { isNoteId } from '../../../../src-shared/base/ids.ts'
import { fileBytesMax } from '../../../../src-shared/files/file.ts'
import type { FileInfo } from '../../../../src-shared/ipc/files.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { fileResponse } from '../file-response.ts'
import { ProblemError } from '../problem.ts'
import {
  type Api,
  decodedOrNull,
  flagOf,
  malformed,
  queryOf,
  type RouteContext,
  waitOf,
} from '../request.ts'
import { json, unwrap } from '../responses.ts'

/** Attachments by their addresses, which may hold slashes. */
export function attachmentRoutes(app: Api, { files }: Device): void {
  app.get('/v1/files', async (c) => {
    const note = queryOf(c, 'note')
    if (note !== null && !isNoteId(note)) throw malformed('note: not an id')
    const listed = await files.list({ note, unused: flagOf(c, 'unused') })
    return json({ files: listed.map((file) => ({ ...fileToJson(file), notes: file.notes })) })
  })

  app.get('/v1/files/*', async (c) =>
    fileResponse(unwrap(await files.open(addressOf(c))), c.req.raw.headers, 'download'),
  )

  app.put('/v1/files/*', async (c) => {
    const [wait, address] = [waitOf(c), addressOf(c)]
    const isReplacing = flagOf(c, 'replace') === true
    if (Number(c.req.header('content-length')) > fileBytesMax) {
      throw new ProblemError('too-large', `The file is larger than ${fileBytesMax / 2 ** 30} GiB.`)
    }
    const bytes = c.env.incoming.iterator({ destroyOnReturn: false })
    const { info, state } = unwrap(await files.put(address, bytes, wait, isReplacing))
    if (state === 'saved') return json({ ...fileToJson(info), state }, 202)
    return json(fileToJson(info), state === 'applied' ? 201 : 200)
  })

  app.delete('/v1/files/*', async (c) => {
    const marked = await files.mark(addressOf(c), flagOf(c, 'purge') ? 'purged' : 'trashed')
    return json(fileToJson(unwrap(marked)))
  })

  app.post('/v1/files/*', async (c) => {
    const address = addressOf(c)
    const ending = '/restore'
    if (!address.endsWith(ending))
      throw new ProblemError('no-such-call', 'see docs/api.md for the routes')
    return json(fileToJson(unwrap(await files.mark(address.slice(0, -ending.length), 'active'))))
  })
}

function addressOf(c: RouteContext): string {
  const path = c.req.url.replace(/^[a-z]+:\/\/[^/]*/i, '').replace(/[?#].*$/s, '')
  const address = decodedOrNull(path.slice('/v1/files/'.length))
  if (!address) throw malformed('expected the percent-encoded path of a file')
  return address
}

export function fileToJson({ path, size, type, hash, ...rest }: FileInfo) {
  const { holders, members, isHere, isTrashed } = rest
  return { path, size, type, hash, holders, members, here: isHere, trashed: isTrashed }
}
