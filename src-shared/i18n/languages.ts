export type Catalog = Readonly<Record<string, string>>
/** The languages of the interface. */

/** Each by its own name, as a picker shows it. */
export const languageNames = { en: 'English', de: 'Deutsch', 'zh-Hans': '简体中文' } as const

/** English in brackets and 40 % longer: shows texts that bypass the catalog, and layouts that are too tight. */
export const pseudoLanguage = 'en-XA'

export type Language = keyof typeof languageNames | typeof pseudoLanguage
export type LanguageSetting = Language | 'system'

export function isLanguage(value: unknown): value is Language {
  return (
    value === pseudoLanguage || (typeof value === 'string' && Object.hasOwn(languageNames, value))
  )
}

/** The setting, or else the first of the system's preferred languages that Quire speaks. */
export function chooseLanguage(setting: unknown, preferred: readonly string[]): Language {
  if (isLanguage(setting)) return setting
  for (const tag of preferred) {
    const [language, ...rest] = tag.toLowerCase().split(/[-_.]/)
    if (language === 'en' || language === 'de') return language
    const isTraditional = rest.some((part) => ['hant', 'tw', 'hk', 'mo'].includes(part))
    if (language === 'zh' && (rest.includes('hans') || !isTraditional)) return 'zh-Hans'
  }
  return 'en'
}

export async function loadCatalog(language: Language): Promise<Catalog> {
  if (language === 'de')
    return (await import('./locales/de.json', { with: { type: 'json' } })).default
  if (language === 'zh-Hans')
    return (await import('./locales/zh-Hans.json', { with: { type: 'json' } })).default
  return {}
}

export function pseudoText(text: string): string {
  const extra = Math.max(0, Math.ceil(text.length * 0.4) - 2)
  return `⟦${text}${'~~~~~ '.repeat(extra).slice(0, extra)}⟧`
}
