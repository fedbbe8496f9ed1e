/** The texts of the interface in the language of this process. The English text at the call is the key of the catalog. */
import { IntlMessageFormat } from 'intl-messageformat'
import { type Catalog, type Language, pseudoLanguage, pseudoText } from './languages.ts'

export type TextParams = Readonly<Record<string, string | number>>

let language: Language = 'en'
let catalog: Catalog = {}
/** One entry for each text of the source that has parameters, so it is bounded. */
const formats = new Map<string, IntlMessageFormat>()

export function setLanguage(next: Language, translations: Catalog): void {
  language = next
  catalog = translations
}

/** The tag to give to `Intl` for numbers, dates and lists. */
export function currentLocale(): string {
  return language === pseudoLanguage ? 'en' : language
}

/** Translates an ICU message: `t('{count, plural, one {# note} other {# notes}}', { count })`. */
export function t(english: string, params?: TextParams): string {
  return translateKey(english, params) ?? markTranslated(formatText(english, 'en', params))
}

/** As `t`, for an English word with two meanings: `tIn('verb', 'Link')`. */
export function tIn(context: string, english: string, params?: TextParams): string {
  return (
    translateKey(`${context}|${english}`, params) ??
    markTranslated(formatText(english, 'en', params))
  )
}

/** Enters a text into the catalog without translating it yet: for tables, whose readers call `t`. */
export function msg(english: string): string {
  return english
}

/** The catalog's text for a key, or null if it has none that fits these parameters. */
export function translateKey(key: string, params?: TextParams): string | null {
  const pattern = Object.hasOwn(catalog, key) ? catalog[key] : undefined
  if (pattern === undefined || pattern === '') return null
  try {
    return formatText(pattern, language, params)
  } catch {
    // A faulty translation must not take the window down: English is shown in its place.
    return null
  }
}

/** In the pseudo-language, shows that a text has passed through the catalog. */
export function markTranslated(text: string): string {
  return language === pseudoLanguage ? pseudoText(text) : text
}

export function formatText(pattern: string, locale: string, params?: TextParams): string {
  if (!pattern.includes('{')) return pattern
  const simple = withPlainArguments(pattern, params)
  if (simple !== null) return simple
  const key = `${locale} ${pattern}`
  const format =
    formats.get(key) ?? new IntlMessageFormat(pattern, locale, undefined, { ignoreTag: true })
  formats.set(key, format)
  return String(format.format(params))
}

/** Null: the pattern needs the library, whose first use loads the data of all locales and would delay a start. */
function withPlainArguments(pattern: string, params: TextParams = {}): string | null {
  const parts = pattern.split(/\{(\w+)\}/).map((part, at) => {
    if (at % 2 === 1) return params[part]
    return /['{}<]/.test(part) ? undefined : part
  })
  const isPlain = parts.every((part) => typeof part === 'string' || typeof part === 'number')
  return isPlain ? parts.join('') : null
}
