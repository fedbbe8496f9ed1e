/** What the live preview hides, beyond marks: the body of a folded callout, the source of what is drawn, and the address of a link. */
import { syntaxTree } from '@codemirror/language'
import type { EditorState, Extension } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { type Hidden, hiddenText } from '../hidden/hidden-text.ts'
import { blockBuilder } from './block-builder.ts'
import { modeOf } from './mode.ts'
import { isRevealed, reveal, revealingRanges } from './revealing.ts'

/** A command of the palette runs before the focus has come back, and with it the source at the cursor. */
function awaitsFocus(state: EditorState, { from, to }: Span): boolean {
  const { head } = state.selection.main
  return revealingRanges(state).length === 0 && from <= head && head <= to
}

function hiddenBlocks(state: EditorState, range: Span): readonly Hidden[] {
  const found: Hidden[] = []
  state.field(blockBuilder).decorations.between(range.from, range.to, (from, to, { spec }) => {
    const kind = spec.isFold === true ? 'folded' : 'drawn'
    // A fold begins at the end of a visible line.
    const isShown = awaitsFocus(state, { from: kind === 'folded' ? from + 1 : from, to })
    if (from < to && !isShown) found.push({ from, to, kind, show: reveal.of({ from, to }) })
  })
  return found
}

/** The part of an inline node that its drawing leaves out. Null if that is only marks. */
function sourceOf(node: SyntaxNode): Span | null {
  const { name, from, to } = node
  if (/^(?:InlineMath|DisplayMath|Image|WikiEmbed)$/.test(name)) return { from, to }
  if (name === 'WikiLink') {
    const label = node.getChild('WikiLabel')
    return label && { from, to: label.from }
  }
  const close = node.getChildren('LinkMark')[1]
  return close === undefined || node.getChild('URL') === null ? null : { from: close.from, to }
}

const drawnInline = /^(?:InlineMath|DisplayMath|Image|WikiEmbed|WikiLink|Link)$/

function hiddenInline(state: EditorState, range: Span): readonly Hidden[] {
  const found: Hidden[] = []
  syntaxTree(state).iterate({
    from: range.from,
    to: range.to,
    enter: (each) => {
      if (!drawnInline.test(each.name)) return
      const whole = { from: each.from, to: each.to }
      const source = sourceOf(each.node)
      if (source === null || awaitsFocus(state, whole) || isRevealed(state, each.from, each.to))
        return
      found.push({ ...source, kind: 'drawn', whole, show: reveal.of(whole) })
    },
  })
  return found
}

export const hiddenSource: Extension = hiddenText.of((state, range, only) => {
  if (modeOf(state) !== 'live') return []
  return [...hiddenBlocks(state, range), ...(only === 'folded' ? [] : hiddenInline(state, range))]
})
