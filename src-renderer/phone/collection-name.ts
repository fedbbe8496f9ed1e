/** The name of this app's collection. It is kept in the cached manifest, where the phone also finds the name for the icon. */
import { fieldsOf } from '../ui/storage.ts'
import { createStore } from '../ui/store.ts'
import type { GuestStore } from './guest-status.ts'
import { manifestPath, refreshQuery } from './service-worker/messages.ts'

/** Null: the host has only one collection, so nothing shows its name. */
export const collectionName = createStore<string | null>(null)

/** Needs no network. */
export function loadCollectionName(): Promise<void> {
  return readManifest(manifestPath)
}

export async function refreshCollectionName(): Promise<void> {
  const former = collectionName.get()
  await readManifest(manifestPath + refreshQuery)
  if (collectionName.get() === former) return
  // A browser reads the manifest again when its link is replaced.
  const link = document.querySelector('link[rel="manifest"]')
  link?.replaceWith(link.cloneNode())
}

/** Asks only once the host has answered at the app's own address: at other times, another collection may have that port. */
export function followCollectionName(guest: GuestStore): void {
  let wasConnected = false
  guest.subscribe(() => {
    const status = guest.get()
    const isConnected = status?.kind === 'paired' && status.addresses[0]?.state === 'connected'
    if (isConnected && !wasConnected) void refreshCollectionName()
    wasConnected = isConnected
  })
}

async function readManifest(url: string): Promise<void> {
  const manifest: unknown = await fetch(url)
    .then((response) => response.json())
    .catch(() => null)
  if (manifest === null) return // the app works without the name
  const name = fieldsOf(manifest).quire_collection
  collectionName.set(typeof name === 'string' ? name : null)
}
