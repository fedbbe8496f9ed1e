import { plainly } from './number-format.ts'
import { createStore, type Readable } from './store.ts'

/** A short message at the bottom of the window, also announced to screen readers. It has at most one action. */
export interface Notice {
  readonly id: number
  readonly text: string
  readonly act: { readonly label: string; readonly run: () => void } | null
}

export interface Notices extends Readable<Notice | null> {
  say(text: string, act?: Notice['act']): void
  clear(): void
}

export function createNotices(): Notices {
  const store = createStore<Notice | null>(null)
  let last = 0
  return {
    get: store.get,
    subscribe: store.subscribe,
    clear: () => store.set(null),
    say: (text, act = null) => {
      last += 1
      store.set({ id: last, text: plainly(text), act })
    },
  }
}
