import { z } from 'zod'
import type { NoteVersion, RetainedHistory } from '../../../../src-shared/ipc/history.ts'
import {
  choiceSchema,
  conflictChoicesSchema,
  reviewSchema,
} from '../../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { listLimitDefault, listLimitMax } from '../../../core/notes/reading/note-list.ts'
import {
  type Api,
  bodyOf,
  limitOf,
  malformed,
  noteIdOf,
  queryOf,
  type RouteContext,
  waitOf,
  wholeNumber,
} from '../request.ts'
import { json, unwrap, written } from '../responses.ts'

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
export function historyRoutes(app: Api, { versions }: Device): void {
  app.get('/v1/notes/:id/history', async (c) => {
    const id = noteIdOf(c)
    const limit = limitOf(c, listLimitDefault, listLimitMax)
    const cursor = queryOf(c, 'cursor') || null
    if (cursor !== null && wholeNumber(cursor) === null) throw malformed('cursor: invalid')
    const page = unwrap(await versions.list(id, { limit, cursor }))
    return json({
      versions: page.versions.map(versionInfo),
      cursor: page.cursor,
      complete: page.isComplete,
      retention: retentionOf(page.kept),
      kept: page.kept,
    })
  })

  app.delete('/v1/notes/:id/history', async (c) => {
    const id = noteIdOf(c)
    const before = wholeNumber(queryOf(c, 'before') ?? '')
    if (before === null) throw malformed('before: expected the oldest revision to keep')
    return written(await versions.forget(id, before, waitOf(c)))
  })

  app.get('/v1/notes/:id/history/:rev', async (c) => {
    const [id, rev] = [noteIdOf(c), revisionOf(c)]
    waitOf(c) // a read does not wait, but has always rejected an invalid value
    const version = unwrap(await versions.read(id, rev))
    return json({ id, ...versionInfo(version), body: version.text })
  })

  app.post('/v1/notes/:id/history/:rev/restore', async (c) =>
    written(await versions.revert(noteIdOf(c), revisionOf(c), waitOf(c))),
  )

  app.get('/v1/notes/:id/receipts', async (c) =>
    json({ receipts: unwrap(await versions.reviews(noteIdOf(c))) }),
  )

  app.post('/v1/notes/:id/receipts/:review', async (c) => {
    const id = noteIdOf(c)
    const review = reviewSchema.safeParse(c.req.param('review')).data
    if (review === undefined)
      throw malformed('the review id: expected a revision number or "title"')
    const wait = waitOf(c)
    const { resolve: as, places } = await bodyOf(c, resolveSchema)
    return written(await versions.resolve(id, { review, as, places }, wait))
  })
}

function revisionOf(c: RouteContext): number {
  const rev = wholeNumber(c.req.param('rev') ?? '')
  if (rev === null) throw malformed('the revision: expected a number')
  return rev
}
