/**
 * Numbers as they are typed in the window's language.
 *
 * Invariant: `readNumber(editedNumber(n))` is `n` in every language, and a text in which the language would read the point as a
 * separator between thousands is never read as a fraction.
 */

import { memoize } from '../../src-shared/basics/collections.ts'
import { currentLocale } from '../../src-shared/i18n/translate.ts'

const markOf = memoize((locale: string) => ((0.5).toLocaleString(locale).includes(',') ? ',' : '.'))

function decimalMark(): string {
  return markOf(currentLocale())
}

/** With all of its digits. A text is a number as YAML spells it. */
export function editedNumber(number: number | string): string {
  return String(number).replace('.', decimalMark())
}

/** As YAML would spell it, if it is a number. */
export function withPoint(typed: string): string {
  return typed.replace(decimalMark(), '.')
}

/** In German, `1.200` is 1200 to most and 1.2 to some. */
export function isAmbiguousNumber(typed: string): boolean {
  return decimalMark() !== '.' && /^[-+]?[1-9]\d{0,2}\.\d{3}$/.test(typed)
}

/** Null also for a number that is ambiguous, or would lose digits or its leading zeros. */
export function readNumber(typed: string): number | null {
  const text = withPoint(typed)
  const number = Number(text)
  if (isAmbiguousNumber(typed) || !Number.isFinite(number)) return null
  const isPlain = /^[-+]?(?:(?:0|[1-9]\d*)(?:\.\d+)?|\.\d+)$/.test(text)
  const isShort = text.replace(/\D/g, '').length <= 15
  return (isPlain && isShort) || String(number) === text ? number : null
}
