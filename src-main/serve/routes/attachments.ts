import { isNoteId } from '../../../src-shared/base/ids.ts'
import { fileBytesMax } from '../../../src-shared/files/file.ts'
import type { FileInfo, ListedFile } from '../../../src-shared/ipc/contract.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Api } from '../api.ts'
import { fileResponse } from '../file-response.ts'
import { problemResponse } from '../problem.ts'
import { badWait, errorResponse, json, queryOf, waitOf, yesOrNo } from '../responses.ts'

/** Pictures and attachments by their addresses, which may hold slashes. */
export function attachmentRoutes(app: Api, { files }: Device): void {
  app.get('/v1/files', async (c) => {
    const query = queryOf(c.req.url)
    const note = query.get('note')
    if (note !== null && !isNoteId(note)) return problemResponse('malformed', 'note: not an id')
    const unusedParam = query.get('unused')
    const unused = unusedParam === null ? null : yesOrNo(unusedParam)
    if (unusedParam !== null && unused === null)
      return problemResponse('malformed', 'unused: true, false')
    return json({ files: (await files.list({ note, unused })).map(listed) })
  })

  app.get('/v1/files/*', async (c) => {
    const address = addressIn(c.req.url)
    if (address === null) return noAddress()
    const opened = await files.open(address)
    if (!opened.ok) return errorResponse(opened.error)
    return fileResponse(opened.value, c.req.raw.headers, 'saved')
  })

  app.put('/v1/files/*', async (c) => {
    const wait = waitOf(queryOf(c.req.url))
    if (wait === null) return badWait()
    const address = addressIn(c.req.url)
    if (address === null) return noAddress()
    if (Number(c.req.header('content-length')) > fileBytesMax) {
      return problemResponse('too-large', `The file is larger than ${fileBytesMax / 2 ** 30} GiB.`)
    }
    const bytes = c.env.incoming.iterator({ destroyOnReturn: false })
    const put = await files.put(address, bytes, wait)
    if (!put.ok) return errorResponse(put.error)
    const { info, state } = put.value
    if (state === 'saved') return json({ ...toJson(info), state }, 202)
    return json(toJson(info), state === 'applied' ? 201 : 200)
  })

  app.delete('/v1/files/*', async (c) => {
    const address = addressIn(c.req.url)
    if (address === null) return noAddress()
    const purge = yesOrNo(queryOf(c.req.url).get('purge') ?? 'false')
    if (purge === null) return problemResponse('malformed', 'purge: true or false')
    const marked = await files.mark(address, purge ? 'purged' : 'trashed')
    return marked.ok ? json(toJson(marked.value)) : errorResponse(marked.error)
  })

  app.post('/v1/files/*', async (c) => {
    const address = addressIn(c.req.url)
    if (address === null) return noAddress()
    const ending = '/restore'
    if (!address.endsWith(ending))
      return problemResponse('no-such-call', 'see docs/api.md for the routes')
    const marked = await files.mark(address.slice(0, -ending.length), 'kept')
    return marked.ok ? json(toJson(marked.value)) : errorResponse(marked.error)
  })
}

const start = '/v1/files/'

/** Null if the path is empty or its percent-encoding is invalid. */
function addressIn(url: string): string | null {
  const path = url.replace(/^[a-z]+:\/\/[^/]*/i, '').replace(/[?#].*$/s, '')
  try {
    return decodeURIComponent(path.slice(start.length)) || null
  } catch {
    return null
  }
}

function noAddress(): Response {
  return problemResponse('malformed', 'expected the percent-encoded path of a file')
}

export function toJson({ path, size, type, hash, ...rest }: FileInfo) {
  const { holders, members, isHere, isTrashed } = rest
  return { path, size, type, hash, holders, members, here: isHere, trashed: isTrashed }
}

function listed({ notes, ...metadata }: ListedFile) {
  return { ...toJson(metadata), notes }
}
