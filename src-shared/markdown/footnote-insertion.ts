/**
 * Where a new footnote and its definition go. Pure.
 *
 * Invariant: text is only inserted. Every other construct stays what it was, every other reference keeps its definition, and what is
 * typed at the cursor becomes the text of the new footnote, and nothing else does. Where that cannot hold, nothing is inserted.
 */
import type { SyntaxNode, Tree } from '@lezer/common'
import { lineBreakOf } from '../basics/line-break.ts'
import { applyEdits, type Edit } from './edits.ts'
import { footnotesIn } from './footnote-numbers.ts'
import { addingEdits } from './moved-definitions.ts'
import { parseMarkdown } from './parse.ts'
import { closestNode, isInside } from './syntax-nodes.ts'

/** A reference goes behind these, because within them it would be their text or change their target. */
const indivisible =
  /^(?:Link|Image|Autolink|URL|Wiki(?:Link|Embed)|Hashtag|Inline(?:Code|Math|Footnote)|DisplayMath|HTMLTag|Entity|Escape|PercentComment)$/

function lineEndAt(text: string, at: number): number {
  return at + text.slice(at).search(/\r?\n|$/)
}

/** The end of a definition's last line that has any text. */
export function definitionEnd(text: string, { from, to }: SyntaxNode): number {
  return lineEndAt(text, from + text.slice(from, to).trimEnd().length)
}

/** One above the highest number in use, and nowhere in the text yet, not even in code. */
export function freeFootnoteLabel(text: string, tree: Tree): string {
  const { definitions } = footnotesIn(tree, (from, to) => text.slice(from, to))
  const numbers = [...definitions.keys()].filter((key) => /^\d{1,9}$/.test(key)).map(Number)
  let number = numbers.reduce((highest, each) => Math.max(highest, each), 0) + 1
  while (text.includes(`[^${number}]`)) number++
  return String(number)
}

/** The cursor's place, then the end of its word, then the end of its line: all within the line's prose. */
function placesFor(text: string, tree: Tree, cursor: number): readonly number[] {
  let at = cursor
  for (let node: SyntaxNode | null = tree.resolveInner(cursor); node !== null; node = node.parent)
    if (indivisible.test(node.name)) at = node.to
  const from = at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1
  const line = text.slice(from, lineEndAt(text, at))
  const isRow = closestNode(tree.resolveInner(from + line.trimEnd().length, -1), 'Table') !== null
  const start = from + ((isRow && /^[\s>]*\| ?/.exec(line)?.[0].length) || 0)
  const end = from + line.search(isRow ? / ?(?<!\\)\|\s*$|$/ : /\s\^[\w-]+\s*$|$/)
  const word = at + text.slice(at).search(/\s|$/)
  return [...new Set([at, word, end].map((each) => Math.min(Math.max(each, start), end)))]
}

/** The kinds of all nodes in order, without a new reference, and without a paragraph or a cell that has nothing else. */
function outlineOf(text: string, tree: Tree, reference: string): string {
  const names: string[] = []
  tree.iterate({
    enter: ({ name, from, to }) => {
      const mayBeNew = name === 'FootnoteReference' || name === 'Paragraph' || name === 'TableCell'
      if (mayBeNew && text.slice(from, to).trim() === reference) return false
      names.push(name)
      return true
    },
  })
  return names.join()
}

/** Null where no reference can stand, as in a code block or in the properties. */
export function referenceEdit(text: string, tree: Tree, at: number, label: string): Edit | null {
  const reference = `[^${label}]`
  const outline = outlineOf(text, tree, reference)
  for (const from of placesFor(text, tree, at)) {
    // A bare address would take the brackets for its own.
    const insert = tree.resolveInner(from, -1).name === 'URL' ? ` ${reference}` : reference
    const edit = { from, to: from, insert }
    const start = from + insert.length - reference.length
    const cited = applyEdits(text, [edit])
    const after = parseMarkdown(cited)
    const made = closestNode(after.resolveInner(start, 1), 'FootnoteReference')
    const isShown = made?.from === start && !isInside(made, /^PercentComment/)
    if (isShown && outlineOf(cited, after, reference) === outline) return edit
  }
  return null
}

/** An empty definition below the last one, or else at the end, and the place of its text. Null if it would take in other text. */
export function definitionEdit(
  text: string,
  label: string,
): { readonly edit: Edit; readonly cursor: number } | null {
  const mark = `[^${label}]: `
  const last = parseMarkdown(text).topNode.getChildren('FootnoteDefinition').at(-1)
  const ends = last === undefined ? [] : [definitionEnd(text, last)]
  const below = ends.map((at) => ({ from: at, to: at, insert: lineBreakOf(text) + mark }))
  for (const edit of [...below, ...addingEdits(text, [mark], [])]) {
    const cursor = edit.from + edit.insert.indexOf(mark) + mark.length
    const typed = applyEdits(applyEdits(text, [edit]), [{ from: cursor, to: cursor, insert: 'x' }])
    const made = closestNode(parseMarkdown(typed).resolveInner(cursor, 1), 'FootnoteDefinition')
    if (made !== null && typed.slice(made.from, made.to).trimEnd() === `${mark}x`)
      return { edit, cursor }
  }
  return null
}
