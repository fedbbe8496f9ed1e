/** When a task is due and when it reminds, as its line says. These are times on the wall clock, so no zone affects them. */
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { isDate } from '../../../src-shared/time/local-time.ts'

export interface TaskDue {
  readonly due: string | null
  readonly dueTime: string | null
  readonly remindAt: string | null
  /** The line without what says so. */
  readonly rest: string
}

/** A due date or an alarm in a task's line. */
interface Mark {
  readonly from: number
  readonly to: number
  readonly date: string | null
  /** HH:mm. */
  readonly time: string | null
  /** Where its date and time stand. */
  readonly value: readonly [from: number, to: number]
  /** The time is the start of one such as `09:30-10:30`. */
  readonly isRange: boolean
}

const gap = String.raw`[ \t]{0,4}`
const date = String.raw`(?<date>\d{4}-\d\d-\d\d)(?!\d)`
const halfOfDay = String.raw`(?: ?(?<half>[ap])(?:m\b|\.m\.))?`
/** A time with a zone is not one of the wall clock. Only after a `T` is `-05:00` a zone, and not the end of a range. */
const noZone = String.raw`(?!:?\d|\.\d|Z\b|\+\d|(?<=\dT[\d:]{5,8})-\d)`
const clock = String.raw`(?:(?<hour>[01]?\d|2[0-3]):(?<minute>[0-5]\d)(?::[0-5]\d)?${noZone}|(?<wholeHour>1[0-2]|0?[1-9])(?= ?[ap](?:m\b|\.m\.)))${halfOfDay}`
const rangeEnd = String.raw`(?<end> ?[-–] ?\d\d?:\d\d(?: ?[ap]m\b)?)?`
const beforeClock = String.raw`(?:T|[ \t]{1,4}(?:at )?)`

const dueMark = new RegExp(
  String.raw`(?:(?<bracket>\[)?\bdue::?|📅\uFE0F?)${gap}(?<value>${date}(?:${beforeClock}${clock})?)${rangeEnd}(?<closing>\])?`,
  'diu',
)
/** As the Evernote importer and `quire tasks` write it. Without its parentheses, `due` and a date are only words. */
const enclosedDueMark = new RegExp(
  String.raw`(?<bracket>\()due:{0,2}${gap}(?<value>${date}(?:${beforeClock}${clock})?)(?<closing>\))`,
  'diu',
)
const alarmMark = new RegExp(
  String.raw`⏰\uFE0F?${gap}(?=\d)(?<value>(?:${date})?(?:${beforeClock}?${clock})?)${rangeEnd}`,
  'diu',
)

function markIn(line: string, pattern: RegExp): Mark | null {
  const found = pattern.exec(line)
  const value = found?.indices?.groups?.value
  if (found === null || value === undefined) return null
  const { date = null, bracket, closing, end = '', ...parts } = found.groups ?? {}
  const time = timeOf(parts)
  if (date === null ? time === null : !isDate(date)) return null
  const isRange = time !== null && end !== ''
  const isEnclosed = bracket !== undefined && closing !== undefined && (isRange || end === '')
  return {
    from: found.index + (bracket === undefined || isEnclosed ? 0 : 1),
    to: isEnclosed ? found.index + found[0].length : value[1] + (isRange ? end.length : 0),
    date,
    time,
    value,
    isRange,
  }
}

function timeOf(parts: Readonly<Record<string, string | undefined>>): string | null {
  const { wholeHour, hour = wholeHour, minute = '00', half } = parts
  if (hour === undefined) return null
  const written = Number(hour)
  const isOfTwelve = half !== undefined && written <= 12
  const hours = isOfTwelve ? (written % 12) + (half.toLowerCase() === 'p' ? 12 : 0) : written
  return `${String(hours).padStart(2, '0')}:${minute}`
}

/** The days on which a task is scheduled and starts, as Obsidian's plugin Tasks writes them. */
const plannedMarks = ['⏳', '🛫'].map((sign) => new RegExp(`${sign}\uFE0F?${gap}${date}`, 'u'))

function dueMarkIn(line: string): Mark | null {
  const plain = markIn(line, dueMark)
  const enclosed = markIn(line, enclosedDueMark)
  if (plain === null || enclosed === null) return plain ?? enclosed
  // A date that was added to an imported task replaces the imported one.
  return plain.value[0] === enclosed.value[0] ? enclosed : plain
}

/** An alarm without a date takes the due date, or else a planned one. Without any it is no alarm. */
function marksIn(line: string) {
  const due = dueMarkIn(line)
  const alarm = markIn(line, alarmMark)
  if (alarm === null) return { due, alarm, alarmDay: due?.date ?? null }
  const planned = plannedMarks.map((mark) => mark.exec(line)?.[1] ?? '').find(isDate)
  const alarmDay = alarm.date ?? due?.date ?? planned ?? null
  return { due, alarm: alarmDay === null ? null : alarm, alarmDay }
}

export function dueIn(line: string): TaskDue {
  const { due, alarm, alarmDay } = marksIn(line)
  const day = due?.date ?? alarm?.date ?? null
  const time = alarm?.time ?? due?.time ?? null
  const removals = [due, alarm]
    .filter((mark) => mark !== null)
    .map(({ from, to }) => ({ from, to, insert: '' }))
  return {
    due: day,
    dueTime: due?.time ?? (alarmDay === day ? time : null),
    remindAt: time === null ? null : `${alarmDay}T${time}`,
    rest: applyEdits(
      line,
      removals.toSorted((a, b) => a.from - b.from),
    ),
  }
}

/** Makes the line remind at `until`, as YYYY-MM-DDTHH:mm. A due date changes only if the time is its own. Null: it has no reminder. */
export function postponement(line: string, until: string): Edit | null {
  const { due, alarm, alarmDay } = marksIn(line)
  const mark = alarm ?? due
  if (mark === null || (alarm?.time ?? due?.time ?? null) === null) return null
  const [from, to] = mark.value
  const [day, time = ''] = until.split('T')
  const spaced = `${day} ${time}`
  // The range stays whole. Of two alarms, the first counts.
  if (mark.isRange) return { from: mark.from, to: mark.from, insert: `⏰ ${spaced} ` }
  if (mark.date === null && day === alarmDay) return { from, to, insert: time }
  return { from, to, insert: /\dT\d/.test(line.slice(from, to)) ? until : spaced }
}
