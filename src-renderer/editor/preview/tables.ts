import type { SyntaxNode } from '@lezer/common'
import { renderInlines } from '../../markdown/content.ts'
import { element } from '../../markdown/element.ts'
import { childrenOf, sourceOf } from '../../markdown/rendering.ts'
import { alignmentOf } from '../tables/table-model.ts'
import type { Construct } from './construct.ts'
/** Tables in the preview. The editable grid is in `editor/tables`. */
export const tables: Construct = {
  nodes: ['Table'],
  inline: ({ from, to }, draw) => {
    if (draw.mode === 'source') draw.lines(from, to, 'md-source-line')
  },
  html: (rendering, node) => {
    const dashes = sourceOf(rendering, node.getChild('TableDelimiter')).match(/:?-+:?/g) ?? []
    const renderRow = (row: SyntaxNode): HTMLElement => {
      const cells = cellsOf(row)
      const made = Array.from({ length: Math.max(dashes.length, cells.length) }, (_, column) => {
        const cell = cells[column]
        const alignment = alignmentOf(dashes[column] ?? '')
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
  },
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
