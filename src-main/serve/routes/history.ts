import { z } from 'zod'
import { isNoteId, type NoteId } from '../../../src-shared/base/ids.ts'
import type { NoteVersion, RetainedHistory } from '../../../src-shared/ipc/contract.ts'
import {
  choiceSchema,
  conflictChoicesSchema,
  reviewSchema,
} from '../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../app/device/open-device.ts'
import { listLimitDefault, listLimitMax } from '../../notes/reading/note-list.ts'
import type { Wait } from '../../requests/wait.ts'
import type { Api } from '../api.ts'
import { readJson } from '../body.ts'
import { problemResponse } from '../problem.ts'
import {
  badWait,
  errorResponse,
  json,
  queryOf,
  waitOf,
  wholeNumber,
  written,
} from '../responses.ts'
import { noNote } from './notes.ts'

const resolveSchema = z.strictObject({ resolve: choiceSchema, places: conflictChoicesSchema })

function retentionOf({ from, policy }: RetainedHistory): string {
  return policy === 'everything'
    ? 'every version is kept'
    : `every version since revision ${from} is kept`
}

function versionInfo({ rev, index, term, deviceId, deviceName, at }: NoteVersion) {
  return { rev, index, term, deviceId, ...(deviceName === undefined ? {} : { deviceName }), at }
}

/** The versions of a note, and merges that wait for a review. */
export function historyRoutes(app: Api, device: Device): void {
  app.get('/v1/notes/:id/history', async (c) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const query = queryOf(c.req.url)
    const limit = wholeNumber(query.get('limit') ?? String(listLimitDefault))
    if (limit === null || limit < 1 || limit > listLimitMax) {
      return problemResponse('malformed', `limit: a number from 1 to ${listLimitMax}`)
    }
    const cursor = query.get('cursor') || null
    if (cursor !== null && wholeNumber(cursor) === null) {
      return problemResponse('malformed', 'cursor: invalid')
    }
    const page = await device.versions.list(id, { limit, cursor })
    if (!page.ok) return errorResponse(page.error)
    const { versions, cursor: next, isComplete: complete, kept } = page.value
    const retention = retentionOf(kept)
    return json({ versions: versions.map(versionInfo), cursor: next, complete, retention, kept })
  })

  app.delete('/v1/notes/:id/history', async (c) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const query = queryOf(c.req.url)
    const before = wholeNumber(query.get('before') ?? '')
    if (before === null) {
      return problemResponse('malformed', 'before: expected the oldest revision to keep')
    }
    const wait = waitOf(query)
    return wait === null ? badWait() : written(await device.versions.forget(id, before, wait), 200)
  })

  app.get('/v1/notes/:id/history/:rev', (c) =>
    named(c.req, async (id, rev) => {
      const version = await device.versions.read(id, rev)
      if (!version.ok) return errorResponse(version.error)
      return json({ id, ...versionInfo(version.value), body: version.value.text })
    }),
  )

  app.post('/v1/notes/:id/history/:rev/restore', (c) =>
    named(c.req, async (id, rev, wait) =>
      written(await device.versions.revert(id, rev, wait), 200),
    ),
  )

  app.get('/v1/notes/:id/receipts', async (c) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const reviews = await device.versions.reviews(id)
    return reviews.ok ? json({ receipts: reviews.value }) : errorResponse(reviews.error)
  })

  app.post('/v1/notes/:id/receipts/:review', async (c) => {
    const id = c.req.param('id')
    if (!isNoteId(id)) return noNote(id)
    const review = reviewSchema.safeParse(c.req.param('review'))
    if (!review.success)
      return problemResponse('malformed', 'the review id: expected a revision number or "title"')
    const wait = waitOf(queryOf(c.req.url))
    if (wait === null) return badWait()
    const request = await readJson(c.env.incoming, resolveSchema)
    if (!request.ok) return request.error
    const { resolve: as, places } = request.value
    const resolving = { review: review.data, as, places }
    return written(await device.versions.resolve(id, resolving, wait), 200)
  })
}

interface Named {
  readonly url: string
  param(name: 'id' | 'rev'): string
}

async function named(
  request: Named,
  handler: (id: NoteId, rev: number, wait: Wait) => Promise<Response>,
): Promise<Response> {
  const id = request.param('id')
  if (!isNoteId(id)) return noNote(id)
  const rev = wholeNumber(request.param('rev'))
  if (rev === null) return problemResponse('malformed', 'the revision: expected a number')
  const wait = waitOf(queryOf(request.url))
  return wait === null ? badWait() : handler(id, rev, wait)
}
