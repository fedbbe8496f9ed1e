import { createRoot, type Root } from 'react-dom/client'
import type { WindowBridge } from '../bridge/bridge.ts'
import { type EngineWorker, startWorker } from '../bridge/engine-worker.ts'
import { phoneBridge } from '../bridge/phone-bridge.ts'
import { applyAppearance } from '../features/settings/appearance.ts'
import type { Feature } from '../workspace/feature.tsx'
import type { Services } from '../workspace/services.ts'
import {
  followCollectionName,
  loadCollectionName,
  refreshCollectionName,
} from './collection-name.ts'
import { phoneFeature } from './feature.tsx'
import { followGuest } from './guest-status.ts'
import { isPlaced, standalone, stayInBrowser } from './home-screen.ts'
import { lockPage } from './page-lock.ts'
import { countRestarts } from './restarts.ts'
import type { FileRequest } from './service-worker/messages.ts'
import { Elsewhere, HomeScreenFirst, Installing, NotInstalled, Setup } from './setup-screens.tsx'
import { shareFile } from './share-sheet.tsx'
import { keepShared } from './shared-text.ts'
import { followUpdates, installApp } from './updates.ts'
import './phone.css'

export interface PhoneStart {
  /** The page came from the service worker. */
  readonly isCached: boolean
  /** Null: none could be started yet. */
  readonly worker: EngineWorker | null
}

type StartWindow = (
  bridge: WindowBridge,
  features: (services: Services) => Feature[],
) => Promise<void>

/** Leads through what must come before the window: caching the app, the home screen, being its only page, pairing and the first sync. */
export async function boot(
  { isCached, worker }: PhoneStart,
  startWindow: StartWindow,
): Promise<void> {
  applyAppearance()
  keepShared()
  const screen = createRoot(document.getElementById('page') as HTMLElement)
  if (!isCached) return install(screen)
  navigator.serviceWorker.addEventListener('controllerchange', () => location.reload()) // [V33]
  await loadCollectionName()
  if (worker === null) {
    if (!isPlaced()) await askForHomeScreen(screen)
    screen.render(<Elsewhere />)
    await lockPage()
  }
  const started = worker === null ? [] : [worker]
  const restarts = countRestarts(() => performance.now())
  const bridge = phoneBridge(() => {
    restarts.add()
    return started.pop() ?? startWorker()
  }, shareFile)
  const { isFailing } = restarts
  const guest = followGuest(bridge)
  const updates = followUpdates(guest)
  followCollectionName(guest)
  answerFileRequests(bridge)
  await new Promise<void>((onDone) =>
    screen.render(
      <Setup
        bridge={bridge}
        guest={guest}
        updates={updates}
        isFailing={isFailing}
        onDone={onDone}
      />,
    ),
  )
  screen.unmount()
  await startWindow(bridge, (services) => [phoneFeature(services, { guest, updates, isFailing })])
}

async function install(screen: Root): Promise<void> {
  screen.render(<Installing />)
  const outcome = await installApp()
  if (outcome === 'installed') location.reload()
  else screen.render(<NotInstalled cause={outcome} />)
}

function askForHomeScreen(screen: Root): Promise<unknown> {
  void refreshCollectionName() // for the icon
  return new Promise((resolve) => {
    const skip = (): void => resolve(stayInBrowser())
    standalone.addEventListener('change', resolve)
    screen.render(<HomeScreenFirst onSkip={skip} />)
  })
}

/** Gives the service worker the attachments that it is asked for. Only the engine's worker may read the storage. */
function answerFileRequests(bridge: Pick<WindowBridge, 'call'>): void {
  /** A player asks for one range after another. */
  let last: { readonly hash: string; readonly blob: Blob } | null = null
  const read = async (hash: string): Promise<Blob | null> => {
    if (last?.hash === hash) return last.blob
    const file = await bridge.call('guest/file', { hash }).catch(() => null) // shown as a missing file
    if (file === null) return null
    last = { hash, blob: new Blob([file.bytes], { type: file.type }) }
    return last.blob
  }
  navigator.serviceWorker.onmessage = async ({ data, ports }: MessageEvent<FileRequest>) =>
    ports[0]?.postMessage(await read(data.hash))
}
