import { type Extension, RangeSetBuilder, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import type { Span } from '../../src-shared/markdown/span.ts'
import { highlightPatterns, readQuery } from '../../src-shared/notes/query.ts'
import { matchesInMarkdown, matchesOf } from '../../src-shared/notes/search-matches.ts'
import { visibleDecorations } from './visible-decorations.ts'

const setPatterns = StateEffect.define<readonly RegExp[]>()

const patterns = StateField.define<readonly RegExp[]>({
  create: () => [],
  update: (value, { effects }) => effects.find((effect) => effect.is(setPatterns))?.value ?? value,
})

/** `isScrolled`: also scrolls to the first match. */
export function markFound(view: EditorView, query: string, isScrolled: boolean): void {
  const highlights = highlightPatterns(readQuery(query))
  if (highlights.length === 0 && view.state.field(patterns).length === 0) return
  const found = isScrolled ? firstMatch(highlights, view.state.doc.toString()) : undefined
  const scroll = found === undefined ? [] : [EditorView.scrollIntoView(found.from, { y: 'center' })]
  view.dispatch({ effects: [setPatterns.of(highlights), ...scroll] })
}

function firstMatch(patterns: readonly RegExp[], text: string): Span | undefined {
  return matchesOf(patterns, text)[0] ?? matchesInMarkdown(patterns, text)[0]
}

const mark = Decoration.mark({ class: 'found-mark' })

const marks = visibleDecorations(decorate, {
  isStale: ({ startState, state }) => startState.field(patterns) !== state.field(patterns),
})

/** Highlights the terms of the list's search in the open note. */
export const foundMarks: Extension = [patterns, marks]

function decorate({ state, visibleRanges }: EditorView): DecorationSet {
  const highlights = state.field(patterns)
  const builder = new RangeSetBuilder<Decoration>()
  if (highlights.length === 0) return builder.finish()
  for (const { from, to } of visibleRanges) {
    for (const match of matchesInMarkdown(highlights, state.sliceDoc(from, to))) {
      builder.add(from + match.from, from + match.to, mark)
    }
  }
  return builder.finish()
}
