import { createRoot } from 'react-dom/client'
import '@fontsource-variable/inter/wght.css'
import '@fontsource-variable/source-serif-4/wght.css'
import '@fontsource-variable/source-serif-4/wght-italic.css'
import '@fontsource-variable/jetbrains-mono/wght.css'
import './styles/tokens.css'
import './styles/base.css'
import { followAddress } from './app/address.ts'
import { App } from './app/app.tsx'
import { openBridge } from './bridge/bridge.ts'
import { openTodayIfEnabled } from './features/daily/daily-settings.ts'
import { createDevices } from './features/devices/devices-store.ts'
import { applyAppearance } from './features/settings/appearance.ts'
import { followSettings } from './features/settings/follow-settings.ts'
import { createStatus } from './features/status/status-store.ts'
import { createNotes } from './notes/notes.ts'
import { shortenParseSlices } from './session/parse-slices.ts'
import { createNotices } from './ui/announce.ts'
import { loadDeferred } from './ui/deferred.tsx'
import { createLayout } from './workspace/layout-store.ts'

shortenParseSlices()

applyAppearance()
const bridge = openBridge()
const status = createStatus(bridge)
const notices = createNotices()
const notes = createNotes(bridge, { notices, nonce: nonceOfPage(), status: status.status })
const layout = createLayout()
followAddress(notes, layout)
openTodayIfEnabled(notes)
followSettings(bridge, notes)

// A browser does not wait for a flush: store the edits for a reload and make it ask the user. The desktop shell asks by itself.
addEventListener('beforeunload', (event) => {
  const isSaved = notes.editRecovery.now()
  const mayLose = bridge.connection.get().kind !== 'elsewhere' && notes.unconfirmed.isAtRisk()
  if (bridge.shell === 'browser' && (mayLose || !isSaved)) event.preventDefault()
})
// Reload if a different device answers. Unsent edits stay in the tab's storage for the original device.
bridge.connection.subscribe(() => {
  if (bridge.connection.get().kind === 'elsewhere') location.reload()
})
addEventListener('pagehide', () => notes.editRecovery.now())
bridge.onLeaving(() => notes.unconfirmed.handOver())

/** How long the first render waits for fonts, in ms. They are local, and a short wait is better than a layout shift. */
const facesMsMax = 400

/** How long menus and Settings may wait for an idle moment to load, in ms. */
const deferredMsMax = 1_000

const container = document.getElementById('page')
if (container !== null) {
  await facesLoaded()
  const devices = createDevices(bridge, status.status)
  createRoot(container).render(<App {...{ bridge, notes, devices, status, layout }} />)
  // Safari has no idle callback.
  if (typeof requestIdleCallback === 'function')
    requestIdleCallback(loadDeferred, { timeout: deferredMsMax })
  else setTimeout(loadDeferred, deferredMsMax)
}

/** Loads the text and UI fonts before the first render, because the editor caches its text measurements. */
async function facesLoaded(): Promise<void> {
  const faces = ['Inter', 'Source Serif 4', 'JetBrains Mono']
  await Promise.race([
    Promise.allSettled(faces.map((face) => document.fonts.load(`1em "${face} Variable"`))),
    new Promise((resolve) => setTimeout(resolve, facesMsMax)),
  ])
}

/** The server's CSP nonce for this page. Browsers expose it only through the `nonce` property. */
function nonceOfPage(): string {
  return document.querySelector<HTMLElement>('meta[property="csp-nonce"]')?.nonce ?? ''
}
