/** Shows the linked note while the pointer rests on a link. */

import { syntaxTree } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import { type EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { anchorOf, linkNameOf } from '../../../src-shared/links/note-links.ts'
import { linkInValue } from '../../../src-shared/markdown/front-matter-links.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { unlessLost } from '../../bridge/bridge.ts'
import { linkOf } from '../../editor/preview/link-targets.ts'
import { element } from '../../editor/preview/widgets.ts'
import { closestNode } from '../../editor/syntax-nodes.ts'
import { noteOf } from '../../session/note-of.ts'
import { type ContentPorts, linkedContent } from './linked-content.ts'

const restMs = 450
/** Time to move the pointer from the link into the preview. */
const leaveMs = 250
/** Between the preview and the link or the window's edge, in pixels. */
const gap = 8

export function hoverPreview(ports: ContentPorts): Extension {
  return ViewPlugin.define((view) => new HoverPreview(ports, view))
}

class HoverPreview {
  readonly #ports: ContentPorts
  readonly #view: EditorView
  readonly #listening = new AbortController()
  #link: Element | null = null
  #timer: ReturnType<typeof setTimeout> | undefined
  #close: (() => void) | null = null

  constructor(ports: ContentPorts, view: EditorView) {
    this.#ports = ports
    this.#view = view
    // The editor's own handlers get no events from inside widgets, such as the properties.
    const options = { signal: this.#listening.signal, capture: true }
    view.contentDOM.addEventListener('mousemove', (event) => this.#moved(event), options)
    view.contentDOM.addEventListener(
      'mouseleave',
      ({ target }) => target === view.contentDOM && this.#leave(),
      options,
    )
    view.contentDOM.addEventListener('mousedown', () => this.#hide(), options)
    view.scrollDOM.addEventListener('wheel', () => this.#hide(), { ...options, passive: true })
    addEventListener(
      'keydown',
      ({ key }) => /^(?:Control|Meta)$/.test(key) || this.#hide(),
      options,
    )
  }

  update({ docChanged }: ViewUpdate): void {
    if (docChanged && this.#link?.isConnected === false) this.#hide()
  }

  destroy(): void {
    this.#hide()
    this.#listening.abort()
  }

  #moved({ target, buttons }: MouseEvent): void {
    const found =
      target instanceof Element && buttons === 0 ? target.closest('.md-link, [data-link]') : null
    const link = found?.closest('.note-embed, .is-source') === null ? found : null
    if (link === this.#link) return
    if (link === null) return this.#leave()
    this.#hide()
    this.#link = link
    this.#timer = setTimeout(() => void this.#show(link).catch(unlessLost), restMs)
  }

  #leave(): void {
    this.#link = null
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => this.#hide(), leaveMs)
  }

  #hide(): void {
    clearTimeout(this.#timer)
    this.#link = null
    this.#close?.()
    this.#close = null
  }

  async #show(anchor: Element): Promise<void> {
    const link = anchor.isConnected ? linkBehind(this.#view, anchor) : null
    const name = link === null ? null : linkNameOf(link)
    if (link === null || name === null) return
    const target = await this.#ports.store.resolve(noteOf(this.#view.state), name)
    if (target === null || this.#link !== anchor || !anchor.isConnected) return
    const content = linkedContent(this.#ports, this.#view, { target, anchor: anchorOf(link) }, [])
    const box = element('div', 'link-preview', [content.element])
    box.role = 'tooltip'
    box.addEventListener('mouseenter', () => clearTimeout(this.#timer))
    box.addEventListener('mouseleave', () => this.#leave())
    box.addEventListener(
      'click',
      ({ target }) => (target as Element).closest('[role=link]') && this.#leave(),
      true,
    )
    document.body.append(box)
    position(box, anchor.getBoundingClientRect())
    this.#close = () => {
      content.destroy()
      box.remove()
    }
  }
}

/** A link in a widget carries its source in `data-link`. */
function linkBehind(view: EditorView, anchor: Element): MarkdownLink | null {
  const source = anchor.getAttribute('data-link')
  if (source !== null) return linkInValue(source)
  const inner = syntaxTree(view.state).resolveInner(view.posAtDOM(anchor), 1)
  const node = closestNode(inner, 'WikiLink', 'WikiEmbed', 'Link')
  return node && linkOf(view.state, node)
}

/** Below the link, or above it if there is more room. */
function position(box: HTMLElement, { left, top, bottom }: DOMRect): void {
  const [above, below] = [top - 2 * gap, innerHeight - bottom - 2 * gap]
  const isBelow = below >= Math.min(above, innerHeight / 2.5)
  box.style.left = `${Math.max(gap, Math.min(left - gap, innerWidth - box.offsetWidth - gap))}px`
  box.style.setProperty('--room', `${isBelow ? below : above}px`)
  if (isBelow) box.style.top = `${bottom + gap}px`
  else box.style.bottom = `${innerHeight - top + gap}px`
}
