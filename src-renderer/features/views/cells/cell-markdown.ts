import type { Cell } from '../../../../src-shared/ipc/views.ts'
import { renderMarkdown } from '../../../editor/preview/render-markdown.ts'
import { chipsIn } from '../../../editor/preview/task-chips.ts'
import type { RenderPorts } from '../../../markdown/rendering.ts'
import { isList } from './cell-text.ts'

/** A text's inline Markdown, without the paragraph around it. Nothing is loaded: an embed is a link. */
export function cellMarkdown(text: string, ports: RenderPorts = {}): readonly Node[] {
  const { element } = renderMarkdown(text, { ...ports, isImmediate: true })
  const only = element.childElementCount === 1 ? element.firstElementChild : null
  // Such as `* 3`, which was hardly meant as a list.
  return only?.tagName === 'P' ? [...only.childNodes] : [document.createTextNode(text)]
}

/** The Markdown of a task's cell. Null: it has no date or rule to draw. */
export function datedText(cell: Cell): string | null {
  const isMarkdown = typeof cell === 'object' && cell !== null && !isList(cell)
  const text = isMarkdown && cell.kind === 'markdown' ? cell.text : cell
  return typeof text === 'string' && chipsIn(text, true).length > 0 ? text : null
}
