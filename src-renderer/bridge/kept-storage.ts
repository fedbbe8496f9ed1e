/** In an encrypted collection of the desktop app, Chromium forgets the local storage at the end, and the device keeps it. */
import type { DesktopKeptStorage } from '../../src-shared/ipc/desktop.ts'
import { tryToStore } from '../ui/storage.ts'

/** Call before anything reads the storage. */
export async function keepStorage(kept: DesktopKeptStorage): Promise<void> {
  for (const [key, value] of await kept.items()) {
    if (localStorage.getItem(key) === null) tryToStore(localStorage, key, value)
  }
  // No event tells a page of its own changes. They go out at once, because the page may hang next (editor/hang-mark.ts).
  for (const method of ['setItem', 'removeItem'] as const) {
    const change = Storage.prototype[method]
    Storage.prototype[method] = function (this: Storage, key: string, value?: string): void {
      change.call(this, key, value as string)
      if (this === localStorage) void kept.change(key, this.getItem(key))
    }
  }
}
