/** The table of Dataview's functions. A new one is one row, and a word in docs/dataview.md. */

import { unreadable, wrongType } from '../../../../src-shared/views/faults.ts'
import { checkLength, sizeOf } from '../budget.ts'
import type { Scope } from '../scope.ts'
import { is, isList, linkNamed, readLink, typeOf, type Value } from '../values.ts'
import { listFunctions } from './list-functions.ts'
import { linkToFile } from './note-fields.ts'
import { compare, formatSteps, headingOf, isTrue, joinWithinLimit, toText } from './operators.ts'
import { linkLiteral } from './parse-expression.ts'
import type { QueryFunction, Run } from './query-function.ts'
import { fieldOf } from './rows.ts'
import { dateFromText, formatLuxon, parseLuxon, readDuration, readQueryDate } from './time.ts'

function text(value: Value): string {
  if (typeof value !== 'string') throw wrongType('string', typeOf(value))
  return value
}

/** A function of texts, which gives null for null. */
function ofTexts(count: number, run: (texts: string[], scope: Scope) => Value): QueryFunction {
  return {
    arity: [count, count],
    each: [0, 1, 2],
    run: (args, scope) => (args.includes(null) ? null : run(args.map(text), scope)),
  }
}

/** A function that gives null if its first argument is null. */
function ofFirst(run: (value: NonNullable<Value>, other: Value, scope: Scope) => Value): Run {
  return ([value = null, other = null], scope) => (value === null ? null : run(value, other, scope))
}

/** A search may compare much of a long part at each place in the text. */
export function payForSearch(whole: string, part: string, { budget }: Scope): void {
  budget.spend(sizeOf(whole) * Math.ceil(part.length / 32) + sizeOf(part))
}

type Mode = 'parts' | 'parts in any case' | 'whole items'

function contains(mode: Mode, within: Value, wanted: Value, scope: Scope): boolean {
  scope.budget.spend(1)
  if (isList(within))
    return within.some((item) =>
      mode === 'whole items'
        ? compare(item, wanted, scope) === 0
        : contains(mode, item, wanted, scope),
    )
  if (typeof wanted === 'string' && (is(within, 'object') || is(within, 'file')))
    return (
      (is(within, 'object') && within.entries.has(wanted)) ||
      fieldOf(within, wanted, scope) !== null
    )
  if (typeof within !== 'string' || typeof wanted !== 'string')
    return compare(within, wanted, scope) === 0
  payForSearch(within, wanted, scope)
  if (mode !== 'parts in any case') return within.includes(wanted)
  return within.toLowerCase().includes(wanted.toLowerCase())
}

function containment(mode: Mode): QueryFunction {
  return {
    arity: [2, 2],
    each: [1],
    paysItself: true,
    run: ([within = null, wanted = null], scope) =>
      within !== null && contains(mode, within, wanted, scope),
  }
}

function length([value = null]: readonly Value[]): Value {
  if (typeof value === 'string' || isList(value)) return value.length
  if (is(value, 'object')) return value.entries.size
  if (value !== null) throw wrongType('list/string', typeOf(value))
  return 0
}

/** In a query, a name means what it would as a link in the query's note. */
export function linkIn(written: string, { self }: Scope): Value {
  if (/^!?\[\[\s*\]\]$/.test(written)) return self && linkToFile(self)
  return readLink(written, self)
}

function link(target: NonNullable<Value>, label: Value, scope: Scope): Value {
  const found = is(target, 'link')
    ? target
    : (readLink(`[[${text(target)}]]`, scope.self) ?? linkNamed(text(target), scope.self))
  const file = scope.vault.resolve(found)
  if (label === null) return { ...found, label: found.label ?? file?.name ?? null }
  const shown = toText(label, scope)
  return { ...found, label: shown, written: `[[${found.name}${headingOf(found)}|${shown}]]` }
}

/** Mail, or the web without a user name before the host. The window checks each link again. */
const safeAddress = /^(?:https?:\/\/[^\s/\\?#@]+(?:[/?#]|$)|mailto:\S)/i

/** A link in Markdown. An address that Quire would not open gives only the label. */
function elink(address: NonNullable<Value>, label: Value, scope: Scope): Value {
  const written = text(address).trim()
  const shown = (label === null ? '' : toText(label, scope)) || written
  const url = written.replace(/^(?=www\.)/i, 'https://')
  if (!safeAddress.test(url)) return shown
  const escaped = shown.replace(/\s+/g, ' ').replace(/[\\[\]<`*_$~=%#]/g, '\\$&')
  return `[${escaped}](${url.replace(/[\\()<>]/g, '\\$&').replace(/\s/g, encodeURIComponent)})`
}

function parseFormattedDate(written: string, format: string, { budget, now }: Scope): Value {
  budget.spend((formatSteps + sizeOf(written)) * format.length * 2)
  const found = parseLuxon(written.trim(), format.trim(), now)
  if (found === null) throw unreadable(written, 'date')
  return found
}

function date(value: NonNullable<Value>, format: Value, scope: Scope): Value {
  if (is(value, 'date')) return value
  if (format !== null)
    return parseFormattedDate(
      typeof value === 'number' ? String(value) : text(value),
      text(format),
      scope,
    )
  if (!is(value, 'link')) return dateFromText(text(value).trim(), scope.now)
  const written = readQueryDate(value.label ?? '') ?? readQueryDate(value.name)
  return written ?? fieldOf(scope.vault.resolve(value), 'day', scope)
}

function dateformat(value: NonNullable<Value>, format: Value, { budget }: Scope): Value {
  if (!is(value, 'date')) throw wrongType('date', typeOf(value))
  budget.spend(formatSteps * text(format).length)
  return formatLuxon(value, text(format))
}

/** The most that `toFixed` takes. */
const digitsMax = 100

function round(value: NonNullable<Value>, digits: Value): Value {
  if (typeof value !== 'number') throw wrongType('number', typeOf(value))
  if (digits !== null && typeof digits !== 'number') throw wrongType('number', typeOf(digits))
  if (digits === null || digits <= 0) return Math.round(value) + 0
  return Number(value.toFixed(Math.min(digits, digitsMax))) + 0
}

function join(value: NonNullable<Value>, separator: Value, scope: Scope): Value {
  const between = separator === null ? ', ' : text(separator)
  return joinWithinLimit(isList(value) ? value : [value], between, (item) => toText(item, scope))
}

function replace([whole = '', part = '', by = '']: string[], scope: Scope): Value {
  payForSearch(whole, part, scope)
  const rest = part === '' ? [...whole] : whole.split(part)
  checkLength(whole.length + (rest.length - 1) * (by.length - part.length))
  return rest.join(by)
}

const table: Readonly<Record<string, QueryFunction>> = {
  contains: containment('parts'),
  icontains: containment('parts in any case'),
  econtains: containment('whole items'),
  choice: {
    arity: [3, 3],
    each: [0],
    paysItself: true,
    run: ([test = null, yes = null, no = null]) => (isTrue(test) ? yes : no),
  },
  default: {
    arity: [2, 2],
    each: [0, 1],
    paysItself: true,
    run: ([value, fallback]) => value ?? fallback ?? null,
  },
  length: { arity: [1, 1], paysItself: true, run: length },
  join: { arity: [1, 2], run: ofFirst(join) },
  string: { arity: [1, 1], run: ofFirst((value, _, scope) => toText(value, scope)) },
  link: { arity: [1, 2], each: [0, 1], run: ofFirst(link) },
  [linkLiteral]: ofTexts(1, ([written = ''], scope) => linkIn(written, scope)),
  elink: { arity: [1, 2], each: [0], run: ofFirst(elink) },
  date: { arity: [1, 2], each: [0], run: ofFirst(date) },
  dur: {
    arity: [1, 1],
    each: [0],
    run: ofFirst((value) => (is(value, 'duration') ? value : readDuration(text(value).trim()))),
  },
  dateformat: { arity: [2, 2], each: [0], run: ofFirst(dateformat) },
  lower: ofTexts(1, ([whole = '']) => whole.toLowerCase()),
  upper: ofTexts(1, ([whole = '']) => whole.toUpperCase()),
  replace: ofTexts(3, replace),
  startswith: ofTexts(2, ([whole = '', part = '']) => whole.startsWith(part)),
  endswith: ofTexts(2, ([whole = '', part = '']) => whole.endsWith(part)),
  round: { arity: [1, 2], each: [0], run: ofFirst(round) },
  ...listFunctions,
}

export const queryFunctions: ReadonlyMap<string, QueryFunction> = new Map(Object.entries(table))
