/** Dataview's order of values, its truth, its texts and its arithmetic. */
import { checkLength } from '../budget.ts'
import { byCalendar, dayMs } from '../dates.ts'
import { type Arithmetic, calculate, wrongOperands } from '../operators.ts'
import type { Scope } from '../scope.ts'
import { is, isList, isTruthy, type Link, typeOf, type Value } from '../values.ts'
import { isRow, withoutRows } from './rows.ts'
import { durationText, formatLuxon, lengthOf } from './time.ts'

/** The same on every device. */
const collator = new Intl.Collator('en')

/** Dataview's name, by which different types are ordered. */
function typeName(value: Value): string {
  return isList(value) ? 'array' : is(value, 'file') ? 'object' : typeOf(value)
}

/** Negative if `a` is less. Null is less than everything. */
export function compare(a: Value, b: Value, scope: Scope): number {
  const { budget } = scope
  budget.spend(1)
  if (a === null || b === null) return Number(b === null) - Number(a === null)
  if (typeName(a) !== typeName(b)) return typeName(a) < typeName(b) ? -1 : 1
  if (typeof a === 'string') return collator.compare(budget.read(a), budget.read(b as string))
  if (typeof a !== 'object') return Number(a) - Number(b)
  if (isList(a) && isList(b)) {
    for (let at = 0; at < Math.min(a.length, b.length); at++) {
      const order = compare(a[at] ?? null, b[at] ?? null, scope)
      if (order !== 0) return order
    }
    return a.length - b.length
  }
  if (is(a, 'link') && is(b, 'link')) {
    const one = targetOf(a, scope)
    const other = targetOf(b, scope)
    return collator.compare(one, other) || collator.compare(headingOf(a), headingOf(b))
  }
  // An age reaches `dur(18 years)` on the birthday.
  if (is(a, 'duration') && is(b, 'duration') && (a.months !== 0 || b.months !== 0))
    return lengthOf(byCalendar(a)) - lengthOf(byCalendar(b))
  return compare(measureOf(a, scope), measureOf(b, scope), scope)
}

function measureOf(value: Value, { budget }: Scope): Value {
  if (is(value, 'date')) return value.ms
  if (is(value, 'duration')) return lengthOf(value)
  if (is(value, 'file')) return value.path
  if (isRow(value)) return [value.file?.path ?? null, withoutRows(value)]
  if (!is(value, 'object')) return null
  return [...budget.read(value).entries].sort(([a], [b]) => collator.compare(a, b))
}

function targetOf(link: Link, { vault, budget }: Scope): string {
  budget.spend(link.written.length >> 6)
  return vault.resolve(link)?.path ?? link.name
}

/** With its `#`; "" if there is none. */
export function headingOf({ written }: Link): string {
  return /^[^#|]*(#[^|\]]*)/.exec(written)?.[1]?.trim() ?? ''
}

export function isTrue(value: Value): boolean {
  return is(value, 'duration') ? lengthOf(value) !== 0 : isRow(value) || isTruthy(value)
}

/** Formatting takes as long as this many steps for each character of the format. */
export const formatSteps = 8

/** The caller has paid for reading the value. */
export function toText(value: Value, scope: Scope, isNested = false): string {
  if (value === null) return '-'
  if (typeof value !== 'object') return String(value)
  if (isList(value)) {
    const text = joinWithinLimit(value, ', ', (item) => toText(item, scope, true))
    return isNested ? `[${text}]` : text
  }
  switch (value.kind) {
    case 'date': {
      const format = value.ms % dayMs === 0 ? 'MMMM dd, yyyy' : 'h:mm a - MMMM dd, yyyy'
      scope.budget.spend(formatSteps * format.length)
      return formatLuxon(value, format)
    }
    case 'duration':
      return durationText(value)
    case 'link': {
      const file = scope.vault.resolve(value)
      const target = (file?.path ?? value.name) + headingOf(value)
      const label = value.label ?? file?.name ?? value.name
      return `${value.written.startsWith('!') ? '!' : ''}[[${target}|${label}]]`
    }
    case 'file':
      return value.path
    case 'object': {
      if (isRow(value)) return toText(withoutRows(value), scope)
      const entries = [...value.entries]
      return `{ ${joinWithinLimit(entries, ', ', ([key, item]) => `${key}: ${toText(item, scope, true)}`)} }`
    }
    default:
      return value.text
  }
}

/** Checks the length before it makes the text. */
export function joinWithinLimit<Item>(
  items: readonly Item[],
  separator: string,
  textOf: (item: Item) => string,
): string {
  let length = -separator.length
  const texts = items.map((item) => {
    const text = textOf(item)
    length += separator.length + text.length
    checkLength(length)
    return text
  })
  return texts.join(separator)
}

/** A text joins with anything, and is never read as a number, a date or a duration. The rest is as in view specs. */
export function arithmetic(operator: Arithmetic, a: Value, b: Value, scope: Scope): Value {
  if (typeof a !== 'string' && typeof b !== 'string') {
    const isScaled = operator === '*' && is(b, 'duration')
    return isScaled ? calculate(operator, b, a) : calculate(operator, a, b)
  }
  if (operator === '+') return toText(a, scope) + toText(b, scope)
  if (a === null || b === null) return null
  const count = typeof a === 'number' ? a : b
  if (operator !== '*' || typeof count !== 'number') throw wrongOperands(operator, a, b)
  const text = String(typeof a === 'number' ? b : a)
  checkLength(text.length * count)
  return text === '' || count < 0 ? '' : text.repeat(count)
}
