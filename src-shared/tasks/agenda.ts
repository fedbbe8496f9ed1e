/** The day on which a task stands in the agenda and the calendar. */
import { addDays, daysBetween } from '../time/local-time.ts'
import { regularTimesOf, type TaskTimes } from './due.ts'
import { fieldsIn } from './fields.ts'
import { replanLine, rescheduleLine, type Schedule, type ScheduleChange } from './schedule.ts'

interface AgendaTask extends TaskTimes {
  readonly scheduled: string | null
  readonly rule: string | null
}

/** Postponing leaves the dates of a repeating task alone, so it stands at its reminder if that is on a later day. */
export function agendaScheduleOf(task: AgendaTask): Schedule {
  const { due, dueTime, scheduled, remindAt, rule } = task
  const day = due ?? scheduled
  if (day === null || remindAt === null) return { day, time: dueTime, rule }
  const reminder = { day: remindAt.slice(0, 10), time: remindAt.slice(11), rule }
  const isPostponed = rule !== null && reminder.day > day
  return due === null || isPostponed ? reminder : { day, time: dueTime, rule }
}

/** Like `rescheduleLine`, for the day of `agendaScheduleOf`. */
export function rescheduleInAgenda(line: string, change: ScheduleChange): string {
  const fields = fieldsIn(line)
  const times = regularTimesOf(fields)
  if (times.due === null && fields.scheduled !== null) return replanLine(line, 'scheduled', change)
  const { day } = agendaScheduleOf({ ...times, scheduled: null, rule: fields.rule?.text ?? null })
  if (!change.day || day === null || times.due === null) return rescheduleLine(line, change)
  return rescheduleLine(line, { ...change, day: addDays(times.due, daysBetween(day, change.day)) })
}
