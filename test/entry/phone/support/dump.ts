/** A page's IndexedDB as JSON, for fixtures. */
import type { Page } from '@playwright/test'

/** By database and store: each record's key and value. Bytes are in base64. */
export type Dump = Record<string, Record<string, [key: unknown, value: unknown][]>>

export function dump(page: Page): Promise<Dump> {
  return page.evaluate(`(async () => {
    const result = (request) => new Promise((resolve) => { request.onsuccess = () => resolve(request.result) })
    const encoded = (value) => value instanceof Uint8Array ? btoa(String.fromCharCode(...value)) : value
    const all = {}
    for (const { name } of await indexedDB.databases()) {
      const database = await result(indexedDB.open(name))
      all[name] = {}
      for (const each of database.objectStoreNames) {
        const store = database.transaction(each).objectStore(each)
        const [keys, values] = await Promise.all([result(store.getAllKeys()), result(store.getAll())])
        all[name][each] = keys.map((key, at) => [key, encoded(values[at])])
      }
      database.close()
    }
    return all
  })()`)
}

export function restore(
  page: Page,
  all: Dump,
  versions: Record<string, number> = {},
): Promise<void> {
  return page.evaluate(`(async (all, versions) => {
    const decoded = (value) => typeof value === 'string' ? Uint8Array.from(atob(value), (letter) => letter.charCodeAt(0)) : value
    for (const [name, stores] of Object.entries(all)) {
      const request = indexedDB.open(name, versions[name] ?? 1)
      request.onupgradeneeded = () => {
        for (const [each, records] of Object.entries(stores)) {
          const store = request.result.createObjectStore(each)
          for (const [key, value] of records) store.put(decoded(value), key)
        }
      }
      await new Promise((resolve) => { request.onsuccess = resolve })
      request.result.close()
    }
  })(${JSON.stringify(all)}, ${JSON.stringify(versions)})`)
}
