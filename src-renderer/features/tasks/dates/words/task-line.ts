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

/** The names of months, in English and German, and "first". Without a day or a word such as "by", each may be a name or a plain word. */
const monthOrName =
  /^(?:(?:j[aä]n|feb|m[aä]r|mrz|apr|ma[iy]|ju[ln]|aug|sep|o[ck]t|nov|de[cz])\p{L}*|first)\b[.,]?/iu
/** Short weekdays that are also plain words or names. */
const weekdayOrWord = /^(?:sat|sun|wed|so|do|mo|di)\.?$/i
const dueSign = / (?:due[:：]?|📅) ?$/iu
/** What follows these words is the task's subject. */
const beforeSubject = / (?:about|of|from|with|regarding|über|nach|von|vom|mit|wegen) $/i
/** "the weekend" and "of Monday" read as dates only because the reader skips those words. */
const subject = /^(?:the \p{L}+$|of )/iu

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
    const before = text.slice(0, index)
    const phrase = text.slice(index)
    const [date] = read(phrase, now)
    if (date === undefined) continue
    if (!dueSign.test(before) && startsWithName(phrase, read, now)) continue
    if (index === 0 || beforeSubject.test(before) || subject.test(phrase)) break
    const rest = before.replace(dueSign, '')
    const change = { day: date.day, time: date.time ?? undefined, rule: date.rule ?? undefined }
    return { line, dated: { line: rescheduleLine(rest.trimEnd() + tags, change), date } }
  }
  return { line, dated: null }
}

/** As in "Call May" and "Call May at 3pm". */
function startsWithName(phrase: string, read: DateReader, now: Date): boolean {
  if (!monthOrName.test(phrase)) return weekdayOrWord.test(phrase)
  const rest = phrase.replace(monthOrName, '')
  return rest === '' || read(rest, now)[0]?.isTimeOnly === true
}
