import { app } from 'electron'
import {
  chooseLanguage,
  type LanguageSetting,
  loadCatalog,
} from '../../../src-shared/i18n/languages.ts'
import { setLanguage } from '../../../src-shared/i18n/translate.ts'

let latest: LanguageSetting = 'system'

/** Sets the language of menus and dialogs: the user's setting, or else the system's. */
export async function applyLanguage(setting: LanguageSetting): Promise<void> {
  latest = setting
  const language = chooseLanguage(setting, app.getPreferredSystemLanguages())
  const catalog = await loadCatalog(language)
  if (latest === setting) setLanguage(language, catalog)
}
