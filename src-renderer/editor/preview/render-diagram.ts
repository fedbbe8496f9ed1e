/** Diagrams are pictures with a `data:` address: as a picture, an SVG runs no script, loads nothing, and may have its own styles. */

import library from 'mermaid/dist/mermaid.min.js?url'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { configFor, type Theme } from './diagram-config.ts'
import type { DiagramRequest, DiagramResponse } from './diagram-worker.ts'
import { showRenderError } from './render-error.ts'

/** A diagram that takes longer is stopped. The time includes loading Mermaid on a busy machine. */
const layoutMsMax = 30_000
const cachedMax = 64

let worker: Worker | null = null
/** Diagrams are laid out one at a time. */
const lock = new Lock()
const cache = new Map<string, DiagramResponse>()
/** The source that each element is waiting for. While somebody types, earlier ones are skipped. */
const requested = new WeakMap<HTMLElement, string>()

function layOut(source: string, theme: Theme): Promise<DiagramResponse> {
  worker ??= new Worker(new URL('./diagram-worker.ts', import.meta.url))
  const running = worker
  return new Promise((resolve) => {
    const stop = (error: string): void => {
      clearTimeout(timer)
      running.terminate()
      worker = null
      resolve({ error })
    }
    const timer = setTimeout(() => stop(t('The diagram took too long to draw.')), layoutMsMax)
    running.onerror = () => stop(t('Mermaid couldn’t be loaded.'))
    running.onmessage = ({ data }: MessageEvent<DiagramResponse>) => {
      clearTimeout(timer)
      if (cache.size >= cachedMax) cache.delete(cache.keys().next().value ?? '')
      cache.set(theme + source, data)
      resolve(data)
    }
    const address = new URL(library, document.baseURI).href
    running.postMessage({ library: address, source, config: configFor(theme) } as DiagramRequest)
  })
}

/**
 * Fills the element with the diagram; what it held stays until then. Without a theme it gets a picture for each, of which the style
 * sheet shows one. An invalid diagram shows its source and a message.
 */
export async function renderDiagram(
  element: HTMLElement,
  source: string,
  theme?: Theme,
): Promise<void> {
  requested.set(element, source)
  const pictures: HTMLElement[] = []
  for (const each of theme === undefined ? (['light', 'dark'] as const) : [theme]) {
    let drawn = cache.get(each + source) ?? null
    if (drawn === null) {
      const turn = lock.run(() => (requested.get(element) === source ? layOut(source, each) : null))
      drawn = await turn.catch(() => ({ error: t('Mermaid couldn’t be loaded.') }))
    }
    if (drawn === null || requested.get(element) !== source) return
    if ('error' in drawn) {
      return showRenderError(
        element,
        source,
        t('Invalid diagram: {reason}', { reason: drawn.error.split('\n')[0] ?? '' }),
      )
    }
    const picture = new Image(Math.ceil(drawn.width), Math.ceil(drawn.height))
    picture.src = `data:image/svg+xml,${encodeURIComponent(drawn.svg.replace(/\p{Surrogate}/gu, ''))}`
    picture.alt = t('Diagram: {source}', { source: source.trim().slice(0, 300) })
    picture.draggable = false
    if (theme === undefined) picture.className = `md-only-${each}`
    pictures.push(picture)
  }
  element.replaceChildren(...pictures)
}
