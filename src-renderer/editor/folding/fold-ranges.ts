import {
  ensureSyntaxTree,
  foldEffect,
  foldedRanges,
  syntaxTree,
  unfoldEffect,
} from '@codemirror/language'
import type { EditorState, Line, StateCommand } from '@codemirror/state'
import type { SyntaxNode, Tree } from '@lezer/common'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { reachesInto } from '../hidden/hidden-text.ts'

/** How long a command waits for the rest of a long note to be parsed, in ms. */
const parseMsMax = 200

export function levelOf({ name }: Pick<SyntaxNode, 'name'>): number | null {
  return /^(?:ATX|Setext)Heading/.test(name) ? Number(name.at(-1)) : null
}

export function wholeTree(state: EditorState): Tree {
  return ensureSyntaxTree(state, state.doc.length, parseMsMax) ?? syntaxTree(state)
}

/** The heading or the list item that begins on this line and has something under it. */
export function foldableOn(tree: Tree, line: Line): SyntaxNode | null {
  let node: SyntaxNode | null = tree.resolve(line.to, -1)
  for (; node !== null && node.from >= line.from; node = node.parent) {
    const level = levelOf(node)
    const next = node.nextSibling
    if (node.name === 'ListItem' && node.to > line.to) return node
    if (
      level !== null &&
      node.parent?.type.isTop &&
      next !== null &&
      (levelOf(next) ?? 7) > level
    ) {
      return node
    }
  }
  return null
}

/** What folding the node hides: a list item's further lines, or all up to the next heading of the same or a higher level. */
export function foldSpanOf({ doc }: EditorState, node: SyntaxNode): Span {
  const level = levelOf(node)
  let last = node
  while (level !== null && last.nextSibling !== null && (levelOf(last.nextSibling) ?? 7) > level) {
    last = last.nextSibling
  }
  const end = ({ to, text }: Line) => (text.endsWith('\r') ? to - 1 : to)
  return {
    from: end(doc.lineAt(level === null ? node.from : node.to)),
    to: end(doc.lineAt(last.to)),
  }
}

/** The fold that is closed behind this heading or first line of an item. */
export function foldBehind(state: EditorState, node: SyntaxNode): Span | null {
  const line = state.doc.lineAt(levelOf(node) === null ? node.from : node.to)
  let found: Span | null = null
  foldedRanges(state).between(line.from, line.to, (from, to) => {
    if (from >= line.from) found = { from, to }
  })
  return found
}

/** The nearest heading or list item whose fold covers the position, or begins on its line. */
function foldableAround(state: EditorState, at: number): SyntaxNode | null {
  const tree = wholeTree(state)
  for (let number = state.doc.lineAt(at).number; number >= 1; number--) {
    const node = foldableOn(tree, state.doc.line(number))
    if (node !== null && foldSpanOf(state, node).to >= at) return node
  }
  return null
}

type Target = Parameters<StateCommand>[0]

/** The selection leaves what is hidden, or the fold would open again. */
function close({ state, dispatch }: Target, spans: readonly Span[]): boolean {
  const { head } = state.selection.main
  const anchor = spans.find(({ from, to }) => head > from && head <= to)?.from ?? head
  const isReached = state.selection.ranges.some((range) =>
    spans.some((span) => reachesInto(range, span)),
  )
  const effects = spans.map((span) => foldEffect.of(span))
  dispatch(state.update({ effects, ...(isReached && { selection: { anchor } }) }))
  return spans.length > 0
}

export function toggleFoldAt(target: Target, at: number): boolean {
  const { state, dispatch } = target
  const node = foldableAround(state, at)
  if (node === null) return false
  const closed = foldBehind(state, node)
  if (closed === null) return close(target, [foldSpanOf(state, node)])
  dispatch(state.update({ effects: unfoldEffect.of(closed) }))
  return true
}

export const toggleFold: StateCommand = (target) =>
  toggleFoldAt(target, target.state.selection.main.head)

/** Inner parts too, so that opening a section shows its headings. A note's only first-level heading is its title, and stays open. */
export const foldAll: StateCommand = (target) => {
  const { state } = target
  const tree = wholeTree(state)
  const titles = tree.topNode.getChildren('ATXHeading1')
  const spans: Span[] = []
  tree.iterate({
    enter: (each) => {
      const isTitle = titles.length === 1 && each.from === titles[0]?.from
      const mayFold = each.name === 'ListItem' || (levelOf(each) !== null && !isTitle)
      const node = mayFold ? foldableOn(tree, state.doc.lineAt(each.from)) : null
      if (node !== null && foldBehind(state, node) === null) spans.push(foldSpanOf(state, node))
      return each.type.is('BlockContext')
    },
  })
  return close(target, spans)
}
