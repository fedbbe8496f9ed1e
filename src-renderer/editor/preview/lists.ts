import type { SyntaxNode } from '@lezer/common'
import { renderBlocks } from '../../markdown/content.ts'
import { element } from '../../markdown/element.ts'
import { type Rendering, sourceOf } from '../../markdown/rendering.ts'
import type { Construct } from './construct.ts'

/** In ems. */
const bulletWidth = 1.5
const digitWidth = 0.55

/** The mark stays in the text and the style sheet draws the bullet over it, so there is no widget beside the cursor. */
export const lists: Construct = {
  nodes: ['ListItem', 'BulletList', 'OrderedList'],
  inline: (item, draw) => {
    if (item.name !== 'ListItem') return
    const mark = item.getChild('ListMark')
    if (mark === null) return
    // A lone `*` or `-` may become emphasis or a rule.
    if (draw.mode !== 'reading' && !/[ \t]/.test(draw.text(mark.to, mark.to + 1))) return
    const isBullet = item.parent?.name === 'BulletList'
    // The last number is the widest, and all items of a list align.
    const last = isBullet ? mark : (item.parent?.lastChild?.firstChild ?? mark)
    const digits = Math.max(mark.to - mark.from, last.to - last.from) - 1
    const width = bulletWidth + Math.max(0, digits - 1) * digitWidth
    const box = isBullet ? item.getChild('Task')?.firstChild : null
    let depth = 0
    draw.eachLine(mark.from, item.to, (layout, line) => {
      const isFirst = line.from <= mark.from
      // A line that merely follows the item, without indentation, is drawn where it is written.
      if (!isFirst && !/^[ \t>]*[ \t]/.test(line.text) && line.length > 0) return
      layout.indent += width
      layout.listDepth += 1
      if (!isFirst) return
      depth = layout.listDepth
      layout.marker = { from: mark.from, to: box && box.to <= line.to ? box.to : mark.to, width }
    })
    if (!isBullet) draw.mark(mark.from, mark.to, 'md-number')
    else if (!box && !draw.isRevealed(mark.from, mark.to)) {
      draw.mark(mark.from, mark.to, depth % 2 === 0 ? 'md-bullet md-bullet-open' : 'md-bullet')
    }
  },
  html: (rendering, node) => (node.name === 'ListItem' ? undefined : listHtml(rendering, node)),
}

function listHtml(rendering: Rendering, node: SyntaxNode): Node | string | null {
  const items = node.getChildren('ListItem')
  const made = element(node.name === 'OrderedList' ? 'ol' : 'ul')
  let counted = 1
  let digits = 1
  for (const item of items) {
    const [first, ...rest] = renderBlocks(rendering, item)
    // Word processors put a gap around a paragraph in an item.
    const lead = first instanceof HTMLParagraphElement ? [...first.childNodes] : [first ?? '']
    const className = first instanceof HTMLParagraphElement ? first.className : ''
    const line = made.appendChild(element('li', className, [...lead, ...rest]))
    line.dir = 'auto'
    if (node.name !== 'OrderedList') continue
    // As in the editor, an item shows the number that is written: `12. Mai` may follow `5. April`.
    const number = Number.parseInt(sourceOf(rendering, item.getChild('ListMark')), 10)
    if (number !== counted) {
      if (item === items[0]) made.setAttribute('start', String(number))
      else line.setAttribute('value', String(number))
    }
    counted = number + 1
    digits = Math.max(digits, String(number).length)
  }
  // Paper would cut off a number that juts out into its margin.
  if (digits > 1 && rendering.ports.isImmediate !== true)
    made.style.paddingInlineStart = `${bulletWidth + digits * digitWidth}em`
  return made
}
