/** Daily notes and tasks. */

import { z } from 'zod'
import { ok } from '../../../../src-shared/base/outcome.ts'
import {
  calendarDay,
  dailyNote,
  taskPage,
  tasksLimitMax,
  tasksRequest,
} from '../../../../src-shared/ipc/daily.ts'
import { boolean, string } from '../../../../src-shared/ipc/public-schema.ts'
import { isLocalMinute, isTimeOfDay } from '../../../../src-shared/time/local-time.ts'
import { openDailyNote } from '../../../features/daily/daily-note.ts'
import { listTasks, postponeEdit, tickEdit } from '../../../features/tasks/tasks.ts'
import { guest, route } from '../operation.ts'
import { flag, integer, noteWrite, oneOf, segment, wait } from '../parameters.ts'
import { oneNote, written } from '../shared-schemas.ts'

const day = z.strictObject({
  date: calendarDay.optional(),
  time: string.refine(isTimeOfDay, 'expected a time as HH:mm').optional(),
})
const tick = oneNote.extend({ key: string.max(64), done: boolean })
const postponing = oneNote.extend({
  key: string.max(64),
  until: string.refine(isLocalMinute, 'expected a time as YYYY-MM-DDTHH:mm'),
})

export const dailyOperations = [
  guest.fallible('daily/open', day, async (request, device, { wait }) => {
    const opened = await openDailyNote(await device.member(), request, wait)
    if (!opened.ok) return opened
    const { written: _written, ...note } = opened.value
    return ok(note)
  }),
  route('POST /v1/daily', 'Find or create the note of a day', {
    params: { wait },
    body: day,
    output: dailyNote,
    run: async (request, device, { wait }) => openDailyNote(await device.member(), request, wait),
    isCreated: ({ state }) => state === 'created',
    isPending: ({ written }) => written?.state === 'saved',
  }),
  guest
    .call('tasks/list', tasksRequest, async (request, device) =>
      listTasks(await device.member(), request),
    )
    .route('GET /v1/tasks', 'List the open tasks outside templates and the trash', {
      params: {
        by: oneOf('note', 'due'),
        limit: integer(1, tasksLimitMax, 1_000),
        dataNotes: flag,
      },
      output: taskPage,
    }),
  guest
    .write('tasks/tick', tick, async ({ id, key, done }, device, { wait }) =>
      (await device.member()).writes().change(id, tickEdit(key, done), wait),
    )
    .route('PATCH /v1/notes/{id}/tasks/{key}', 'Check or uncheck a task', {
      params: { ...noteWrite, key: segment },
      ...written,
    }),
  guest.write('tasks/postpone', postponing, async ({ id, key, until }, device, { wait }) =>
    (await device.member()).writes().change(id, postponeEdit(key, until), wait),
  ),
] as const
