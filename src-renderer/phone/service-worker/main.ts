/** The service worker: it serves the app from the cache, and attachments from the page's worker. */
import { AppCache, type Build } from './app-cache.ts'
import { attachmentResponse } from './attachment-response.ts'
import { activateMessage, type FileRequest, manifestPath, refreshQuery } from './messages.ts'

interface Page {
  postMessage(request: FileRequest, transfer: readonly Transferable[]): void
}

interface WorkerEvent extends Event {
  readonly request: Request
  readonly clientId: string
  readonly data: unknown
  waitUntil(work: Promise<unknown>): void
  respondWith(response: Promise<Response>): void
}

/** The compiler's types of a service worker cannot stand beside those of the window. */
declare const self: {
  readonly registration: ServiceWorkerRegistration
  readonly clients: { get(id: string): Promise<Page | undefined> }
  skipWaiting(): Promise<void>
  addEventListener(name: string, listener: (event: WorkerEvent) => void): void
}

declare const quireBuild: Build

const app = new AppCache(quireBuild, { caches, fetch: (path, options) => fetch(path, options) })

self.addEventListener('install', (event) =>
  event.waitUntil(app.install({ isUpdate: self.registration.active !== null })),
)
self.addEventListener('activate', (event) => {
  const { installing, waiting } = self.registration
  if (installing === null && waiting === null) event.waitUntil(app.dropOthers())
})
self.addEventListener('message', (event) => {
  if (event.data === activateMessage) event.waitUntil(self.skipWaiting())
})
self.addEventListener('fetch', (event) => {
  const { origin, pathname, search } = new URL(event.request.url)
  if (origin !== location.origin || event.request.method !== 'GET') return
  if (pathname === manifestPath && search === refreshQuery)
    return event.respondWith(app.refreshManifest())
  const response = pathname.startsWith('/files/')
    ? attachment(event, pathname)
    : app.respond(pathname)
  if (response !== null) event.respondWith(response)
})

/** Only for the page that asks. A navigation has no page yet, so no attachment is ever opened as a document [V35]. */
async function attachment({ request, clientId }: WorkerEvent, path: string): Promise<Response> {
  const hash = /^\/files\/([0-9a-f]{64})$/.exec(path)?.[1]
  const page = request.mode === 'navigate' ? undefined : await self.clients.get(clientId)
  const file = hash === undefined || page === undefined ? null : await askFor(hash, page)
  return attachmentResponse(file, request.headers.get('range'))
}

function askFor(hash: string, page: Page): Promise<Blob | null> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = ({ data }) => {
      port1.close()
      resolve(data)
    }
    page.postMessage({ hash }, [port2])
  })
}
