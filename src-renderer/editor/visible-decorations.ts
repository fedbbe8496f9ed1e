import type { Extension, Line, Range, Text } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  EditorView,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view'
import type { Span } from '../../src-shared/markdown/span.ts'

type Decorate = (view: EditorView) => DecorationSet

interface Options {
  readonly isStale?: (update: ViewUpdate) => boolean
  /** What the ranges are for, if not for drawing. */
  readonly facet?: { of(ranges: Decorate): Extension }
}

/** Decorates the visible text, and again when the text or the viewport changes, or when `isStale`. */
export function visibleDecorations(
  decorate: Decorate,
  { isStale, facet = EditorView.decorations }: Options = {},
): Extension {
  const plugin = ViewPlugin.define((view) => ({
    decorations: decorate(view),
    update(update: ViewUpdate): void {
      if (update.docChanged || update.viewportChanged || isStale?.(update))
        this.decorations = decorate(view)
    },
  }))
  return [plugin, facet.of((view) => view.plugin(plugin)?.decorations ?? Decoration.none)]
}

/** Gives each visible line at most one decoration. A line may reach into several visible ranges. */
export function byLine(
  decorate: (line: Line, visible: Span, doc: Text) => Range<Decoration> | null,
): Decorate {
  return ({ state: { doc }, visibleRanges }) => {
    const ranges: Range<Decoration>[] = []
    for (const visible of visibleRanges) {
      for (let at = visible.from; at <= visible.to;) {
        const line = doc.lineAt(at)
        const range = decorate(line, visible, doc)
        if (range !== null && range.from !== ranges.at(-1)?.from) ranges.push(range)
        at = line.to + 1
      }
    }
    return Decoration.set(ranges)
  }
}
