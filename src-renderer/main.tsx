/** Loads the language before the rest of the window, whose modules translate their texts as they load. */

import { hideComposingKeys } from './ui/composing-keys.ts'
import { captureWaitingKeys } from './ui/held-keys/capture.ts'
import { keysWaitFor } from './ui/held-keys/held-keys.ts'
import { applyLanguage } from './ui/language.ts'
import { admitBrowser } from './ui/old-browser.ts'

async function start(): Promise<boolean> {
  const kept = window.quire?.keptStorage
  if (kept) await (await import('./bridge/kept-storage.ts')).keepStorage(kept)
  await applyLanguage()
  const { startWindow } = await import('./start.tsx')
  await startWindow()
  return true
}

if (admitBrowser()) {
  captureWaitingKeys()
  hideComposingKeys()
  keysWaitFor(start())
}
