/** When a task is due and when it reminds, as its line says. These are times on the wall clock, so no zone affects them. */
import { applyEdits } from '../markdown/edits.ts'
import { fieldsIn, referenceOf, type TaskFields } from './fields.ts'

export interface TaskTimes {
  readonly due: string | null
  readonly dueTime: string | null
  readonly remindAt: string | null
}

export interface TaskDue extends TaskTimes {
  /** The line without what says so. */
  readonly rest: string
}

/** As if the task had not been snoozed. */
export function regularTimesOf(fields: TaskFields): TaskTimes {
  const { due, alarm } = fields
  const day = due?.date ?? alarm?.date ?? null
  const alarmDay = alarm?.date ?? referenceOf(fields)
  const time = alarm?.time ?? due?.time ?? null
  return {
    due: day,
    dueTime: due?.time ?? (alarmDay === day ? time : null),
    remindAt: time === null ? null : `${alarmDay}T${time}`,
  }
}

export function timesOf(fields: TaskFields): TaskTimes {
  const { alarm, snooze } = fields
  const regular = regularTimesOf(fields)
  if (snooze === null || regular.remindAt === null) return regular
  // The plug-in copies a snooze to the next occurrence, where it lies before the reminder.
  if (`${snooze.date}T${snooze.time}` <= regular.remindAt) return regular
  return regularTimesOf(alarm === null ? { ...fields, due: snooze } : { ...fields, alarm: snooze })
}

export function dueIn(line: string, fields: TaskFields = fieldsIn(line)): TaskDue {
  const removals = [fields.due, fields.alarm, fields.snooze]
    .filter((field) => field !== null)
    .map(({ from, to }) => ({ from, to, insert: '' }))
  return { ...timesOf(fields), rest: applyEdits(line, removals) }
}
