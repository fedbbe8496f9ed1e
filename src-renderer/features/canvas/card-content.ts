/** A card's Markdown as DOM, with working links and live embeds. */
import { EditorView } from '@codemirror/view'
import { originOfFile } from '../../../src-shared/ipc/link-origin.ts'
import { renderMarkdown } from '../../editor/preview/render-markdown.ts'
import { nonceOfPage } from '../../ui/nonce.ts'
import type { CardPorts } from './ports.ts'
import type { CardTasks } from './use-card-tasks.ts'

/** Whether the canvas has a tab of its own, or is embedded in a note or in another canvas. */
type Place = 'tab' | 'embed'

/** Widgets draw for an editor, and take their ports from its state. These editors are empty, and never shown. */
const editors = new Map<Place, EditorView>()

/** A canvas inside an embedded canvas is not drawn, since it may be the same one. */
export function isInEmbed(view: EditorView): boolean {
  return view === editors.get('embed')
}

export interface CardContent {
  readonly element: HTMLElement
  destroy(): void
}

export function cardContent(
  markdown: string,
  path: string,
  place: Place,
  ports: CardPorts,
  tasks?: CardTasks,
): CardContent {
  const view = editors.get(place) ?? hiddenEditor(ports)
  editors.set(place, view)
  const renderPorts = ports.renderPorts(view, originOfFile(path), tasks?.embedded)
  const { element } = renderMarkdown(markdown, {
    ...renderPorts,
    task: (box, at) => tasks?.own(box, at),
  })
  return { element, destroy: renderPorts.destroy }
}

function hiddenEditor({ embedders }: CardPorts): EditorView {
  return new EditorView({
    extensions: [EditorView.cspNonce.of(nonceOfPage()), EditorView.editable.of(false), embedders()],
  })
}
