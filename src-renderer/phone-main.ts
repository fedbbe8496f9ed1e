/** The phone's first script. It starts the engine, and loads the language before the modules that translate as they load. */

import { startWorker } from './bridge/engine-worker.ts'
import { isPlaced } from './phone/home-screen.ts'
import { lockPage } from './phone/page-lock.ts'
import { hideComposingKeys } from './ui/composing-keys.ts'
import { captureWaitingKeys } from './ui/held-keys/capture.ts'
import { applyLanguage } from './ui/language.ts'
import { admitBrowser } from './ui/old-browser.ts'

async function start(): Promise<void> {
  // A page that came from the network may be of another build than the worker that it would get.
  const isCached = Boolean(navigator.serviceWorker?.controller)
  const mayRun = isCached && isPlaced() && (await lockPage({ ifAvailable: true }))
  const worker = mayRun ? startWorker() : null
  await applyLanguage()
  const { startPhone } = await import('./start.tsx')
  await startPhone({ isCached, worker })
}

if (admitBrowser()) {
  captureWaitingKeys()
  hideComposingKeys()
  void start()
}
