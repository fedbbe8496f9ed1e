/** The name of a day's or a week's note, and the way back. Dates are YYYY-MM-DD. */
import type { Naming } from '../ipc/periodic.ts'
import { notebookOfPath } from '../notes/file-names.ts'
import { foldName } from '../notes/scope.ts'
import { formatToken, inLocalZone } from '../time/format-moment.ts'
import { isDate } from '../time/local-time.ts'
import { expandFormat, type FormatPart } from '../time/moment-tokens.ts'
import { dayFromUnits, readUnits } from '../time/parse-moment.ts'
import {
  isoWeeks,
  midnightOf,
  onWeekday,
  startOfWeek,
  type WeekRule,
  weekOf,
} from '../time/weeks.ts'

export function dateAt(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10)
}

/** A weekly format with ISO week numbers decides the rule. */
export function needsIsoWeeks({ period, format }: Naming): boolean {
  return period === 'week' && hasToken(expandFormat(format), /^W/)
}

export function hasToken(parts: readonly FormatPart[], pattern: RegExp): boolean {
  return parts.some(({ text, isToken }) => isToken && pattern.test(text))
}

/** Stands for the name of a weekday, which a vault may have in any language. */
const anyWeekday: FormatPart = { text: '\ufdd0', isToken: false }
const sampleDate = '2021-11-17'

export class PeriodicNames {
  readonly weeks: WeekRule
  readonly #isWeekly: boolean
  readonly #isPlainDate: boolean
  readonly #parts: readonly FormatPart[]
  /** The title's parts, with as many notebooks before it as it takes to tell the date. */
  readonly #telling: readonly FormatPart[]

  constructor(naming: Naming) {
    this.weeks = needsIsoWeeks(naming) ? isoWeeks : naming.weeks
    this.#isWeekly = naming.period === 'week'
    this.#isPlainDate = !this.#isWeekly && naming.format === 'YYYY-MM-DD'
    const parts = expandFormat(naming.format).flatMap((part) =>
      part.isToken ? part : Array.from(part.text, (text) => ({ ...part, text })),
    )
    this.#parts = parts
    const tails = parts.flatMap(({ text }, at) => (text === '/' ? [parts.slice(at + 1)] : []))
    const tells = (tail: readonly FormatPart[]) =>
      this.#read(this.pathOf(sampleDate), tail) === this.keyOf(sampleDate)
    this.#telling = tails.findLast(tells) ?? parts
  }

  /** The day itself, or the Monday in its week. So a week stays the same week when its first day is changed. */
  keyOf(date: string): string {
    return this.#isWeekly ? dateAt(onWeekday(Date.parse(date), 1, this.weeks)) : date
  }

  startOf(date: string): string {
    return this.#isWeekly ? dateAt(startOfWeek(Date.parse(date), this.weeks)) : date
  }

  /** The title, after the notebooks of the format. */
  pathOf(date: string): string {
    return this.#write(date, this.#parts)
  }

  titleOf(date: string): string {
    return this.pathOf(date).replace(/.*\//, '')
  }

  /** The key of the day or week that the end of a note's path names. */
  keyIn(path: string): string | null {
    if (!this.#isPlainDate) return this.#read(path, this.#telling)
    // Every note is tried in this format, so it has a short cut.
    const title = path.slice(path.lastIndexOf('/') + 1)
    return isDate(title) ? title : null
  }

  #write(date: string, parts: readonly FormatPart[]): string {
    let ms = Date.parse(this.startOf(date))
    // Week 1 may start in December, where `YYYY-ww` would give the name of the year before.
    if (this.#isWeekly && !hasToken(this.#parts, /^D/))
      ms = Math.max(ms, midnightOf(weekOf(ms, this.weeks).year, 1, 1))
    const at = inLocalZone(ms)
    const texts = parts.map(({ text, isToken }) =>
      isToken ? formatToken(at, text, this.weeks) : text,
    )
    return cleanPath(texts.join(''))
  }

  /** Reading forgives much, so a date counts only if it gives the name back. */
  #read(path: string, parts: readonly FormatPart[]): string | null {
    if (!/\d\d/.test(path)) return null
    const depth = parts.filter(({ text }, at) => text === '/' && at > 0).length + 1
    const name = cleanPath(path.split('/').slice(-depth).join('/'))
    const hasDay = hasToken(parts, /^D/)
    const pattern = parts.map((part) => (hasDay && hasToken([part], /^dd/) ? anyWeekday : part))
    const units = readUnits(name, pattern, this.weeks)
    const year = units?.year ?? units?.weekYear
    if (year === undefined || year < 1 || year >= 9_999) return null
    // Around New Year, the year of a week is not that of its days.
    for (const each of hasToken(parts, /^[gGwW]/) ? [year, year - 1, year + 1] : [year]) {
      const ms = dayFromUnits({ ...units, year: each, weekYear: each }, 0, this.weeks)
      if (ms !== null && fits(name, this.#write(dateAt(ms), pattern))) return this.keyOf(dateAt(ms))
    }
    return null
  }
}

/** Without empty names, and with single spaces, as notebooks and titles have them. */
export function cleanPath(path: string): string {
  return notebookOfPath(`${path}/`) ?? ''
}

function fits(name: string, expected: string): boolean {
  const [before = '', ...others] = foldName(expected).split(anyWeekday.text)
  const found = foldName(name)
  const after = others.at(-1)
  if (after === undefined) return found === before
  const weekday = found.slice(before.length, found.length - after.length)
  const isWord = others.length > 1 || /^[\p{L}\p{M}]+(?:\.|-feira)?$/u.test(weekday)
  return isWord && found.startsWith(before) && found.endsWith(after)
}
