import { z } from 'zod'
import { daySchema, tasksLimitMax } from '../../../../src-shared/ipc/daily-calls.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { type Api, bodyOf, limitOf, malformed, noteIdOf, queryOf, waitOf } from '../request.ts'
import { json, unwrap, written } from '../responses.ts'

const tasksLimitDefault = 1_000
const tickSchema = z.strictObject({ done: z.boolean() })

export function dailyRoutes(app: Api, { daily }: Device): void {
  app.post('/v1/daily', async (c) => {
    const wait = waitOf(c)
    const { written: write, ...note } = unwrap(await daily.open(await bodyOf(c, daySchema), wait))
    return json(note, write?.state === 'saved' ? 202 : note.state === 'created' ? 201 : 200)
  })

  app.get('/v1/tasks', async (c) => {
    const by = queryOf(c, 'by') ?? 'note'
    if (by !== 'note' && by !== 'due') throw malformed('by: note or due')
    return json(await daily.tasks({ by, limit: limitOf(c, tasksLimitDefault, tasksLimitMax) }))
  })

  app.patch('/v1/notes/:id/tasks/:key', async (c) => {
    const [id, wait] = [noteIdOf(c), waitOf(c)]
    const { done } = await bodyOf(c, tickSchema)
    return written(await daily.tick({ id, key: c.req.param('key'), done }, wait))
  })
}
