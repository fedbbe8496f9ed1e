/** Writes fields where the Tasks plug-in still finds its own: it reads from the line's end, and stops at anything but a field or a tag. */
import { type Edit, editOfPieces } from '../markdown/edits.ts'
import type { Span } from '../markdown/span.ts'
import { addDays } from '../time/local-time.ts'
import { fieldsIn, type TimeField } from './fields.ts'

export function replaceSpan(line: string, { from, to }: Span, insert: string): string {
  return line.slice(0, from) + insert + line.slice(to)
}

function insertField(line: string, at: number, field: string): string {
  const before = line.slice(0, at).trimEnd()
  const after = line.slice(before.length)
  return `${before}${before === '' ? '' : ' '}${field}${/^\S/.test(after) ? ' ' : ''}${after}`
}

const signs = { due: '📅', repeat: '🔁', completion: '✅' }

/** Adds a field of the plug-in, in Dataview's spelling if the line has that. */
export function withField(line: string, name: keyof typeof signs, value: string): string {
  const { rule, due, scheduled, start, priority, done, blockId } = fieldsIn(line)
  const model = rule ?? due ?? scheduled ?? start ?? priority
  const isNamed = model !== null && /^[[(].*::/.test(line.slice(model.from, model.to))
  const field = isNamed ? `[${name}:: ${value}]` : `${signs[name]} ${value}`
  const dates = name === 'repeat' ? [start, scheduled, due] : []
  const starts = [...dates, done, blockId].map((next) => next?.from ?? line.length)
  return insertField(line, Math.min(...starts), field)
}

/** Adds an alarm or a snooze. To the plug-in these are words, so they go before its fields. */
export function withReminder(line: string, field: string): string {
  const starts = Object.values(fieldsIn(line)).map((next) => next?.from ?? line.length)
  return insertField(line, Math.min(...starts), field)
}

/** The line keeps its length, so its spans stay valid. */
export function shiftDates(
  line: string,
  fields: readonly (TimeField | null)[],
  days: number,
): string {
  let result = line
  for (const field of fields) {
    if (!field?.date) continue
    const { from } = field.value
    result = replaceSpan(result, { from, to: from + field.date.length }, addDays(field.date, days))
  }
  return result
}

/** The smallest edit of whole words that makes `before`, which starts at `offset`, into `after`. */
export function editBetween(before: string, after: string, offset = 0): Edit {
  return editOfPieces(before.split(/(?=\s)/), after.split(/(?=\s)/), offset)
}
