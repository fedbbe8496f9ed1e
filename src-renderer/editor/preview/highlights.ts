import { syntaxTree } from '@codemirror/language'
import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { renderInlines } from '../../markdown/content.ts'
import { between } from '../../markdown/rendering.ts'
import type { Construct } from './construct.ts'
import { editorButton, element, PropsWidget } from './widgets.ts'

/** An emoji after the opening mark chooses the color. Without one it is yellow. */
const colors = [
  { name: 'yellow', label: t('Yellow'), emoji: '🟡' },
  { name: 'orange', label: t('Orange'), emoji: '🟠' },
  { name: 'red', label: t('Red'), emoji: '🔴' },
  { name: 'purple', label: t('Purple'), emoji: '🟣' },
  { name: 'blue', label: t('Blue'), emoji: '🔵' },
  { name: 'green', label: t('Green'), emoji: '🟢' },
] as const

const markLength = 2
const emojiLength = 2

/** The color that a highlight with this text has chosen. */
function colorOf(text: string): (typeof colors)[number] | undefined {
  return colors.find(({ emoji }) => text.startsWith(emoji))
}

export const highlights: Construct = {
  nodes: ['Highlight'],
  inline: (node, draw) => {
    const start = node.from + markLength
    const color = colorOf(draw.text(start, start + emojiLength))
    const name = color?.name ?? 'yellow'
    draw.mark(node.from, node.to, `md-highlight md-highlight-${name}`)
    if (draw.isRevealed(node.from, node.to)) {
      if (!draw.state.readOnly) draw.widget(node.to, new Swatch({ color: name }))
    } else {
      const from = color === undefined ? start : start + emojiLength
      draw.hideAround(node, { from, to: node.to - markLength })
    }
  },
  html: (rendering, node) => {
    const color = colorOf(between(rendering, node))
    const from = (node.firstChild?.to ?? node.from) + (color?.emoji.length ?? 0)
    return element(
      'mark',
      color && `md-highlight-${color.name}`,
      renderInlines(rendering, node, from),
    )
  },
}

/** A dot behind the highlight that opens the choice of colors. */
class Swatch extends PropsWidget<{ color: string }> {
  override toDOM(view: EditorView): HTMLElement {
    const swatch = dot(this.props.color, t('Highlight color'), () => show(choices.hidden !== false))
    const choices = element('span', 'md-swatch-choices')
    const box = element('span', 'md-swatch', swatch, choices)
    const show = (isOpen: boolean): void => {
      choices.hidden = !isOpen
      swatch.setAttribute('aria-expanded', String(isOpen))
    }
    show(false)
    for (const { name, label, emoji } of colors) {
      const choose = (): void => {
        show(false)
        recolor(view, view.posAtDOM(box), name === 'yellow' ? '' : emoji)
      }
      choices.append(dot(name, label, choose))
    }
    box.addEventListener('mousedown', (event) => event.preventDefault())
    return box
  }
}

function dot(color: string, label: string, onClick: () => void): HTMLButtonElement {
  return editorButton(`md-swatch-dot md-highlight-${color}`, label, onClick)
}

function recolor(view: EditorView, end: number, insert: string): void {
  const { parent } = syntaxTree(view.state).resolveInner(end, -1)
  if (parent?.name !== 'Highlight' || view.state.readOnly) return
  const from = parent.from + markLength
  const isColored = colorOf(view.state.sliceDoc(from, from + emojiLength)) !== undefined
  const to = isColored ? from + emojiLength : from
  view.dispatch({ changes: { from, to, insert }, userEvent: 'input.format' })
}
