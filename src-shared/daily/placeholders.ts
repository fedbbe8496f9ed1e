/** `{{title}}`, `{{date}}` and the other placeholders of Obsidian and of its plug-ins for daily and weekly notes. */
import { formatToken, inLocalZone } from '../time/format-moment.ts'
import { dayMs } from '../time/local-time.ts'
import { type FormatPart, partsOfFormat, weekdayNames } from '../time/moment-tokens.ts'
import { onWeekday, sundayWeeks, type WeekRule } from '../time/weeks.ts'
import type { Questions } from './questions.ts'
import type { Value } from './substitute-values.ts'
import { addOffset, msOf, type TemplateValues } from './templater.ts'

const weekdays = weekdayNames.map((name) => name.toLowerCase())
const names = ['title', 'date', 'time', 'yesterday', 'tomorrow', 'ask', ...weekdays].join('|')
const gap = '[ \\t]{0,8}'
const placeholders = new RegExp(
  String.raw`\{\{${gap}(${names})(?:(?<=date|time)${gap}([-+]\d{1,3}[ymwdhs]))?(?::([^{}\r\n]{1,100}?))?${gap}\}\}`,
  'gi',
)

/** Other braces stay. */
export function replacePlaceholders(
  text: string,
  values: TemplateValues,
  questions: Questions,
  write: (value: Value) => string,
): string {
  const { weeks = sundayWeeks } = values
  return text.replace(placeholders, (whole, written: string, offset?: string, format?: string) => {
    const name = written.toLowerCase()
    if (name === 'title') return write({ text: values.title, isWords: true })
    if (name === 'ask') return format?.trim() ? write(questions.named(format.trim())) : whole
    const ms = addOffset(timeNamed(name, values), offset === undefined ? 0 : durationOf(offset))
    if (ms === null) return whole
    const tokens = format?.trim() || (name === 'time' ? 'HH:mm' : 'YYYY-MM-DD')
    // Without a format, another day is there to be linked.
    const isLinked = format === undefined && name !== 'date' && name !== 'time'
    const title = isLinked ? values.titleOfDay?.(ms) : undefined
    return write({ text: title ?? formatAmongWords(ms, tokens, weeks), isWords: false })
  })
}

function timeNamed(name: string, values: TemplateValues): number {
  const now = msOf(values)
  if (name === 'yesterday') return now - dayMs
  if (name === 'tomorrow') return now + dayMs
  const weekday = weekdays.indexOf(name)
  return weekday < 0 ? now : onWeekday(now, weekday, values.weeks ?? sundayWeeks)
}

/** As in Moment, `M` is months and `m` is minutes. */
function durationOf(offset: string): string {
  return (/[hHmsS]$/.test(offset) ? 'PT' : 'P') + offset.toUpperCase()
}

/** These count even within a word. */
const commonToken = /^(?:YYYY|GGGG|YY|M{1,4}|Do|DD?|d{3,4}|[HhmsW]{1,2}|[AaQ])$/

/** Templates have words without brackets, as in `D de MMMM` or `GGGG week WW`, whose letters Moment would take for rare tokens. */
function formatAmongWords(ms: number, format: string, weeks: WeekRule): string {
  return format.replace(/\[([^\]]*)\]|\p{Script=Latin}+/gu, (letters, literal?: string) => {
    if (literal !== undefined) return literal
    const parts = partsOfFormat(letters)
    const isWord = parts.length > 1 ? parts.some(isLetter) : /^(?:do|yo?|z|N)$/.test(letters)
    const counts = ({ text, isToken }: FormatPart) => (isWord ? commonToken.test(text) : isToken)
    return parts
      .map((part) => (counts(part) ? formatToken(inLocalZone(ms), part.text, weeks) : part.text))
      .join('')
  })
}

/** `T` and `Z` stand among the tokens of ISO 8601. */
function isLetter({ text }: FormatPart): boolean {
  return /^[^TZ]$/.test(text) && !commonToken.test(text)
}
