import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { unlessLost } from '../../bridge/bridge.ts'
import type { FileEmbed } from '../../editor/media/file-embedder.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { enterOnClick, iconButton, PropsWidget } from '../../editor/preview/widgets.ts'
import { element } from '../../markdown/element.ts'
import { whereForLink } from '../../workspace/open-options.ts'
import type { Services } from '../../workspace/services.ts'
import type { CardPorts } from './ports.ts'
import './embed-widget.css'

type Ports = CardPorts & Pick<Services, 'bridge' | 'router'>

const tagName = 'quire-canvas'
/** In CSS pixels. It is fixed, so that the text does not jump when the canvas has loaded. */
const height = 400

/** `![[Board.canvas]]`: a picture of the whole canvas, which opens it. */
export class CanvasWidget extends PropsWidget<{ embed: FileEmbed; ports: Ports }> {
  override eq(other: CanvasWidget): boolean {
    const mine = this.props.embed
    const theirs = other.props.embed
    return (
      mine.file.hash === theirs.file.hash &&
      mine.file.path === theirs.file.path &&
      mine.found.width === theirs.found.width
    )
  }

  override get estimatedHeight(): number {
    return height
  }

  override toDOM(view: EditorView): HTMLElement {
    const { file, found } = this.props.embed
    const { path } = file
    const { bridge, router } = this.props.ports
    const name = nameOf(file)
    const open = iconButton('maximize', '', t('Open {name}', { name }))
    const save = iconButton('download', '', t('Save {name}', { name }))
    save.addEventListener('click', this.props.embed.save)
    const bar = element('span', 'canvas-embed-bar', element('bdi', 'truncated', name), save, open)
    const box = element('span', 'canvas-embed-box')
    for (const target of [open, box])
      target.addEventListener('click', (event) =>
        router.openFile(path, { note: file.note, where: whereForLink(event) }),
      )
    if (found.from < found.to) enterOnClick(view, bar, () => 2)
    if (customElements.get(tagName) === undefined) customElements.define(tagName, EmbedHost)
    const host = new EmbedHost()
    host.append(bar, box)
    host.style.height = `${height}px`
    if (found.width !== null) host.style.maxWidth = `${found.width}px`
    host.draw = async () => {
      const [{ drawCanvas }, text] = await Promise.all([
        import('./embedded-canvas.ts'),
        bridge.call('files/text', { path }),
      ])
      return drawCanvas({ path, file: text }, box, view, this.props.ports)
    }
    return host
  }
}

/** Holds the picture while it is in the document. A widget's `destroy` is not called inside an embedded note. */
class EmbedHost extends HTMLElement {
  /** Resolves to a function that ends the drawing. */
  draw: (() => Promise<() => void>) | null = null
  #drawn: Promise<() => void> | undefined

  connectedCallback(): void {
    this.#drawn ??= this.draw?.()
    this.#drawn?.catch(unlessLost)
  }

  disconnectedCallback(): void {
    // The editor may take the element out and put it back.
    queueMicrotask(() => {
      if (this.isConnected) return
      this.#drawn?.then((end) => end(), unlessLost)
      this.#drawn = undefined
    })
  }
}
