import { tryToStore } from '../ui/storage.ts'

/**
 * Records which note a window was working on when it hung, so that the next start does not open that note and hang again. Each
 * window has its own mark in localStorage, set only while it is busy and removed on a clean close. A hang that
 * ends leaves a mark too, which stays.
 */
const prefix = 'quire.busy.'
const markKey = prefix + crypto.randomUUID()
/** The mark is removed after this delay: by then the page has rendered and its event loop runs again. */
const calmMs = 300
/** A responsive window renews its mark more often than this. */
const hungMs = 2_000
/** A task that takes this long counts as a hang, even though it finished. */
export const endedHangMs = 5_000

let timer: ReturnType<typeof setTimeout> | undefined
let marked = { id: '', at: 0 }
/** After a request to close, no mark is set for this long. The user may still choose to stay. */
export const closingMs = 5_000
let closingUntil = 0

/** To be called before work on a note that may take long. */
export function busyWith(id: string): void {
  const now = Date.now()
  if (now < closingUntil) return
  if (timer === undefined || id !== marked.id || now - marked.at > hungMs / 4) {
    marked = { id, at: now }
    tryToStore(localStorage, markKey, `${now} ${id}`)
  }
  clearTimeout(timer)
  timer = setTimeout(calm, calmMs)
}

/** Records long tasks as hangs, whatever caused them, while a note is shown. Returns a function that stops watching. */
export function watchHangs(openNote: () => string | null): () => void {
  const check = (tasks: readonly PerformanceEntry[]): void => {
    const id = openNote()
    if (id === null || tasks.every(({ duration }) => duration < endedHangMs)) return
    tryToStore(localStorage, `${prefix}ended`, `0 ${id}`)
  }
  const observer = new PerformanceObserver((tasks) => check(tasks.getEntries()))
  observer.observe({ type: 'longtask' }) // only Chromium reports them
  return () => {
    check(observer.takeRecords())
    observer.disconnect()
  }
}

/** The note on which a window last hung, or null. Clears the mark. */
export function hungOn(): string | null {
  let hung: string | null = null
  for (const key of Object.keys(localStorage).filter((each) => each.startsWith(prefix))) {
    const [at, id = null] = localStorage.getItem(key)?.split(' ') ?? []
    if (Date.now() - Number(at) < hungMs) continue // another window, still responsive
    localStorage.removeItem(key)
    hung = id
  }
  return hung
}

/** The desktop app destroys its windows without a `pagehide`. A mark left by then would count as a hang at the next start. */
export function closing(): void {
  closingUntil = Date.now() + closingMs
  calm()
}

/** Removes this window's mark. Also called on a clean close. */
export function calm(): void {
  clearTimeout(timer)
  timer = undefined
  localStorage.removeItem(markKey)
}
