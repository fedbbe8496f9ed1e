/** A cell's value in words, as the window shows it. */

import { fieldText } from '../../../../src-shared/i18n/fields.ts'
import { currentLocale, t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { plainTextOf } from '../../../../src-shared/markdown/plain-text.ts'
import { calendarDate, clockTime } from '../../../ui/time.ts'

export function isList(cell: Cell): cell is readonly Cell[] {
  return Array.isArray(cell)
}

export function isEmpty(cell: Cell): boolean {
  return cell === null || cell === '' || (isList(cell) && cell.every(isEmpty))
}

/** Stays the same when a note is renamed or moved. */
export function rowKey({ target, key }: ViewRow): string {
  if (key !== undefined || target === null) return key ?? ''
  return target.kind === 'note' ? target.id : `file:${target.path}`
}

let numbers: Intl.NumberFormat | undefined

/** Without separators between thousands, because many numbers are years, and without the noise of binary fractions. */
function numberText(number: number): string {
  const options = { useGrouping: false, maximumSignificantDigits: 15 }
  numbers ??= new Intl.NumberFormat(currentLocale(), options)
  return Number.isInteger(number) ? String(number) : numbers.format(number)
}

const day = 86_400_000
const month = 30.4375 * day
const units = [
  ['year', 365.25 * day],
  ['month', month],
  ['day', day],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
] as const

/** In its largest unit and the next: "3 days 4 hours". Up to two months are counted in days. */
function durationText({ ms: exact, calendar }: Extract<Cell, { kind: 'duration' }>): string {
  const hasMonths = calendar !== undefined && Math.abs(calendar.months) >= 2
  const ms = hasMonths ? calendar.months * month + calendar.ms : exact
  const length = Math.abs(ms)
  const first = units.findIndex(([unit, size]) => length >= (unit === 'month' ? 2 : 1) * size)
  const words = (count: number, unit: string): string =>
    count.toLocaleString(currentLocale(), { style: 'unit', unit, unitDisplay: 'long' })
  const large = units[first]
  const small = units[first + 1]
  if (large === undefined) return words(ms / 1000, 'second')
  const whole = words(Math.trunc(ms / large[1]), large[0])
  const rest = small === undefined ? 0 : Math.floor((length % large[1]) / small[1])
  return small === undefined || rest === 0 ? whole : `${whole} ${words(rest, small[0])}`
}

function dateText(text: string): string {
  const shown = text.includes('T')
    ? `${calendarDate(text)} ${clockTime(text)}`
    : calendarDate(`${text}T00:00`)
  return shown.trim() || text
}

export function cellText(cell: Cell): string {
  if (cell === null) return ''
  if (typeof cell === 'string') return cell
  if (typeof cell === 'number') return numberText(cell)
  if (typeof cell === 'boolean') return cell ? t('Checked') : t('Unchecked')
  if (isList(cell)) return cell.map(cellText).filter(Boolean).join(', ')
  switch (cell.kind) {
    case 'date':
      return dateText(cell.text)
    case 'duration':
      return durationText(cell)
    case 'link':
      return cell.label
    case 'tag':
    case 'icon':
      return cell.name
    case 'image':
      return cell.source
    case 'html':
      return cell.html.replace(/<[^<>]*>/g, '')
    case 'markdown':
      return plainTextOf(cell.text)
    case 'object':
      return cell.entries.map(([name, value]) => `${name}: ${cellText(value)}`).join(', ')
    case 'error':
      return fieldText(cell, 'message')
  }
}
