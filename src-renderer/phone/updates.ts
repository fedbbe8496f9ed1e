/** The page's side of the service worker's life: the first installation, and updates. */
import { createStore, type Readable } from '../ui/store.ts'
import type { GuestStore } from './guest-status.ts'
import { activateMessage } from './service-worker/messages.ts'

/** `untrusted`: the browser allows this page no service worker. `incomplete`: a file could not be fetched or stored. */
export type Installation = 'installed' | 'untrusted' | 'incomplete'

export async function installApp(): Promise<Installation> {
  if (!('serviceWorker' in navigator)) return 'untrusted'
  try {
    const { active, installing } = await navigator.serviceWorker.register('/service-worker.js')
    if (active === null && installing !== null && !(await isInstalled(installing)))
      return 'incomplete'
    await navigator.serviceWorker.ready
    return 'installed'
  } catch (error) {
    return error instanceof DOMException && error.name === 'SecurityError'
      ? 'untrusted'
      : 'incomplete'
  }
}

function isInstalled(worker: ServiceWorker): Promise<boolean> {
  return new Promise((resolve) => {
    worker.addEventListener('statechange', () => resolve(worker.state !== 'redundant'))
  })
}

export interface Updates {
  /** Another build is cached whole, and waits. */
  readonly isReady: Readable<boolean>
  /** Activates it, upon which the page reloads. */
  apply(): void
}

/** Looks for an update whenever the host comes into reach. The browser itself looks at each start. */
export function followUpdates(guest: GuestStore): Updates {
  const isReady = createStore(false)
  const registered = navigator.serviceWorker.ready
  void registered.then((registration) => {
    const follow = (): void => {
      isReady.set(registration.waiting !== null)
      registration.installing?.addEventListener('statechange', follow)
    }
    registration.addEventListener('updatefound', follow)
    follow()
  })
  let wasConnected = false
  guest.subscribe(() => {
    const status = guest.get()
    const isConnected = status?.kind === 'paired' && status.connection === 'connected'
    if (isConnected && !wasConnected)
      registered.then((registration) => registration.update()).catch(() => undefined) // the next contact tries again
    wasConnected = isConnected
  })
  return {
    isReady,
    apply: () => void registered.then(({ waiting }) => waiting?.postMessage(activateMessage)),
  }
}
