/** Turns a link to a file into an embed, and back. The link keeps its destination, and no text outside it is removed. */
import { syntaxTree } from '@codemirror/language'
import type { ChangeSpec, EditorState } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { mediaSourceAt } from '../preview/inline-builder.ts'

/** A file's name as the words of a Markdown link. */
export function linkWords(name: string): string {
  return name.replace(/[[\]\\`<]/g, '\\$&')
}

/** Embeds the link that ends at `end`. Null: none does. */
export function asEmbed(state: EditorState, end: number): ChangeSpec | null {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(end, -1)
  while (node !== null && node.name !== 'Link' && node.name !== 'WikiLink') node = node.parent
  return node?.to === end ? { from: node.from, insert: '!' } : null
}

/** A link without words gets the file's `name`, and loses the embed's width. Null: the embed is HTML. */
export function asLink(state: EditorState, { from, to }: Span, name: string): ChangeSpec | null {
  const embed = state.sliceDoc(from, to)
  if (!embed.startsWith('![')) return null
  const link = embed
    .slice(1)
    .replace(/\\?\|\s*\d{1,5}(?:x\d{1,5})?(?=\]\]$|\]\()/, '')
    .replace(/^\[\s*\]/, () => `[${linkWords(name)}]`)
  // After these, the bracket would go on with what stands before it.
  const gap = from > 0 && /[!\]]/.test(state.sliceDoc(from - 1, from)) ? ' ' : ''
  return { from, to, insert: gap + link }
}

/** `chip` is the widget behind a link. */
export function showInNote(view: EditorView, chip: HTMLElement): void {
  apply(view, asEmbed(view.state, view.posAtDOM(chip)))
}

export function showAsLink(view: EditorView, embed: HTMLElement, name: string): void {
  const source = mediaSourceAt(view, view.posAtDOM(embed))
  apply(view, source && asLink(view.state, source, name))
}

function apply(view: EditorView, changes: ChangeSpec | null): void {
  if (changes === null || view.state.readOnly) return
  view.dispatch({ changes, userEvent: 'input.embed' })
  view.focus()
}
