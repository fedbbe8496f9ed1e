import type { Extension } from '@codemirror/state'
import { Decoration, type EditorView, WidgetType } from '@codemirror/view'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { isSameValue } from '../../../../src-shared/basics/json.ts'
import { inlineQueryOf } from '../../../../src-shared/markdown/inline-query.ts'
import { codeOf } from '../../../editor/preview/code-text.ts'
import { construct } from '../../../editor/preview/construct.ts'
import { isLocked } from '../../../editor/preview/mode.ts'
import { revealingRanges } from '../../../editor/preview/revealing.ts'
import { isViewFence, viewDrawer, viewLanguageOf } from '../../../editor/preview/view-fence.ts'
import { enterOnClick, PropsWidget } from '../../../editor/preview/widgets.ts'
import { noteOf } from '../../../session/note-of.ts'
import { fenceIdAt, fenceIds } from './fence-ids.ts'
import { isSelected, showsYaml, spanOf } from './fence-span.ts'
import { heightKeyOf, mountOf, type Origin, type ViewContext, viewElement } from './view-element.ts'
import { heightOf } from './view-heights.ts'

/** A view in the editor. It follows its file and its notes by itself, so only a change of its fence concerns the editor. */
export class ViewWidget extends WidgetType {
  readonly #placement: ViewContext
  readonly #isSelected: boolean
  #height: number | undefined

  constructor(placement: ViewContext, isSelected = false) {
    super()
    this.#placement = placement
    this.#isSelected = isSelected
  }

  override eq(other: ViewWidget): boolean {
    const mine = this.#placement
    const theirs = other.#placement
    return (
      this.#isSelected === other.#isSelected &&
      mine.note === theirs.note &&
      isSameView(mine.origin, theirs.origin) &&
      (mine.origin.kind !== 'file' || isSameValue(mine.origin, theirs.origin)) &&
      (mine.origin.kind !== 'fence' ||
        theirs.origin.kind !== 'fence' ||
        (mine.origin.source === theirs.origin.source &&
          mine.origin.isLocked === theirs.origin.isLocked))
    )
  }

  override get estimatedHeight(): number {
    this.#height ??= heightOf(heightKeyOf(this.#placement))
    return this.#height
  }

  override toDOM(view: EditorView): HTMLElement {
    const element = viewElement(this.#placement, view)
    element.classList.toggle('is-selected', this.#isSelected)
    return element
  }

  override updateDOM(element: HTMLElement): boolean {
    const placement = mountOf(element)?.placement
    if (placement === undefined || !isSameView(placement.get().origin, this.#placement.origin))
      return false
    element.classList.toggle('is-selected', this.#isSelected)
    queueMicrotask(() => placement.set(this.#placement))
    return true
  }
}

function isSameView(one: Origin, other: Origin): boolean {
  if (one.kind === 'fence' && other.kind === 'fence')
    return one.fence === other.fence && one.language === other.language
  return (
    one.kind === 'file' &&
    other.kind === 'file' &&
    one.path === other.path &&
    one.view === other.view
  )
}

class ValueWidget extends PropsWidget<{ source: string; note: NoteId | null }> {
  override toDOM(view: EditorView): HTMLElement {
    const { source, note } = this.props
    const element = viewElement(
      { origin: { kind: 'quoted', source, language: 'inline' }, note },
      view,
    )
    enterOnClick(view, element, () => {
      const at = view.posAtDOM(element)
      // The cursor goes before the closing backtick.
      return view.state.sliceDoc(at, view.state.doc.lineAt(at).to).indexOf('`', 1)
    })
    return element
  }
}

/** Draws an inline query as its value, unless the cursor touches it. */
export const inlineValues: Extension = construct.of({
  nodes: ['InlineCode'],
  inline: (node, draw) => {
    const source = inlineQueryOf(node, draw.text)
    if (source === null || draw.isRevealed(node.from, node.to)) return
    draw.replace(node.from, node.to, new ValueWidget({ source, note: noteOf(draw.state) }))
  },
})

/** Draws a fence as its view: instead of the source, or below it while the cursor is inside. */
export const viewFences: Extension = [
  fenceIds,
  construct.of({
    nodes: ['FencedCode'],
    // In a quote or a list the view stands in the fence's first line, which is then no code.
    inline: (node, draw) => {
      if (
        node.parent?.type.isTop ||
        draw.mode === 'source' ||
        showsYaml(spanOf(draw.state.doc, node), revealingRanges(draw.state)) ||
        !isViewFence(node, draw.text)
      )
        return
      draw.eachLine(node.from, node.from, ({ classes }) => {
        for (const name of classes) if (/^md-(?:code|fence)/.test(name)) classes.delete(name)
      })
    },
    block: (node, draw) => {
      const language = viewLanguageOf(node, draw.text)
      if (language === null) return
      const source = codeOf(draw.text, node)
      const fence = fenceIdAt(draw.state, node.from)
      const origin = {
        kind: 'fence',
        source,
        language,
        fence,
        isLocked: isLocked(draw.state),
      } as const
      const span = spanOf(draw.state.doc, node)
      const ranges = revealingRanges(draw.state)
      const isChosen = ranges.some((range) => isSelected(span, range))
      const widget = new ViewWidget({ origin, note: noteOf(draw.state) }, isChosen)
      if (!showsYaml(span, ranges)) return draw.replace(node, widget)
      // A block also in a quote or a list: the line of the closing mark has a fixed height.
      const below = Decoration.widget({ widget, block: true, side: 1 })
      return draw.add(below, draw.state.doc.lineAt(node.to).to)
    },
  }),
  viewDrawer.of((source, note, language) =>
    viewElement({ origin: { kind: 'quoted', source, language }, note }, null),
  ),
]
