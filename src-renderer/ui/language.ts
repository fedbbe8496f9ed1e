/** The language of the window. It is fixed when the page loads, so changing it reloads the page. */
import {
  chooseLanguage,
  isLanguage,
  type LanguageSetting,
  loadCatalog,
} from '../../src-shared/i18n/languages.ts'
import { currentLocale, setLanguage } from '../../src-shared/i18n/translate.ts'
import { tryToStore } from './storage.ts'

const key = 'quire.language'

export function languageSetting(): LanguageSetting {
  const stored = localStorage.getItem(key)
  return isLanguage(stored) ? stored : 'system'
}

export function storeLanguageSetting(setting: LanguageSetting): void {
  tryToStore(localStorage, key, setting)
}

/** Calls the listener when another window changes the setting. */
export function onLanguageStored(listener: () => void): void {
  addEventListener('storage', (event) => {
    if (event.key === key) listener()
  })
}

/** `preferred` counts if there is no setting. */
export async function applyLanguage(preferred = navigator.languages): Promise<void> {
  const language = chooseLanguage(languageSetting(), preferred)
  setLanguage(language, await loadCatalog(language))
  document.documentElement.lang = language
  // The first use of Intl loads its table of locales, which is best done while the window's scripts still compile.
  Intl.NumberFormat.supportedLocalesOf(currentLocale())
}
