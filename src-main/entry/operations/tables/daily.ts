/** Daily notes and tasks. */

import { z } from 'zod'
import { ok } from '../../../../src-shared/base/outcome.ts'
import { isDate, isTimeOfDay } from '../../../../src-shared/daily/local-time.ts'
import {
  dailyNote,
  taskPage,
  tasksLimitMax,
  tasksRequest,
} from '../../../../src-shared/ipc/daily-calls.ts'
import { boolean, string } from '../../../../src-shared/ipc/public-schema.ts'
import { call, fallible, route, write } from '../operation.ts'
import { integer, noteWrite, oneOf, segment, wait } from '../parameters.ts'
import { oneNote, written } from '../shared-schemas.ts'

const day = z.strictObject({
  date: string.refine(isDate, 'expected a date as YYYY-MM-DD').optional(),
  time: string.refine(isTimeOfDay, 'expected a time as HH:mm').optional(),
})
const tick = oneNote.extend({ key: string.max(64), done: boolean })

export const dailyOperations = [
  fallible('daily/open', day, async (request, { daily }, { wait }) => {
    const opened = await daily.open(request, wait)
    if (!opened.ok) return opened
    const { written: _written, ...note } = opened.value
    return ok(note)
  }),
  route('POST /v1/daily', 'Find or create the note of a day', {
    params: { wait },
    body: day,
    output: dailyNote,
    run: (request, { daily }, { wait }) => daily.open(request, wait),
    isCreated: ({ state }) => state === 'created',
    isPending: ({ written }) => written?.state === 'saved',
  }),
  call('tasks/list', tasksRequest, (request, { daily }) => daily.tasks(request)).route(
    'GET /v1/tasks',
    'List the open tasks outside templates and the trash',
    {
      params: { by: oneOf('note', 'due'), limit: integer(1, tasksLimitMax, 1_000) },
      output: taskPage,
    },
  ),
  // Fails if the task was reworded or removed since it was listed.
  write('tasks/tick', tick, ({ id, key, done }, { daily }, { wait }) =>
    daily.tick(id, key, done, wait),
  ).route('PATCH /v1/notes/{id}/tasks/{key}', 'Check or uncheck a task', {
    params: { ...noteWrite, key: segment },
    ...written,
  }),
] as const
