import type { SyntaxNode } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import { calloutIcon, calloutStyle } from '../editor/preview/callout-types.ts'
import { headings } from '../editor/preview/headings.ts'
import { renderDiagram } from '../editor/preview/render-diagram.ts'
import { element } from '../editor/preview/widgets.ts'
import { alignmentOf } from '../editor/tables/table-model.ts'
import { renderHtmlBlock } from './html.ts'
import { renderFormula, renderInlines } from './inlines.ts'
import { childrenOf, type Rendering, sourceOf } from './rendering.ts'

type Block = (rendering: Rendering, node: SyntaxNode) => Node | null

/** Marks, comments, definitions and front matter have no row in the table of blocks, and so are left out. */
export function renderBlocks(rendering: Rendering, parent: SyntaxNode): readonly Node[] {
  return childrenOf(parent).flatMap((node) => blocks[node.name]?.(rendering, node) ?? [])
}

const paragraph: Block = (rendering, node) => {
  const made = element('p', '', renderInlines(rendering, node))
  made.dir = 'auto'
  return made.childElementCount === 0 && made.textContent?.trim() === '' ? null : made
}

const heading: Block = (rendering, node) => {
  const made = document.createElement(`h${node.name.at(-1)}`)
  const marks = node.getChildren('HeaderMark')
  const isUnderlined = node.name.startsWith('Setext')
  const from = isUnderlined ? node.from : (marks[0]?.to ?? node.from)
  const text = rendering.read(from, marks[isUnderlined ? 0 : 1]?.from ?? node.to)
  const start = from + text.length - text.trimStart().length
  made.append(renderInlines(rendering, node, start, start + text.trim().length))
  made.dir = 'auto'
  return made
}

const list: Block = (rendering, node) => {
  const items = node.getChildren('ListItem')
  const made = element(node.name === 'OrderedList' ? 'ol' : 'ul')
  const start = Number.parseInt(sourceOf(rendering, items[0]?.getChild('ListMark') ?? null), 10)
  if (made instanceof HTMLOListElement && start !== 1) made.start = start
  for (const item of items) {
    const [first, ...rest] = renderBlocks(rendering, item)
    // Word processors put a gap around a paragraph in an item.
    const lead = first instanceof HTMLParagraphElement ? [...first.childNodes] : [first ?? '']
    const className = first instanceof HTMLParagraphElement ? first.className : ''
    made.appendChild(element('li', className, [...lead, ...rest])).dir = 'auto'
  }
  return made
}

const task: Block = (rendering, node) => {
  const isDone = sourceOf(rendering, node.getChild('TaskMarker')).charAt(1) !== ' '
  const content = element('span', '', renderInlines(rendering, node))
  const box = element('input')
  box.type = 'checkbox'
  box.disabled = true
  box.defaultChecked = isDone
  box.setAttribute('aria-label', isDone ? t('Completed') : t('Not completed'))
  return element('p', isDone ? 'rendered-task is-done' : 'rendered-task', box, content)
}

const quote: Block = (rendering, node) => {
  const header = node.getChild('CalloutHeader')
  if (header === null) return element('blockquote', '', renderBlocks(rendering, node))
  const { kind, title } = calloutStyle(sourceOf(rendering, header.getChild('CalloutType')))
  const written = header.getChild('CalloutTitle')
  const content = element(
    'strong',
    '',
    written === null ? title : renderInlines(rendering, written),
  )
  const { isDocument = false, isImmediate = false } = rendering.ports
  const head = isImmediate ? [content] : [calloutIcon(kind), content]
  const fold = isDocument || isImmediate ? '' : sourceOf(rendering, header.getChild('CalloutFold'))
  const [tag, titleTag] =
    fold === '' ? (['blockquote', 'p'] as const) : (['details', 'summary'] as const)
  const caption = element(titleTag, 'rendered-callout-title', head)
  const box = element(tag, `rendered-callout is-${kind}`, caption, renderBlocks(rendering, node))
  box.toggleAttribute('open', fold === '+')
  return box
}

const code: Block = (rendering, node) => {
  const lines = node.getChildren('CodeText').map((part) => sourceOf(rendering, part))
  const text = lines.join('').replace(/\r\n?/g, '\n').replace(/\r$/, '')
  const [language = ''] = sourceOf(rendering, node.getChild('CodeInfo')).trim().split(/\s/)
  const made = element('pre', '', element('code', language && `language-${language}`, text))
  if (language.toLowerCase() !== 'mermaid' || rendering.ports.isImmediate === true) return made
  const figure = element('div', 'rendered-diagram', made)
  rendering.pending.push(
    renderDiagram(figure, text, rendering.ports.isDocument ? 'light' : undefined),
  )
  return figure
}

/** The cells by column. The tree has no node for an empty one. */
function cellsOf(row: SyntaxNode): readonly (SyntaxNode | undefined)[] {
  const cells: SyntaxNode[] = []
  let column = 0
  for (const [index, child] of childrenOf(row).entries()) {
    if (child.name === 'TableCell') cells[column] = child
    else if (child.name === 'TableDelimiter' && index > 0) column += 1
  }
  return cells
}

const table: Block = (rendering, node) => {
  const dashes = sourceOf(rendering, node.getChild('TableDelimiter')).match(/:?-+:?/g) ?? []
  const renderRow = (row: SyntaxNode): HTMLElement => {
    const cells = cellsOf(row)
    const made = Array.from({ length: Math.max(dashes.length, cells.length) }, (_, column) => {
      const [cell, alignment] = [cells[column], alignmentOf(dashes[column] ?? '')]
      const box = element(row.name === 'TableHeader' ? 'th' : 'td')
      if (alignment !== null) box.setAttribute('align', alignment)
      if (cell !== undefined) box.append(renderInlines(rendering, cell))
      return box
    })
    return element('tr', '', made)
  }
  const isBlockId = (row: SyntaxNode) => row.firstChild?.getChild('BlockId')?.from === row.from
  const rows = node.getChildren('TableRow').filter((row) => !isBlockId(row))
  const head = element('thead', '', node.getChildren('TableHeader').map(renderRow))
  const body = element('tbody', '', rows.map(renderRow))
  return element('div', 'rendered-table', element('table', '', head, body))
}

const html: Block = (rendering, node) => {
  const source = sourceOf(rendering, node)
  const isQuoted = node.getChild('QuoteMark') !== null
  return renderHtmlBlock(rendering, isQuoted ? source.replace(/\n[ \t>]*/g, '\n') : source)
}

const blocks: Readonly<Record<string, Block>> = {
  ...Object.fromEntries(headings.nodes.map((name) => [name, heading])),
  Paragraph: paragraph,
  BulletList: list,
  OrderedList: list,
  Task: task,
  Blockquote: quote,
  FencedCode: code,
  CodeBlock: code,
  MathBlock: (rendering, node) => element('p', '', renderFormula(rendering, node)),
  Table: table,
  HTMLBlock: html,
  HorizontalRule: () => element('hr'),
}
