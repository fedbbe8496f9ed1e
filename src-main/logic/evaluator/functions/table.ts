/** The table of all functions, by the type of value that they are called on. A new function is one row. */

import { unreadable } from '../../../../src-shared/views/faults.ts'
import { dayOf, formatDate, roughly, totalMs } from '../dates.ts'
import type { Scope } from '../scope.ts'
import { textOf } from '../text.ts'
import {
  type DateValue,
  finite,
  is,
  isEmpty,
  isTruthy,
  type ObjectValue,
  type TypeName,
  typeOf,
  type Value,
} from '../values.ts'
import { fileFunctions, linkFunctions } from './files.ts'
import { globalFunctions } from './global.ts'
import { listFunctions } from './lists.ts'
import { numberIn, type Row, type Rows, row, textIn } from './rows.ts'
import { patternFunctions, stringFunctions } from './strings.ts'

const anyFunctions: Rows<Value> = {
  isEmpty: row(0, 0, isEmpty),
  isTruthy: row(0, 0, isTruthy),
  isType: row(1, 1, (value, [name]) => {
    const wanted = textIn(name).toLowerCase()
    return wanted === 'any' || wanted === typeOf(value) || (wanted === 'string' && is(value, 'tag'))
  }),
  toString: row(0, 0, (value: Value) => (value === null ? null : textOf(value))),
}

const digitsMax = 20

function digitsIn(value: Value | undefined, least: number): number {
  const digits = Math.trunc(numberIn(value) ?? 0)
  if (digits < least || digits > digitsMax) throw unreadable(String(digits), 'precision')
  return digits
}

const numberFunctions: Rows<number> = {
  abs: row(0, 0, (number) => Math.abs(number)),
  ceil: row(0, 0, (number) => finite(Math.ceil(number))),
  floor: row(0, 0, (number) => Math.floor(number)),
  round: row(0, 1, (number, [digits]) => {
    const factor = 10 ** digitsIn(digits, -digitsMax)
    return finite(Math.round(number * factor) / factor) ?? number
  }),
  toFixed: row(0, 1, (number, [digits]) => number.toFixed(digitsIn(digits, 0))),
}

/** Formatting takes as long as this many steps for each character of the format. */
const formatSteps = 8

const dateFunctions: Rows<DateValue> = {
  date: row(0, 0, dayOf),
  time: row(0, 0, ({ ms }) => new Date(ms).toISOString().slice(11, 19)),
  format: row(1, 1, (date, [format], { budget }) => {
    budget.spend(formatSteps * textIn(format).length)
    return formatDate(date, textIn(format))
  }),
  relative: row(0, 0, (date, _, { now }) => {
    const since = (date.hasTime ? now : dayOf(now)).ms
    const ms = date.ms - since
    if (Math.abs(ms) < 1_000) return date.hasTime ? 'now' : 'today'
    const { count, unit } = roughly({ kind: 'duration', months: 0, ms, since })
    const span = `${Math.abs(count)} ${unit}${Math.abs(count) === 1 ? '' : 's'}`
    return ms < 0 ? `${span} ago` : `in ${span}`
  }),
}

const objectFunctions: Rows<ObjectValue> = {
  keys: row(0, 0, ({ entries }) => [...entries.keys()]),
  values: row(0, 0, ({ entries }) => [...entries.values()]),
}

type Receiver = TypeName | 'global' | 'any'

export const functionTable: { readonly [On in Receiver]?: Rows<never> } = {
  global: globalFunctions,
  any: anyFunctions,
  string: stringFunctions,
  number: numberFunctions,
  date: dateFunctions,
  list: listFunctions,
  link: linkFunctions,
  file: fileFunctions,
  object: objectFunctions,
  regexp: patternFunctions,
}

export type Overloads = ReadonlyMap<Receiver, Row<Value>>

const byName = new Map<string, Map<Receiver, Row<Value>>>()
for (const [on, rows] of Object.entries(functionTable) as [Receiver, Rows<Value>][]) {
  for (const [name, each] of Object.entries(rows))
    byName.set(name, (byName.get(name) ?? new Map()).set(on, each))
}

/** The rows with this name: either the global one, or those that are called on a value. */
export function overloadsOf(name: string, isGlobal: boolean): Overloads {
  return new Map([...(byName.get(name) ?? [])].filter(([on]) => (on === 'global') === isGlobal))
}

/** Converts a value whose type lacks a function to a type that has it. Undefined if there is none. */
export function standIn(value: Value, overloads: Overloads, { vault }: Scope): Value | undefined {
  if (is(value, 'link') && overloads.has('file')) return vault.resolve(value)
  if (is(value, 'duration') && overloads.has('number')) return totalMs(value)
  const type = typeOf(value)
  const hasText = type !== 'list' && type !== 'object' && type !== 'string'
  return hasText && overloads.has('string') ? textOf(value) : undefined
}
