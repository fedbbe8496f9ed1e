/** Values as text and as plain JSON. */
import { dateText, roughly, totalMs } from './dates.ts'
import { isList, type Link, type Value } from './values.ts'

/** A link is as it is written. */
export function textOf(value: Value): string {
  return write(value, (link) => link.written)
}

/** What a reader sees: a link is its label. */
export function labelOf(value: Value): string {
  return write(value, (link) => link.label ?? (link.name || link.written))
}

function write(value: Value, linkText: (link: Link) => string): string {
  if (typeof value !== 'object') return String(value)
  if (value === null) return ''
  if (isList(value)) return value.map((item) => write(item, linkText)).join(', ')
  switch (value.kind) {
    case 'date':
      return dateText(value)
    case 'duration': {
      const { count, unit } = roughly(value)
      return `${count} ${unit}${Math.abs(count) === 1 ? '' : 's'}`
    }
    case 'link':
      return linkText(value)
    case 'file':
      return value.path
    case 'object':
      return Array.from(value.entries, ([key, item]) => `${key}: ${write(item, linkText)}`).join(
        ', ',
      )
    default:
      return value.text
  }
}

export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json }

/** A duration is its milliseconds. Whatever else JSON lacks is its text. */
export function jsonOf(value: Value): Json {
  if (typeof value !== 'object' || value === null) return value
  if (isList(value)) return value.map(jsonOf)
  if (value.kind === 'duration') return totalMs(value)
  if (value.kind !== 'object') return textOf(value)
  return Object.fromEntries(Array.from(value.entries, ([key, item]) => [key, jsonOf(item)]))
}

const decimal = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i

/** Null unless the whole text is a number. */
export function readNumber(text: string): number | null {
  const number = decimal.test(text.trim()) ? Number(text) : Number.NaN
  return Number.isFinite(number) ? number + 0 : null
}
