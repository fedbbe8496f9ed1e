/**
 * Shows pictures, audio and video inline at their links; other files get a card with their size and a Save button. The text is
 * unchanged: with the cursor in a link, the user sees and edits its source.
 */
import { syntaxTree } from '@codemirror/language'
import { type EditorState, type Extension, type Range, StateEffect } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  type EditorView,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view'
import { noteOf } from '../session/note-of.ts'
import { type FoundLink, linksShownIn } from './file-links.ts'
import { type FilePorts, FileWidget } from './file-widget.ts'
import { isOnWeb, WebPictureWidget } from './web-picture-widget.ts'

export interface ShownFilesPorts extends FilePorts {
  /** Stores a web picture as a file of this note. */
  keep(address: string): void
}

const looked = StateEffect.define<null>()

export function shownFiles(ports: ShownFilesPorts): Extension {
  return ViewPlugin.fromClass(
    class {
      decorations: DecorationSet
      readonly #unhear: () => void

      constructor(view: EditorView) {
        this.decorations = decorate(view, ports)
        // Deferred: the store may notify during an editor update, when dispatch is not allowed.
        this.#unhear = ports.store.subscribe(() =>
          queueMicrotask(() => {
            if (view.dom.isConnected) view.dispatch({ effects: looked.of(null) })
          }),
        )
      }

      update(update: ViewUpdate): void {
        const isNews = update.transactions.some(({ effects }) => effects.some((e) => e.is(looked)))
        const isParsed = syntaxTree(update.startState) !== syntaxTree(update.state)
        const { docChanged, viewportChanged, selectionSet } = update
        if (docChanged || viewportChanged || selectionSet || isNews || isParsed) {
          this.decorations = decorate(update.view, ports)
        }
      }

      destroy(): void {
        this.#unhear()
      }
    },
    { decorations: (plugin) => plugin.decorations },
  )
}

function decorate(view: EditorView, ports: ShownFilesPorts): DecorationSet {
  const note = noteOf(view.state)
  if (note === null) return Decoration.none
  const { state } = view
  const ranges: Range<Decoration>[] = []
  for (const { from, to } of view.visibleRanges) {
    for (const found of linksShownIn(state, from, to)) {
      const isWeb = found.isShown && isOnWeb(found.link)
      const file = isWeb ? null : ports.store.facts(note, found.link)
      if (file === undefined || (file === null && !isWeb && !isMissing(found))) continue
      const widget = isWeb ? new WebPictureWidget(found, ports) : new FileWidget(found, file, ports)
      const isEdited = state.selection.ranges.some((r) => r.to >= found.from && r.from <= found.to)
      const isWhole =
        found.isShown && (file !== null || isWeb) && !isEdited && !hasBreak(state, found)
      ranges.push(
        isWhole
          ? Decoration.replace({ widget }).range(found.from, found.to)
          : Decoration.widget({ widget, side: 1 }).range(found.to),
      )
    }
  }
  return Decoration.set(ranges, true)
}

/** Whether an unresolved link counts as a missing file: only embeds with a local path do. */
function isMissing({ isShown, link }: FoundLink): boolean {
  return isShown && !/^(?:[a-z][a-z0-9+.-]+:|\/\/|#)/i.test(link)
}

function hasBreak(state: EditorState, { from, to }: FoundLink): boolean {
  return state.doc.lineAt(from).to < to
}
