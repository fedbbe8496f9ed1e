import {
  type EditorState,
  type Extension,
  RangeSetBuilder,
  StateEffect,
  StateField,
  type Text,
  type Transaction,
} from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import { isInsidePair } from '../../src-shared/notes/replicated/splice.ts'
import { type Hidden, hiddenText, mapSpan } from './hidden/hidden-text.ts'
import { element, PropsWidget } from './preview/widgets.ts'

/**
 * Collapses very long lines to their start and the text around each cursor. The browser lays out a line in one step, which takes
 * seconds for a megabyte. The document is unchanged; a click on the placeholder shows more.
 */
export function shortenLines(): Extension {
  return [collapsedLines, gaps, theme]
}

/** All lengths are in UTF-16 units. A longer line is collapsed. */
export const uncollapsedLengthMax = 16_384
/** A selection shows what it holds of a line up to this length. A longer line would stall the window. */
export const selectionShowsLengthMax = 131_072
/** Shown at the start of the line, and on each side of a cursor. */
const contextLength = 2_048
/** Revealed by one click. */
const expandLength = 8_192
/** A cursor closer than this to the edge of a visible range opens a new range. */
const marginLength = 256
/** Maximum number of visible ranges; the oldest collapse again. */
const visibleRangesMax = 12

interface CollapsedLines {
  /** Lines that are longer than `uncollapsedLengthMax`, in order. */
  readonly lines: readonly Span[]
  /** The visible ranges of these lines, besides their starts; newest last. */
  readonly ranges: readonly Span[]
  readonly decorations: DecorationSet
}

const show = StateEffect.define<Span>({ map: mapSpan })

const collapsedLines = StateField.define<CollapsedLines>({
  create: (state) => collapseLines(state, [...longLinesOf(state.doc, 0)], []),
  update: (before, transaction) => {
    const { docChanged, selection, effects, changes, state } = transaction
    const requested = effects.flatMap((effect) => (effect.is(show) ? [effect.value] : []))
    if (!docChanged && selection === undefined && requested.length === 0) return before
    const lines = docChanged ? linesAfter(before.lines, transaction) : before.lines
    if (lines.length === 0)
      return before.lines.length === 0 ? before : collapseLines(state, lines, [])
    const ranges = docChanged
      ? before.ranges.map((range) => mapSpan(range, changes))
      : before.ranges
    const more = requested.map(({ from, to }) => within(lines, from, [0, to - from]))
    return collapseLines(state, lines, [...ranges, ...more])
  },
  provide: (field) => EditorView.decorations.from(field, ({ decorations }) => decorations),
})

/** In a line that no selection shows, the placeholder stands for its text, like a picture for its link. */
const gaps = hiddenText.of((state, range) => {
  const found: Hidden[] = []
  state.field(collapsedLines).decorations.between(range.from, range.to, (from, to) => {
    const kind = state.doc.lineAt(from).length > selectionShowsLengthMax ? 'drawn' : 'shortened'
    const start = Math.max(from, range.from - contextLength)
    const end = Math.min(to, start + selectionShowsLengthMax)
    found.push({ from, to, kind, show: show.of({ from: start, to: end }) })
  })
  return found
})

/** A range around `at`, clamped to its line. */
function within(lines: readonly Span[], at: number, [before, behind]: [number, number]): Span {
  const { from, to } = lines.find((line) => line.from <= at && at <= line.to) ?? {
    from: at,
    to: at,
  }
  return { from: Math.max(from, at - before), to: Math.min(to, at + behind) }
}

/** A line never spans two nodes of the text's tree, so short nodes can be skipped. */
function* longLinesOf(text: Text, offset: number): Generator<Span> {
  if (text.length <= uncollapsedLengthMax) return
  if (text.children === null) return yield* longLines(text.toString(), offset)
  let at = offset
  for (const child of text.children) {
    yield* longLinesOf(child, at)
    at += child.length + 1
  }
}

/** Advances by up to `uncollapsedLengthMax` at a time, so short lines are not visited one by one. */
function longLines(text: string, offset: number): readonly Span[] {
  const found: Span[] = []
  for (let at = 0; at + uncollapsedLengthMax < text.length;) {
    const end = text.lastIndexOf('\n', at + uncollapsedLengthMax)
    if (end >= at) at = end + 1
    else {
      const next = text.indexOf('\n', at + uncollapsedLengthMax)
      const to = next < 0 ? text.length : next
      found.push({ from: offset + at, to: offset + to })
      at = to + 1
    }
  }
  return found
}

function linesAfter(before: readonly Span[], { changes, newDoc }: Transaction): readonly Span[] {
  let lines = before.map((line) => mapSpan(line, changes))
  changes.iterChangedRanges((_fromA, _toA, fromB, toB) => {
    const { from } = newDoc.lineAt(fromB)
    const { to } = newDoc.lineAt(toB)
    const others = lines.filter((line) => line.to < from || line.from > to)
    lines = [...others, ...longLines(newDoc.sliceString(from, to), from)]
  })
  return lines.sort((one, other) => one.from - other.from)
}

function collapseLines(
  state: EditorState,
  lines: readonly Span[],
  known: readonly Span[],
): CollapsedLines {
  const ranges = [...known]
  for (const { head } of state.selection.ranges) {
    const line = lines.find(({ from, to }) => from <= head && head <= to)
    if (line !== undefined && !ranges.some((range) => isWellIn(range, head, line))) {
      ranges.push(within([line], head, [contextLength, contextLength]))
    }
  }
  const retained = ranges.slice(-visibleRangesMax)
  const selected = state.selection.ranges.filter(({ empty }) => !empty)
  const builder = new RangeSetBuilder<Decoration>()
  for (const line of lines) {
    const shown = line.to - line.from > selectionShowsLengthMax ? [] : selected
    for (const { from, to } of gapsIn(line, [...retained, ...shown])) {
      const start = besidePair(state, from)
      const end = besidePair(state, to)
      builder.add(start, end, Decoration.replace({ widget: new Rest({ length: end - start }) }))
    }
  }
  return { lines, ranges: retained, decorations: builder.finish() }
}

function isWellIn(range: Span, at: number, line: Span): boolean {
  const isAfter = at - marginLength >= range.from || range.from <= line.from
  const isBefore = at + marginLength <= range.to || range.to >= line.to
  return range.from <= at && at <= range.to && isAfter && isBefore
}

/** The hidden ranges of a line. Gaps too short to be worth a placeholder stay visible. */
function gapsIn({ from, to }: Span, ranges: readonly Span[]): readonly Span[] {
  const gaps: Span[] = []
  let at = from + contextLength
  const end = { from: to, to }
  for (const range of [...ranges, end].sort((one, other) => one.from - other.from)) {
    const next = Math.min(range.from, to)
    if (next - at > marginLength) gaps.push({ from: at, to: next })
    at = Math.max(at, range.to)
  }
  return gaps
}

/** Never between the halves of a surrogate pair. */
function besidePair(state: EditorState, at: number): number {
  return isInsidePair(state.sliceDoc(at, at + 1), 0) ? at + 1 : at
}

class Rest extends PropsWidget<{ length: number }> {
  override toDOM(view: EditorView): HTMLElement {
    const count = this.props.length
    const text = t('{count, plural, one {# more character} other {# more characters}}', { count })
    const button = element('button', 'cm-restOfLine', text)
    button.type = 'button'
    button.title = t('Show more of this line')
    button.onclick = () => {
      const from = view.posAtDOM(button)
      view.dispatch({ effects: show.of({ from, to: from + expandLength }) })
    }
    return button
  }
}

const theme = EditorView.baseTheme({
  '.cm-restOfLine': {
    margin: '0 0.3em',
    padding: '0 0.6em',
    border: '1px solid var(--line-strong)',
    borderRadius: '999px',
    background: 'var(--surface-code)',
    color: 'var(--ink-soft)',
    font: 'inherit',
    fontSize: '0.84em',
    cursor: 'pointer',
  },
})
