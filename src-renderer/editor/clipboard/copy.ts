import { isWithin } from '../formatting/context.ts'
import { renderMarkdown } from '../preview/render-markdown.ts'
import { element } from '../preview/widgets.ts'
import { scopedPlugin } from '../scoped-plugin.ts'
import { copiedDefinitions, definitionsType } from './definitions.ts'

/** Marks a copy whose plain text is its Markdown source, so that pasting it does not convert its HTML back. */
export const markdownType = 'text/markdown'

/** A longer copy is plain text only: rendering cannot be interrupted. UTF-16 units. */
const copiedLengthMax = 262_144

function htmlOf(markdown: string, isCode: boolean): string {
  if (isCode) return element('pre', '', element('code', '', markdown)).outerHTML
  const { element: root } = renderMarkdown(markdown, { isImmediate: true })
  // Other programs know neither these style sheets nor checkboxes.
  for (const table of root.querySelectorAll('table')) {
    table.setAttribute('border', '1')
    table.setAttribute('cellspacing', '0')
    table.setAttribute('cellpadding', '4')
  }
  for (const box of root.querySelectorAll('input')) box.replaceWith(box.checked ? '☑' : '☐')
  for (const each of root.querySelectorAll('[class]:not(code)')) each.removeAttribute('class')
  const isPhrase = root.childElementCount === 1 && root.firstElementChild?.tagName === 'P'
  return (isPhrase ? root.firstElementChild : root)?.innerHTML ?? ''
}

/** Adds HTML to the Markdown that the editor copies or cuts, for mail and word processors, and its definitions, for other notes. */
export const copying = scopedPlugin((view, signal) => {
  let isCode = false
  let definitions: string | null = null
  const before = (): void => {
    definitions = copiedDefinitions(view.state)
    const { from, to } = view.state.selection.main
    isCode = [from, to].every((at) =>
      isWithin(view.state, at, /^(?:FencedCode|CodeBlock|LongCode)$/),
    )
  }
  const after = ({ clipboardData, defaultPrevented }: ClipboardEvent): void => {
    const markdown = defaultPrevented ? (clipboardData?.getData('text/plain') ?? '') : ''
    if (markdown === '') return
    clipboardData?.setData(markdownType, markdown)
    if (definitions !== null) clipboardData?.setData(definitionsType, definitions)
    const html = markdown.length > copiedLengthMax ? '' : htmlOf(markdown, isCode)
    if (html !== '') clipboardData?.setData('text/html', html)
  }
  const onDragStart = ({ dataTransfer }: DragEvent): void => {
    const dragged = view.state.selection.main.empty ? null : copiedDefinitions(view.state)
    if (dragged !== null) dataTransfer?.setData(definitionsType, dragged)
  }
  view.contentDOM.addEventListener('dragstart', onDragStart, { signal })
  for (const name of ['copy', 'cut'] as const) {
    view.dom.addEventListener(name, before, { capture: true, signal })
    view.dom.addEventListener(name, after, { signal })
  }
  return {}
})
