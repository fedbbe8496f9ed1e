/** Loads the language before the rest of the window, whose modules translate their texts as they load. */

import { isBrowserTooOld } from '../src-shared/basics/browsers.ts'
import { hideComposingKeys } from './ui/composing-keys.ts'
import { captureWaitingKeys } from './ui/held-keys/capture.ts'
import { keysWaitFor } from './ui/held-keys/held-keys.ts'
import { applyLanguage } from './ui/language.ts'
import { explainOldBrowser } from './ui/old-browser.ts'

async function start(): Promise<boolean> {
  const kept = window.quire?.keptStorage
  if (kept) await (await import('./bridge/kept-storage.ts')).keepStorage(kept)
  await applyLanguage()
  const { startWindow } = await import('./start.tsx')
  await startWindow()
  return true
}

if (isBrowserTooOld()) void explainOldBrowser()
else {
  captureWaitingKeys()
  hideComposingKeys()
  keysWaitFor(start())
}
