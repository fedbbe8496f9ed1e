import { BlockWrapper } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { isRightToLeft } from '../line-direction.ts'
import { calloutStyle } from '../preview/callout-types.ts'
import { ems } from '../preview/line-layout.ts'
import type { Table } from './table-model.ts'

/** In ems, as the lines of quotes and lists are indented. */
const widths: Readonly<Record<string, number>> = {
  Blockquote: 1.1,
  CalloutFence: 1.1,
  ListItem: 1.5,
}

/** The elements around a table's rows, from the outside in: its place in the note, what scrolls, and the grid. */
export function wrappersOf(table: Table, node: SyntaxNode): readonly BlockWrapper[] {
  const dir = isRightToLeft(table.doc.line(table.firstLine).text.slice(0, 1_000)) ? 'rtl' : 'ltr'
  const layers: readonly Record<string, string>[] = [
    { ...containerStyle(table, node), dir },
    { class: 'grid-scroller' },
    { class: 'grid', role: 'table' },
  ]
  return layers.map((attributes, depth) =>
    BlockWrapper.create({ tagName: 'div', attributes, rank: layers.length - depth }),
  )
}

/** Rows cannot carry the indent, bar or tint of the blocks around the table, so its box does. */
function containerStyle({ doc }: Table, table: SyntaxNode): { class: string; style: string } {
  const containers: SyntaxNode[] = []
  for (let node = table.parent; node !== null; node = node.parent) containers.unshift(node)
  const classes = new Set(['grid-box'])
  if (table.parent?.type.isTop) classes.add('is-top-level')
  const styles: string[] = []
  let indent = 0
  for (const node of containers) {
    const isBox = node.name === 'Blockquote' || node.name === 'CalloutFence'
    const type = isBox ? node.getChild('CalloutHeader')?.getChild('CalloutType') : null
    if (type && !classes.has('md-callout')) {
      const { kind } = calloutStyle(doc.sliceString(type.from, type.to))
      classes.add('md-callout')
      if (node.to <= table.to) classes.add('md-callout-last')
      styles.push(`--callout-box: var(--callout-${kind})`, `--callout-start: ${ems(indent)}`)
    } else if (node.name === 'Blockquote' && !type) {
      classes.add('is-quoted')
      styles.push(`--box-start: ${ems(indent)}`)
    }
    indent += widths[node.name] ?? 0
  }
  return {
    class: [...classes].join(' '),
    style: [...styles, `--indent: ${ems(indent)}`].join('; '),
  }
}
