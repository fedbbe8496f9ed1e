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

export async function applyLanguage(): Promise<void> {
  const language = chooseLanguage(languageSetting(), navigator.languages)
  setLanguage(language, await loadCatalog(language))
  document.documentElement.lang = language
  // The first use of Intl loads its table of locales, which is best done while the window's scripts still compile.
  Intl.NumberFormat.supportedLocalesOf(currentLocale())
}
