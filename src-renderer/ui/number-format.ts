import { currentLocale, t } from '../../src-shared/i18n/translate.ts'

let numbers: Intl.NumberFormat | undefined

/** "1,204". Reuses one formatter, because a locale lookup per number is slow. */
export function formatNumber(number: number): string {
  numbers ??= new Intl.NumberFormat(currentLocale())
  return numbers.format(number)
}

/** "A", "A and B", "A, B and C"; beyond `max` names, "A, B and 3 more". */
export function formatList(all: readonly string[], max = all.length): string {
  const count = all.length - max
  const names = count > 0 ? [...all.slice(0, max), t('{count, number} more', { count })] : all
  const locale = currentLocale()
  // British English has no comma before "and".
  return new Intl.ListFormat(locale === 'en' ? 'en-GB' : locale).format(names)
}
