import { type EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'

type Listener = (update: ViewUpdate) => void

export const viewUpdates = ViewPlugin.define(() => {
  const listeners = new Set<Listener>()
  const update = (each: ViewUpdate): void => {
    for (const listener of listeners) listener(each)
  }
  return { listeners, update }
})

/**
 * Calls `run` soon, and again each time that the updates for which `isRelevant` holds have paused. `run` gets a signal that is
 * aborted once its result is stale. Returns a function that unsubscribes.
 */
export function whenSettled(
  view: EditorView,
  isRelevant: (update: ViewUpdate) => boolean,
  run: (signal: AbortSignal) => void,
): () => void {
  let running: AbortController | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  const stop = (): void => {
    clearTimeout(timer)
    running?.abort()
    running = null
  }
  const start = (): void => {
    running = new AbortController()
    run(running.signal)
  }
  const listener: Listener = (update) => {
    if (!isRelevant(update)) return
    stop()
    timer = setTimeout(start, pauseMs)
  }
  const listeners = view.plugin(viewUpdates)?.listeners
  listeners?.add(listener)
  timer = setTimeout(start, firstMs)
  return () => {
    stop()
    listeners?.delete(listener)
  }
}

const pauseMs = 400
/** Long enough for a note that has just opened to be drawn first. */
const firstMs = 50
