/** The global functions, which are not called on a value. */

import { unreadable, wrongType } from '../../../../src-shared/views/faults.ts'
import { dateText, dayOf, fromEpoch, readDate, readDuration, toEpoch, totalMs } from '../dates.ts'
import { compare } from '../ordering.ts'
import type { Scope } from '../scope.ts'
import { labelOf, readNumber, textOf } from '../text.ts'
import {
  type Image,
  is,
  isEmpty,
  isList,
  isTruthy,
  linkNamed,
  linkPath,
  typeOf,
  type Value,
} from '../values.ts'
import { any, fileIn, linkIn, type Row, type Rows, row, spread } from './rows.ts'

/** A function of one value, which gives null for null. */
function convert(run: (value: NonNullable<Value>, scope: Scope) => Value): Row<null> {
  return row(1, 1, (_, [value = null], scope) => (value === null ? null : run(value, scope)))
}

function orThrow<T>(result: T | null, text: string, type: string): T {
  if (result === null) throw unreadable(text, type)
  return result
}

export const globalFunctions: Rows<null> = {
  if: {
    arity: [2, 3],
    binds: [],
    lazy: (_, [test, yes, no], scope) =>
      (isTruthy(test?.(scope) ?? null) ? yes : no)?.(scope) ?? null,
  },
  now: row(0, 0, (_, __, { now }) => now),
  today: row(0, 0, (_, __, { now }) => dayOf(now)),
  random: row(0, 0, (_, __, scope) => random(scope)),
  list: row(1, 1, (_, [value = null]) => (isList(value) ? value : [value])),
  min: row(1, any, (_, args) => extreme(spread(args), -1)),
  max: row(1, any, (_, args) => extreme(spread(args), 1)),
  date: convert((value) => {
    if (is(value, 'date')) return value
    if (typeof value === 'number') return fromEpoch(value)
    const text = is(value, 'link') || is(value, 'file') ? value.name : textOf(value).trim()
    return text === '' ? null : orThrow(readDate(text), text, 'date')
  }),
  duration: convert((value) =>
    is(value, 'duration') ? value : orThrow(readDuration(textOf(value)), textOf(value), 'duration'),
  ),
  number: convert((value) => {
    if (typeof value === 'number' || typeof value === 'boolean') return Number(value)
    if (is(value, 'date')) return toEpoch(value)
    if (is(value, 'duration')) return totalMs(value)
    return orThrow(readNumber(textOf(value)), textOf(value), 'number')
  }),
  link: row(1, 2, (_, [target = null, label = null], scope) => linkTo(target, label, scope)),
  file: convert(fileIn),
  image: convert(imageOf),
  icon: convert((value) => ({ kind: 'icon', text: textOf(value) })),
  html: convert((value) => ({ kind: 'html', text: textOf(value) })),
  escapeHTML: convert((value) => textOf(value).replace(/[&<>"']/g, (sign) => entities[sign] ?? '')),
  // The spellings of the first view specs.
  not: row(1, 1, (_, [value = null]) => !isTruthy(value)),
  empty: row(1, 1, (_, [value = null]) => isEmpty(value)),
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
}

export function extreme(values: readonly Value[], sign: 1 | -1): Value {
  return values.reduce((best, value) => {
    const order = compare(value, best)
    if (Number.isNaN(order))
      throw wrongType('number', typeOf(typeof value === 'number' ? best : value))
    return order * sign > 0 ? value : best
  }, values[0] ?? null)
}

export function linkTo(target: Value, label: Value, scope: Scope): Value {
  if (target === null || target === '') return null
  const link = linkIn(target, scope)
  const text = label === null ? null : labelOf(label)
  if (link.kind === 'link') return text === null ? link : linkNamed(link.name, link.from, text)
  // From the file itself, its path finds it also if another import has the same one.
  const named = linkNamed(linkPath(link), link, text)
  return { ...named, label: text ?? link.name }
}

export function imageOf(value: NonNullable<Value>, scope: Scope): Image {
  if (is(value, 'image')) return value
  const isAddress = typeof value === 'string' && /^https?:/i.test(value)
  const text = is(value, 'link') ? value.name : textOf(value)
  return { kind: 'image', text, file: isAddress ? null : fileIn(value, scope) }
}

/** The same for a file all day, so that a shuffled view holds still while it is scrolled or edited. */
function random({ file, now }: Scope): number {
  let hash = 0x811c9dc5
  for (const letter of dateText(dayOf(now)) + (file?.path ?? '')) {
    hash = Math.imul(hash ^ letter.charCodeAt(0), 0x9e3779b1)
    hash ^= hash >>> 15
  }
  return (hash >>> 0) / 2 ** 32
}
