import { type Extension, RangeSetBuilder, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import {
  type Highlight,
  matchesInMarkdown,
  matchesOf,
} from '../../src-shared/notes/search-matches.ts'
import { type ShownHit, startOfPassage } from '../../src-shared/notes/search-passage.ts'
import { visibleDecorations } from './visible-decorations.ts'

const setPatterns = StateEffect.define<readonly Highlight[]>()

const patterns = StateField.define<readonly Highlight[]>({
  create: () => [],
  update: (value, { effects }) => effects.find((effect) => effect.is(setPatterns))?.value ?? value,
})

/** `isScrolled`: also scrolls to the passage that the hit's excerpt shows, or else to the first match. */
export function markFound(
  view: EditorView,
  highlights: readonly Highlight[],
  isScrolled: boolean,
  hit: ShownHit | null,
): void {
  if (highlights.length === 0 && view.state.field(patterns).length === 0) return
  const found = isScrolled
    ? placeOf(highlights, view.state.sliceDoc(0, lengthSearched(highlights)), hit)
    : undefined
  const scroll = found === undefined ? [] : [EditorView.scrollIntoView(found, { y: 'center' })]
  view.dispatch({ effects: [setPatterns.of(highlights), ...scroll] })
}

/** A regular expression may be slow, so a match beyond this is not scrolled to. */
const regexTextLengthMax = 200_000

function lengthSearched(patterns: readonly Highlight[]): number | undefined {
  return patterns.every((pattern) => pattern instanceof RegExp) ? undefined : regexTextLengthMax
}

function placeOf(
  patterns: readonly Highlight[],
  text: string,
  hit: ShownHit | null,
): number | undefined {
  const words = patterns.filter((pattern) => pattern instanceof RegExp)
  const passage = hit === null ? null : startOfPassage(text, words, hit)
  return passage ?? (matchesOf(patterns, text)[0] ?? matchesInMarkdown(patterns, text)[0])?.from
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
