/** Gives a task another day, time or rule, and postpones its reminder. */
import { daysBetween } from '../time/local-time.ts'
import { regularTimesOf } from './due.ts'
import { fieldsIn, referenceOf, type TaskFields, type TimeField, without } from './fields.ts'
import { replaceSpan, shiftDates, withField, withReminder } from './writing.ts'

export interface Schedule {
  /** The due date, as YYYY-MM-DD. */
  readonly day: string | null
  /** HH:mm. */
  readonly time: string | null
  readonly rule: string | null
}

/** Null removes a part, and what is left out stays. */
export type ScheduleChange = { readonly [Part in keyof Schedule]?: Schedule[Part] | undefined }

function timeHolderOf({ due, alarm }: TaskFields): TimeField | null {
  return due?.time ? due : alarm
}

export function scheduleOf(line: string): Schedule {
  const fields = fieldsIn(line)
  return {
    day: regularTimesOf(fields).due,
    time: timeHolderOf(fields)?.time ?? null,
    rule: fields.rule?.text ?? null,
  }
}

/** A time needs a day, and goes with it. Setting either ends a snooze. */
export function rescheduleLine(line: string, { day, time, rule }: ScheduleChange): string {
  const keepsSnooze = day === undefined && time === undefined
  let result = keepsSnooze ? line : without(line, [fieldsIn(line).snooze])
  if (day !== undefined) result = withDay(result, day)
  if (time !== undefined) result = withTime(result, time)
  return rule === undefined ? result : withRule(result, rule)
}

type PlannedField = 'scheduled' | 'start'

/** Whether the task's time and rule belong to this date. */
export function isLeading(fields: TaskFields, name: PlannedField): boolean {
  return regularTimesOf(fields).due === null && fields[name] === (fields.scheduled ?? fields.start)
}

/** Like `rescheduleLine`, for the scheduled or the start date. */
export function replanLine(
  line: string,
  name: PlannedField,
  { day, ...rest }: ScheduleChange,
): string {
  const result = rescheduleLine(line, rest)
  const fields = fieldsIn(result)
  const field = fields[name]
  if (field === null || day === undefined) return result
  const snooze = isLeading(fields, name) ? fields.snooze : null
  if (day === null) return without(result, [field, snooze])
  return without(shiftDates(result, [field], daysBetween(field.date, day)), [snooze])
}

function withDay(line: string, day: string | null): string {
  const fields = fieldsIn(line)
  const { due, alarm } = fields
  const before = regularTimesOf(fields).due
  if (before === null) return day === null ? line : withField(line, 'due', day)
  // A second date would count from now on.
  if (day === null) return withDay(without(line, [due, alarm]), null)
  return shiftDates(line, [due, alarm], daysBetween(before, day))
}

function withTime(line: string, time: string | null): string {
  const fields = fieldsIn(line)
  const holder = timeHolderOf(fields)
  if (time === (holder?.time ?? null) || referenceOf(fields) === null) return line
  if (holder === null) {
    const { due } = fields
    // A time behind one of the plug-in's dates would hide all fields from it.
    const isOurs = due !== null && /^\(?due(?!::)/i.test(line.slice(due.from))
    return isOurs
      ? replaceSpan(line, due.value, `${due.date} ${time}`)
      : withReminder(line, `⏰ ${time}`)
  }
  if (time !== null)
    return replaceSpan(
      line,
      holder.value,
      formatFieldValue(holder, holder.date, rangeFrom(time, holder)),
    )
  const holdsDay = holder === (fields.due ?? fields.alarm)
  const rest =
    holdsDay && holder.date ? replaceSpan(line, holder.value, holder.date) : without(line, [holder])
  return withTime(rest, null)
}

/** A range keeps its length. */
function rangeFrom(start: string, { time, endTime }: TimeField): string {
  if (time === null || endTime === null) return start
  const msOf = (clock: string): number => Date.parse(`1970-01-01T${clock}Z`)
  const end = new Date(msOf(start) + msOf(endTime) - msOf(time))
  return `${start}-${end.toISOString().slice(11, 16)}`
}

function formatFieldValue(field: TimeField, date: string | null, time: string): string {
  const hasT = /\dT\d/.test(field.text) && field.endTime === null
  return date === null ? time : `${date}${hasT ? 'T' : ' '}${time}`
}

function withRule(line: string, text: string | null): string {
  const { rule } = fieldsIn(line)
  if (text === null) return without(line, [rule])
  return rule === null ? withField(line, 'repeat', text) : replaceSpan(line, rule.value, text)
}

/** Makes the line remind at `until`, as YYYY-MM-DDTHH:mm. A due date changes only if the time is its own. Null: it has no reminder. */
export function postponeLine(line: string, until: string): string | null {
  const fields = fieldsIn(line)
  const field = fields.alarm ?? fields.due
  const { remindAt } = regularTimesOf(fields)
  if (field === null || remindAt === null) return null
  const [day = '', time = ''] = until.split('T')
  if (fields.snooze !== null) return postponeLine(without(line, [fields.snooze]), until)
  if (fields.rule !== null) return until > remindAt ? withReminder(line, `💤 ${day} ${time}`) : line
  // The range stays whole. Of two alarms, the first counts.
  if (field.endTime !== null) return withReminder(line, `⏰ ${day} ${time}`)
  const needsDate = field.date !== null || day !== referenceOf(fields)
  return replaceSpan(line, field.value, formatFieldValue(field, needsDate ? day : null, time))
}
