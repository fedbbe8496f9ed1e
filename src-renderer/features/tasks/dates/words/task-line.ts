/** Makes a task's line of what is typed, such as "Call Mira tomorrow 3pm #home". */
import { fieldsIn, referenceOf } from '../../../../../src-shared/tasks/fields.ts'
import { taskLineOf } from '../../../../../src-shared/tasks/line.ts'
import { rescheduleLine } from '../../../../../src-shared/tasks/schedule.ts'
import { dueDistanceMax } from '../completion.ts'
import type { DateReader, WordedDate } from './date-words.ts'

export interface TypedTask {
  /** What follows the box, as it was typed. */
  readonly line: string
  /** Null: it does not end in a date. */
  readonly dated: { readonly line: string; readonly date: WordedDate } | null
}

const words = new Intl.Segmenter(undefined, { granularity: 'word' })
/** A date starts after a space, or within text that is written without spaces. */
const beforeDate = /(?:^|[\s：\p{Script=Han}])$/u

/** The date is the longest end that reads as one, before any tags. */
export function readTypedTask(typed: string, read: DateReader, now: Date): TypedTask {
  const whole = typed.replace(/\s+/g, ' ').trim()
  const box = taskLineOf(whole)?.stateSpan
  const line = box === undefined ? whole : whole.slice(box.to + 1).trim()
  if (referenceOf(fieldsIn(line)) !== null) return { line, dated: null }
  const tags = /(?: #\S+){1,20}$/.exec(line)?.[0] ?? ''
  const text = line.slice(0, line.length - tags.length)
  for (const { index, isWordLike } of words.segment(text)) {
    if (!isWordLike || text.length - index > dueDistanceMax) continue
    if (!beforeDate.test(text.slice(0, index))) continue
    const [date] = read(text.slice(index), now)
    if (date === undefined) continue
    if (index === 0) break
    const rest = text.slice(0, index).replace(/ (?:due[:：]?|📅) ?$/iu, '')
    const change = { day: date.day, time: date.time ?? undefined, rule: date.rule ?? undefined }
    return { line, dated: { line: rescheduleLine(rest.trimEnd() + tags, change), date } }
  }
  return { line, dated: null }
}
