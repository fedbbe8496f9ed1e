import { syntaxTree } from '@codemirror/language'
import { type EditorView, WidgetType } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import { closestNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { copyText } from '../../bridge/clipboard.ts'
import { type Rendering, sourceOf } from '../../markdown/rendering.ts'
import { codeOf } from './code-text.ts'
import type { Construct, InlineDraw } from './construct.ts'
import { icon } from './icons.ts'
import { ems } from './line-layout.ts'
import { element, iconButton, setLabel } from './widgets.ts'

const nodes = ['FencedCode', 'CodeBlock', 'LongCode']

/** The fences keep their lines, as the box's padding, so that nothing moves when they show. */
export const code: Construct = {
  nodes,
  inline: (node, draw) => {
    drawCodeBox(node, draw)
    draw.widget(draw.state.doc.lineAt(node.from).to, copyButton)
    const isRevealed = draw.isRevealed(node.from, node.to)
    for (const { from, to } of node.name === 'FencedCode' ? node.getChildren('CodeMark') : []) {
      draw.lines(from, to, 'md-fence')
      if (!isRevealed) draw.hide(from, to)
    }
  },
  html: codeHtml,
}

/** Monospace lines in a box. */
export function drawCodeBox(node: SyntaxNode, draw: InlineDraw): void {
  draw.eachLine(node.from, node.to, (layout, line) => {
    layout.classes.add('md-code-line')
    if (line.from <= node.from) layout.classes.add('md-code-first')
    if (line.to >= node.to) layout.classes.add('md-code-last')
    layout.attributes.spellcheck = 'false'
    layout.styles.push(`--outside: ${ems(layout.indent)}`)
    if (layout.indent === 0) return
    // White space beyond that of the enclosing list belongs to the code.
    let text = node.childAfter(line.from)
    while (text?.name === 'QuoteMark' && text.to < line.to) text = text.nextSibling
    const isHere = text !== null && text.from <= line.to && text.name !== 'QuoteMark'
    layout.textFrom = isHere ? Math.max(line.from, text?.from ?? 0) : line.to
  })
}

export function codeHtml(rendering: Rendering, node: SyntaxNode): HTMLElement {
  const [language = ''] = sourceOf(rendering, node.getChild('CodeInfo')).trim().split(/\s/)
  const text = codeOf(rendering.read, node)
  return element('pre', '', element('code', language && `language-${language}`, text))
}

/** How long the button shows that it has copied. */
const copiedMs = 1_500

class CopyButton extends WidgetType {
  override toDOM(view: EditorView): HTMLElement {
    const button = iconButton('copy', 'md-copy', t('Copy code'))
    const show = (name: 'copy' | 'check' | 'cross', label: string): void => {
      button.replaceChildren(icon(name))
      setLabel(button, label)
    }
    button.addEventListener('click', async () => {
      const node = closestNode(syntaxTree(view.state).resolve(view.posAtDOM(button), -1), ...nodes)
      if (node === null) return
      try {
        await copyText(codeOf((from, to) => view.state.sliceDoc(from, to), node))
        show('check', t('Copied'))
      } catch {
        show('cross', t('Couldn’t copy'))
      }
      setTimeout(() => show('copy', t('Copy code')), copiedMs)
    })
    return element('span', '', button)
  }
}

const copyButton = new CopyButton()
