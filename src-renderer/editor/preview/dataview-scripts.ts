/** What Quire does not run of Dataview stays code, and says so: `dataviewjs` fences, and inline scripts, which start with `$=`. */
import { Decoration } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Read } from '../../../src-shared/markdown/span.ts'
import { codeHtml } from './code.ts'
import type { Construct } from './construct.ts'
import { fenceLanguage } from './view-fence.ts'
import { element, PropsWidget } from './widgets.ts'

function isScript(node: SyntaxNode, read: Read): boolean {
  return node.name === 'FencedCode' && fenceLanguage(node, read) === 'dataviewjs'
}

function noticeText(): string {
  return t('Quire doesn’t run JavaScript from notes, so this script is shown as code.')
}

function notice(): HTMLElement {
  return element('div', 'md-script-notice', noticeText())
}

class Notice extends PropsWidget<object> {
  override toDOM(): HTMLElement {
    return notice()
  }
}

export const dataviewScripts: Construct = {
  nodes: ['FencedCode', 'InlineCode'],
  inline: ({ name, from, to }, draw) => {
    if (name !== 'InlineCode' || draw.text(from, from + 3) !== '`$=') return
    const title = noticeText()
    draw.add(Decoration.mark({ class: 'md-inline-query', attributes: { title } }), from, to)
  },
  block: (node, draw) => {
    if (!isScript(node, draw.text)) return
    const below = Decoration.widget({ widget: new Notice({}), block: true, side: 1 })
    draw.add(below, draw.state.doc.lineAt(node.to).to)
  },
  html: (rendering, node) =>
    isScript(node, rendering.read)
      ? element('div', '', codeHtml(rendering, node), notice())
      : undefined,
}
