/** The order of a column's cells: numbers and dates by their value, then texts, then empty cells. */
import { currentLocale } from '../../../src-shared/i18n/translate.ts'
import { plainLine } from '../../../src-shared/notes/title.ts'

const byText = new Intl.Collator(currentLocale(), { sensitivity: 'base', numeric: true }).compare

/** `-3`, `$1,200.50`, `2,5 kg`, `80 %`. */
const amount =
  /^[~≈]?(?<before>[-−+]?)\p{Sc}? ?(?<after>[-−]?)(?<digits>(?:\d{1,3}(?:(?:[.,'’ ]\d{3})+|(?:,\d\d)+,\d{3})|\d*)(?:[.,]\d+)?)(?<=\d)\D*$/u
const yearLast = /^(\d\d?)([./-])(\d\d?)\2(\d{4})(?!\d)/

/** The indices of the cells in their new order. Equal cells keep theirs, and empty ones come last in both directions. */
export function sortCells(sources: readonly string[], direction: 1 | -1): readonly number[] {
  const texts = withYearsFirst(sources.map(plainCell))
  const numbers = numbersOf(texts)
  const cells = texts.map((text, at) => ({ at, text, number: numbers[at] ?? null }))
  type Cell = (typeof cells)[number]
  const rank = ({ text, number }: Cell): number => (text === '' ? 2 : number === null ? 1 : 0)
  const byValue = (a: Cell, b: Cell): number =>
    a.number === null || b.number === null ? byText(a.text, b.text) : a.number - b.number
  return cells.sort((a, b) => rank(a) - rank(b) || direction * byValue(a, b)).map(({ at }) => at)
}

/** The letter keeps a cell's start from being read as a list's or a heading's mark. */
function plainCell(source: string): string {
  return plainLine(`x ${source}`).slice(1).trim()
}

/** `31.12.2026` and `12/31/2026` as `2026-12-31`. Slashes have the month first if a cell says so, or if none does and the system's language is US English. */
function withYearsFirst(texts: readonly string[]): readonly string[] {
  const dates = texts.map((text) => yearLast.exec(text))
  const isDayAt = (group: number): boolean => dates.some((date) => Number(date?.[group]) > 12)
  const isMonthFirst = isDayAt(3) || (!isDayAt(1) && globalThis.navigator?.language === 'en-US')
  return texts.map((text) =>
    text.replace(yearLast, (_, first, mark, second, year) =>
      isMonthFirst && mark !== '.' ? `${year}-${first}-${second}` : `${year}-${second}-${first}`,
    ),
  )
}

/** The comma is the decimal mark if one cell leaves no doubt of it. */
function numbersOf(texts: readonly string[]): readonly (number | null)[] {
  const amounts = texts.map((text) => amount.exec(text)?.groups)
  const hasDecimalComma = amounts.some((each) =>
    /,(?:\d\d?|\d{4,})$|^0?,|\..*[.,]/.test(each?.digits ?? ''),
  )
  return amounts.map((each) => {
    if (each === undefined) return null
    const { before = '', after = '', digits = '' } = each
    const grouping = hasDecimalComma ? /[.'’ ](?=\d{3}(?!\d))/g : /[,'’ ]/g
    const size = Number(digits.replace(grouping, '').replace(',', '.'))
    if (Number.isNaN(size)) return null
    return /[-−]/.test(before + after) ? -size : size
  })
}
