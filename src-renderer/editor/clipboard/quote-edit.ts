/**
 * Writes a quote as Markdown, and finds its place in a note.
 *
 * Invariant: quoting only inserts. The quote reads back as the same words with the same links, and the rest of the note parses as it
 * did before. Each way to write it is checked against that, and the first that holds is taken.
 */

import { isolateHistory } from '@codemirror/commands'
import type { SelectionRange } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { SyntaxNode, Tree } from '@lezer/common'
import { lineEnd } from '../../../src-shared/basics/line-break.ts'
import { escapeMarkdown } from '../../../src-shared/html/escape.ts'
import { isWithin } from '../../../src-shared/markdown/labels.ts'
import { parseMarkdown, parseOnce } from '../../../src-shared/markdown/parse.ts'
import { quotesIn } from '../../../src-shared/markdown/pdf-quotes.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { dataKindOfState } from '../../session/note-of.ts'

/** The part of a quote that is on one page. */
export interface QuotePart {
  /** On one line. Empty on a page without text. */
  readonly words: string
  readonly link: string
}

export interface QuoteEdit {
  readonly from: number
  readonly insert: string
  /** On an empty line below the quote, in the changed text. */
  readonly cursor: number
}

/** For what `escapeMarkdown` cannot know: that the note defines `[1]`, or that a sign pairs with one in the link. */
const escapeEverySign = (words: string): string => words.replace(/[!-/:-@[-`{-~]/g, '\\$&')

function linesOf(parts: readonly QuotePart[]): string[] {
  return [escapeMarkdown, escapeEverySign].map((escaped) =>
    ['>', ...parts.flatMap(({ words, link }) => [escaped(words), link])].filter(Boolean).join(' '),
  )
}

/** For the clipboard. */
export function quoteText(parts: readonly QuotePart[]): string {
  return (quoteEdit('', 0, parts)?.insert ?? linesOf(parts).at(-1) ?? '').trim()
}

/** `range` is removed first. False: the note cannot take the quote. */
export function insertQuote(
  view: EditorView,
  range: SelectionRange,
  parts: readonly QuotePart[],
  lines?: readonly string[],
): boolean {
  const { state } = view
  // The user may have closed the note meanwhile.
  if (state.readOnly || dataKindOfState(state) !== null || !view.dom.isConnected) return false
  const removal = state.changes({ from: range.from, to: range.to })
  const edit = quoteEdit(removal.apply(state.doc).toString(), range.from, parts, lines)
  if (edit === null) return false
  view.dispatch(
    { changes: removal, userEvent: 'input.paste.block', annotations: isolateHistory.of('full') },
    {
      changes: { from: edit.from, insert: edit.insert },
      selection: { anchor: edit.cursor },
      scrollIntoView: true,
      sequential: true,
    },
  )
  return true
}

/** A line that the writer has formatted or added to is never written anew. False: it is no quote, or has no place. */
export function pasteQuote(view: EditorView, range: SelectionRange, line: string): boolean {
  const parts = quotesIn(line).map(({ words, link }) => ({
    words,
    link: line.slice(link.from, link.to),
  }))
  const isAsCopied = linesOf(parts).includes(line)
  return parts.length > 0 && insertQuote(view, range, parts, isAsCopied ? undefined : [line])
}

/** At the cursor if its line is empty, else below its block, so that no sentence, table or code is divided. Null: no place is safe. */
export function quoteEdit(
  text: string,
  cursor: number,
  parts: readonly QuotePart[],
  lines: readonly string[] = linesOf(parts),
): QuoteEdit | null {
  const tree = parseMarkdown(text)
  const structure = structureOf(tree, { from: 0, to: 0 })
  for (const place of placesFor(text, tree, cursor)) {
    for (const line of lines) {
      const edit = editAt(text, place, line)
      const changed = text.slice(0, edit.from) + edit.insert + text.slice(edit.from)
      const added = { from: edit.from, to: edit.from + edit.insert.length }
      const parse = parseOnce()
      const read = quotesIn(changed, parse).filter(({ link }) => isWithin(link, added))
      const readsBack =
        read.length === parts.length &&
        read.every(({ link, words }, at) => {
          const part = parts[at] as QuotePart
          return words === part.words && changed.slice(link.from, link.to) === part.link
        })
      if (readsBack && structureOf(parse(changed), added) === structure) return edit
    }
  }
  return null
}

/** The kinds and starts of all nodes, as if `added` were not there. */
function structureOf(tree: Tree, added: Span): string {
  const nodes: string[] = []
  tree.iterate({
    enter: ({ name, from }) => {
      if (name === 'Document' || (from >= added.from && from < added.to)) return
      nodes.push(`${name} ${from < added.from ? from : from - added.to + added.from}`)
    },
  })
  return nodes.join()
}

interface Place {
  /** The end of a line, or the start of the text. */
  readonly at: number
  /** Keeps the quote in its list item. */
  readonly indent: string
}

/** The best first. */
function placesFor(text: string, tree: Tree, cursor: number): Place[] {
  const end = lineEnd(text, cursor)
  const line = lineBefore(text, end)
  const places: Place[] = []
  let parent = tree.topNode
  for (let block = blockAt(parent, end); block !== null; block = blockAt(parent, end)) {
    const indent = parent.name === 'ListItem' ? indentOf(text, parent) : ''
    places.unshift({ at: lineEnd(text, block.to), indent })
    if (!/^(?:BulletList|OrderedList|ListItem)$/.test(block.name)) break
    parent = block
  }
  if (line.trim() === '') places.unshift({ at: end, indent: line })
  const above = aboveDefinitions(tree, end)
  if (above !== null) places.unshift({ at: lineEnd(text, above.to), indent: '' })
  // Code or a comment that is never closed has no place below it.
  const start = blockAt(tree.topNode, end)?.from ?? 0
  return [...places, { at: Math.max(0, start - lineBefore(text, start).length - 1), indent: '' }]
}

/** The last block of the text, if the position is among the definitions that follow it. */
function aboveDefinitions({ topNode }: Tree, position: number): SyntaxNode | null {
  let block = topNode.lastChild
  while (block?.name === 'FootnoteDefinition' || block?.name === 'LinkReference')
    block = block.prevSibling
  return block?.nextSibling && block.nextSibling.from <= position ? block : null
}

function blockAt(parent: SyntaxNode, position: number): SyntaxNode | null {
  return parent.childBefore(position + 1)
}

function lineBefore(text: string, position: number): string {
  return position === 0 ? '' : text.slice(text.lastIndexOf('\n', position - 1) + 1, position)
}

function indentOf(text: string, item: SyntaxNode): string {
  const markEnd = item.firstChild?.to ?? item.from
  return `${lineBefore(text, markEnd).replace(/[^\t]/g, ' ')} `
}

/** Empty lines keep the quote, and what is typed next, from running into their neighbors. */
function editAt(text: string, { at, indent }: Place, quote: string): QuoteEdit {
  const line = lineBefore(text, at)
  const above = lineBefore(text, Math.max(0, at - line.length - 1))
  const isEmptyItem = /^\s*(?:[-+*]|\d+[.)]) +$/.test(line) && indent !== ''
  const gap = line.trim() !== '' ? '\n\n' : above.trim() !== '' ? '\n' : ''
  const lead = isEmptyItem || gap === '' ? '' : gap + indent
  const written = `${lead}${quote}\n\n${indent}`
  const rest = text.slice(at)
  const trail = /^(?:$|\n[ \t]*(?:\n|$))/.test(rest) ? '' : rest.startsWith('\n') ? '\n' : '\n\n'
  return { from: at, insert: written + trail, cursor: at + written.length }
}
