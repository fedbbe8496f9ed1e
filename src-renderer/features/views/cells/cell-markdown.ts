import { renderMarkdown } from '../../../editor/preview/render-markdown.ts'
import type { RenderPorts } from '../../../markdown/rendering.ts'

/** A text's inline Markdown, without the paragraph around it. Nothing is loaded: an embed is a link. */
export function cellMarkdown(text: string, ports: RenderPorts = {}): readonly Node[] {
  const { element } = renderMarkdown(text, { ...ports, isImmediate: true })
  const only = element.childElementCount === 1 ? element.firstElementChild : null
  // Such as `* 3`, which was hardly meant as a list.
  return only?.tagName === 'P' ? [...only.childNodes] : [document.createTextNode(text)]
}
