/** Daily notes. */

import { z } from 'zod'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { answerLengthMax } from '../../../../src-shared/daily/questions.ts'
import { calendarDay, dailyNote } from '../../../../src-shared/ipc/daily.ts'
import { period, weekRule } from '../../../../src-shared/ipc/periodic.ts'
import { string } from '../../../../src-shared/ipc/public-schema.ts'
import { isTimeOfDay } from '../../../../src-shared/time/local-time.ts'
import { dailyQuestions, openDailyNote } from '../../../features/daily/daily-note.ts'
import { guestMember, route } from '../operation.ts'
import { wait } from '../parameters.ts'
import { within } from '../within.ts'

const day = z.strictObject({
  date: calendarDay.optional(),
  time: string.refine(isTimeOfDay, 'expected a time as HH:mm').optional(),
  period: period.optional(),
})
const dayInRegion = day.extend({ region: weekRule.optional() })
const answeredDay = dayInRegion.extend({
  answers: z.record(string, string.max(answerLengthMax)).optional(),
})

export const dailyOperations = [
  guestMember.call('daily/questions', dayInRegion, (request, member) =>
    dailyQuestions(member, request),
  ),
  guestMember.fallible('daily/open', answeredDay, async (request, member, { wait }) => {
    const opened = await openDailyNote(member, request, wait)
    if (!opened.ok) return opened
    const { written: _written, ...note } = opened.value
    return ok(note)
  }),
  route('POST /v1/daily', 'Find or create the note of a day or a week', {
    params: { wait, within },
    body: day,
    output: dailyNote,
    run: async (request, device, { wait, within }) =>
      openDailyNote(await device.member(), { ...request, notebooks: within }, wait),
    isCreated: ({ state }) => state === 'created',
    isPending: ({ written }) => written?.state === 'saved',
  }),
] as const
