/** Runs before the rest of a page, also in the browsers that it turns away. So it and what it imports use nothing that those lack. */
import { isBrowserTooOld, oldestBrowsers } from '../../src-shared/basics/browsers.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { applyLanguage } from './language.ts'

/** False: it is too old, and the page says so. */
export function admitBrowser(): boolean {
  if (!isBrowserTooOld()) return true
  void explainOldBrowser()
  return false
}

/** Takes the place of the window. Nothing that is stored is opened or changed. */
async function explainOldBrowser(): Promise<void> {
  await applyLanguage()
  const add = (parent: Element, name: string, textContent = ''): HTMLElement =>
    parent.appendChild(Object.assign(document.createElement(name), { textContent }))
  const screen = add(document.getElementById('page') as HTMLElement, 'main')
  // The style sheets come with the window.
  screen.style.cssText =
    'max-width: 30em; margin: 20vh auto; padding: 24px; font: 16px/1.5 system-ui'
  add(screen, 'h1', t('This browser is too old for Quire'))
  add(
    screen,
    'p',
    t(
      'Quire needs Safari {safari}, Chrome {chrome} or later. On an iPhone or iPad, update the system under Settings → General → Software Update.',
      oldestBrowsers,
    ),
  )
  add(
    screen,
    'p',
    t(
      'Edits that haven’t synced yet are kept here, and sync after the update. Don’t remove Quire or clear its data.',
    ),
  )
}
