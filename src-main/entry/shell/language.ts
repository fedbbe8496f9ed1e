import { app } from 'electron'
import {
  chooseLanguage,
  type LanguageSetting,
  loadCatalog,
} from '../../../src-shared/i18n/languages.ts'
import { setLanguage } from '../../../src-shared/i18n/translate.ts'
import { timeLocaleOf } from '../serve/options.ts'

let latest: LanguageSetting = 'system'

/** Sets the language of menus and dialogs: the user's setting, or else the system's. */
export async function applyLanguage(setting: LanguageSetting): Promise<void> {
  latest = setting
  const language = chooseLanguage(setting, app.getPreferredSystemLanguages())
  const catalog = await loadCatalog(language)
  if (latest === setting) setLanguage(language, catalog)
}

/** The locale of the user's formats. Call when the app is ready. */
export function systemTimeLocale(): string {
  return timeLocaleOf(process.platform, process.env) ?? app.getSystemLocale()
}
