import { type Extension, RangeSetBuilder, StateEffect, StateField } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  EditorView,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view'
import { readQuery, wantedWords } from '../../../src-shared/notes/query.ts'

/** Highlights the terms of the list's search in the open note. */
export function foundMarks(): Extension {
  return [patterns, marks]
}

const setPatterns = StateEffect.define<readonly RegExp[]>()

const patterns = StateField.define<readonly RegExp[]>({
  create: () => [],
  update: (value, { effects }) => effects.find((effect) => effect.is(setPatterns))?.value ?? value,
})

/** `isScrolled`: also scrolls to the first match. */
export function markFound(view: EditorView, query: string, isScrolled: boolean): void {
  const words = wantedWords(readQuery(query))
  if (words.length === 0 && view.state.field(patterns).length === 0) return
  const found = isScrolled ? matchesOf(words, view.state.doc.toString())[0] : undefined
  const scroll = found === undefined ? [] : [EditorView.scrollIntoView(found.from, { y: 'center' })]
  view.dispatch({ effects: [setPatterns.of(words), ...scroll] })
}

interface Match {
  readonly from: number
  readonly to: number
}

/** Sorted by position. Of overlapping matches, the first is kept. */
export function matchesOf(words: readonly RegExp[], text: string): readonly Match[] {
  const all = words.flatMap((word) =>
    [...text.matchAll(new RegExp(word, 'giu'))].map(({ index, 0: { length } }) => {
      return { from: index, to: index + length }
    }),
  )
  let end = 0
  return all
    .sort((a, b) => a.from - b.from || b.to - a.to)
    .filter(({ from, to }) => {
      const isFree = from >= end && to > from
      if (isFree) end = to
      return isFree
    })
}

const mark = Decoration.mark({ class: 'found-mark' })

const marks = ViewPlugin.fromClass(
  class {
    decorations: DecorationSet
    constructor(view: EditorView) {
      this.decorations = decorate(view)
    }
    update({ docChanged, viewportChanged, startState, state, view }: ViewUpdate): void {
      const isOther = startState.field(patterns) !== state.field(patterns)
      if (docChanged || viewportChanged || isOther) this.decorations = decorate(view)
    }
  },
  { decorations: (plugin) => plugin.decorations },
)

function decorate({ state, visibleRanges }: EditorView): DecorationSet {
  const words = state.field(patterns)
  const builder = new RangeSetBuilder<Decoration>()
  if (words.length === 0) return builder.finish()
  for (const { from, to } of visibleRanges) {
    for (const match of matchesOf(words, state.sliceDoc(from, to))) {
      builder.add(from + match.from, from + match.to, mark)
    }
  }
  return builder.finish()
}
