import type { EditorView } from '@codemirror/view'
import type { FileEmbed } from '../../editor/media/file-embedder.ts'
import { PropsWidget } from '../../editor/preview/widgets.ts'
import { parseFragment } from './pdf-link.ts'
import type { PdfPorts } from './pdf-ports.ts'
import './embed-widget.css'

/** The height of an embed's bar and border, in CSS pixels. */
const frameHeight = 42
const tagName = 'quire-pdf'

export class PdfWidget extends PropsWidget<{ embed: FileEmbed; ports: PdfPorts }> {
  override eq(other: PdfWidget): boolean {
    const mine = this.props.embed
    const theirs = other.props.embed
    return (
      mine.file.hash === theirs.file.hash &&
      mine.file.path === theirs.file.path &&
      mine.note === theirs.note &&
      mine.fragment === theirs.fragment &&
      mine.found.width === theirs.found.width
    )
  }

  override get estimatedHeight(): number {
    return parseFragment(this.props.embed.fragment).height + frameHeight
  }

  override toDOM(view: EditorView): HTMLElement {
    if (customElements.get(tagName) === undefined) customElements.define(tagName, EmbedHost)
    const host = new EmbedHost()
    const { width } = this.props.embed.found
    host.style.height = `${this.estimatedHeight}px`
    if (width !== null) host.style.maxWidth = `${width}px`
    host.parts = {
      widget: this,
      view,
      load: async () => {
        const { mountEmbed } = await import('./pdf-embed.tsx')
        return (box) => mountEmbed({ box, view, ...this.props })
      },
    }
    return host
  }
}

/** Mounts a viewer, and returns how to unmount it. */
type Mount = (box: HTMLElement) => () => void

interface EmbedParts {
  readonly widget: PdfWidget
  readonly view: EditorView
  load(): Promise<Mount>
}

/** Hosts that have just left the document, and still have their viewer. */
const leaving = new Set<EmbedHost>()

/**
 * Holds a viewer from when it comes on the screen until it leaves the document. A widget's `destroy` would not do: it is not
 * called inside an embedded note or a preview.
 */
class EmbedHost extends HTMLElement {
  parts: EmbedParts | null = null
  #viewer: { readonly box: HTMLElement; unmount(): void } | null = null
  readonly #visibility = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return
    // Only a lost connection makes it fail, and the window already shows that.
    this.parts?.load().then(
      (mount) => this.#mount(mount),
      () => undefined,
    )
  })

  connectedCallback(): void {
    this.#visibility.observe(this)
    // When the editor has finished its update, and before the browser paints.
    queueMicrotask(() => {
      if (!this.isConnected) return
      if (this.#viewer === null) this.#takeOver()
      // A browser forgets the scroll position of an element that is moved.
      this.#viewer?.box.dispatchEvent(new Event('reconnect'))
    })
  }

  disconnectedCallback(): void {
    this.#visibility.disconnect()
    leaving.add(this)
    setTimeout(() => {
      leaving.delete(this)
      if (this.isConnected) return
      this.#viewer?.unmount()
      this.#viewer = null
      this.replaceChildren()
    })
  }

  #mount(mount: Mount): void {
    if (!this.isConnected || this.#viewer !== null) return
    const box = this.appendChild(document.createElement('div'))
    this.#viewer = { box, unmount: mount(box) }
  }

  /** The editor draws a widget anew after some edits of its line. The viewer moves to the new element. */
  #takeOver(): void {
    for (const old of leaving) {
      const isSame =
        old.parts?.view === this.parts?.view && old.parts && this.parts?.widget.eq(old.parts.widget)
      if (!isSame || old.isConnected || old.#viewer === null) continue
      this.#viewer = old.#viewer
      old.#viewer = null
      this.append(this.#viewer.box)
      return
    }
  }
}
