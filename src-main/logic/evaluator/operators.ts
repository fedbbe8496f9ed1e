/** `+`, `-`, `*`, `/` and `%`. With null, the result is null. */
import { message } from '../../../src-shared/i18n/message.ts'
import { Fault, shorten, unreadable } from '../../../src-shared/views/faults.ts'
import {
  addDuration,
  looksLikeDate,
  readDate,
  readDuration,
  scaleDuration,
  totalMs,
} from './dates.ts'
import { textOf } from './text.ts'
import { type Duration, finite, is, isList, typeOf, type Value } from './values.ts'

export type Arithmetic = '+' | '-' | '*' | '/' | '%'

export function calculate(operator: Arithmetic, a: Value, b: Value): Value {
  if (typeof a === 'number' && typeof b === 'number') return onNumbers(operator, a, b)
  const sign = operator === '+' ? 1 : operator === '-' ? -1 : 0
  if (is(a, 'date') && sign !== 0) {
    const other = typeof b === 'string' ? (readDuration(b) ?? readDate(b)) : b
    if (is(other, 'duration')) return addDuration(a, scaleDuration(other, sign))
    if (is(other, 'date') && sign < 0)
      return { kind: 'duration', months: 0, ms: a.ms - other.ms, since: other.ms }
    if (typeof b === 'string' && sign < 0) throw unreadable(b, 'duration')
  }
  // An absent date that is shifted stays absent.
  if (a === null && typeof b === 'string' && readDuration(b) !== null) return null
  if (sign !== 0) refuseTextAsDate(a, b)
  if (sign > 0 && is(a, 'duration')) refuseTextAsDate(b, a)
  if (operator === '+' && isList(a) && isList(b)) return a.concat(b)
  if (operator === '+' && (isText(a) || isText(b))) return textOf(a) + textOf(b)
  if (a === null || b === null) return null
  if (is(a, 'duration')) {
    if (is(b, 'date') && sign > 0) return addDuration(b, a)
    if (is(b, 'duration') && sign !== 0)
      return finiteOrNull({
        kind: 'duration',
        months: a.months + sign * b.months,
        ms: a.ms + sign * b.ms,
      })
    if (is(b, 'duration') && operator === '/') return finite(totalMs(a) / totalMs(b))
    if (typeof b === 'number' && operator === '*') return finiteOrNull(scaleDuration(a, b))
    if (typeof b === 'number' && operator === '/')
      return finiteOrNull({ kind: 'duration', months: a.months / b, ms: a.ms / b })
  }
  throw wrongOperands(operator, a, b)
}

export function wrongOperands(operator: Arithmetic, a: Value, b: Value): Fault {
  const params = { operator, left: typeOf(a), right: typeOf(b) }
  const text = message('view.operator', '“{operator}” doesn’t work on {left} and {right}.', params)
  return new Fault('value', text)
}

/** Joining the two would give `04.03.20241d`. With a space between them, they are a label. */
function refuseTextAsDate(date: Value, shift: Value): void {
  const text = is(date, 'link') ? date.name : date
  if (typeof text !== 'string' || !looksLikeDate(text)) return
  const isShift =
    typeof shift === 'string'
      ? !shift.startsWith(' ') && readDuration(shift) !== null
      : is(shift, 'duration')
  if (!isShift) return
  const cause = message(
    'view.text-as-date',
    '“{text}” isn’t a date, so it can’t be shifted by a duration. Write dates as YYYY-MM-DD, and convert a text or a link with date().',
    { text: shorten(textOf(date)) },
  )
  throw new Fault('value', cause)
}

function isText(value: Value): boolean {
  return typeof value === 'string' || is(value, 'tag')
}

function finiteOrNull(duration: Duration): Duration | null {
  return Number.isFinite(totalMs(duration)) ? duration : null
}

function onNumbers(operator: Arithmetic, a: number, b: number): number | null {
  switch (operator) {
    case '+':
      return finite(a + b)
    case '-':
      return finite(a - b)
    case '*':
      return finite(a * b)
    case '/':
      return finite(a / b)
    case '%':
      return finite(a % b)
  }
}
