import { z } from 'zod'
import { isNoteId } from '../../../src-shared/base/ids.ts'
import { daySchema, tasksLimitMax } from '../../../src-shared/ipc/daily-calls.ts'
import type { Device } from '../../app/device/open-device.ts'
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

const tasksLimitDefault = 1_000
const tickSchema = z.strictObject({ done: z.boolean() })

export function dailyRoutes(app: Api, device: Device): void {
  app.post('/v1/daily', async (c) => {
    const wait = waitOf(queryOf(c.req.url))
    if (wait === null) return badWait()
    const day = await readJson(c.env.incoming, daySchema)
    if (!day.ok) return day.error
    const opened = await device.daily.open(day.value, wait)
    if (!opened.ok) return errorResponse(opened.error)
    const { written: write, ...note } = opened.value
    return json(note, write?.state === 'saved' ? 202 : note.state === 'created' ? 201 : 200)
  })

  app.get('/v1/tasks', async (c) => {
    const query = queryOf(c.req.url)
    const by = query.get('by') ?? 'note'
    const limit = wholeNumber(query.get('limit') ?? String(tasksLimitDefault))
    if (by !== 'note' && by !== 'due') return problemResponse('malformed', 'by: note or due')
    if (limit === null || limit < 1 || limit > tasksLimitMax) {
      return problemResponse('malformed', `limit: a number from 1 to ${tasksLimitMax}`)
    }
    return json(await device.daily.tasks({ by, limit }))
  })

  app.patch('/v1/notes/:id/tasks/:key', async (c) => {
    const { id, key } = c.req.param()
    if (!isNoteId(id)) return noNote(id)
    const wait = waitOf(queryOf(c.req.url))
    if (wait === null) return badWait()
    const tick = await readJson(c.env.incoming, tickSchema)
    if (!tick.ok) return tick.error
    return written(await device.daily.tick({ id, key, done: tick.value.done }, wait), 200)
  })
}
