import { decodeEntities } from '../../../src-shared/markdown/entities.ts'
import { element } from '../../markdown/element.ts'
import { sourceOf } from '../../markdown/rendering.ts'
import type { Construct } from './construct.ts'
import { TextWidget } from './widgets.ts'

/** `\*`, a backslash that breaks a line, and `&amp;`. */
export const escapes: Construct = {
  nodes: ['Escape', 'HardBreak', 'Entity'],
  inline: ({ name, from, to }, draw) => {
    if (draw.isRevealed(from, name === 'HardBreak' ? from + 1 : to)) return
    const source = draw.text(from, to)
    if (source.startsWith('\\')) return draw.hide(from, from + 1)
    if (name !== 'Entity') return
    const decoded = decodeEntities(source)
    const character = draw.mode === 'reading' ? decoded.replace(/[\t\n]/, ' ') : decoded
    // Controls and marks of direction stay visible as their source.
    if (character !== source && !/\p{C}/u.test(character)) {
      draw.replace(from, to, new TextWidget({ text: character, className: 'md-entity' }))
    }
  },
  html: (rendering, node) => {
    if (node.name === 'HardBreak') return element('br')
    const source = sourceOf(rendering, node)
    return node.name === 'Escape' ? source.slice(1) : decodeEntities(source)
  },
}
