/**
 * Draws other devices' cursors and selections in separate layers, so that the text's DOM, typing and IME composition are not
 * affected. Between updates from the main process, the positions are mapped through the edits.
 */

import {
  EditorSelection,
  type EditorState,
  type Extension,
  StateEffect,
  StateField,
  Transaction,
} from '@codemirror/state'
import { type EditorView, type LayerMarker, layer, RectangleMarker } from '@codemirror/view'
import type { Present } from '../../src-shared/ipc/contract.ts'
import { sendableUpdates } from '../session/collab.ts'
import { element } from './preview/widgets.ts'

export interface OtherCursor {
  readonly id: string
  readonly name: string
  readonly anchor: number
  readonly head: number
}

export const setOthers = StateEffect.define<readonly OtherCursor[]>()

export const otherCursors = StateField.define<readonly OtherCursor[]>({
  create: () => [],
  update: (before, transaction) => {
    for (const effect of transaction.effects) if (effect.is(setOthers)) return effect.value
    if (!transaction.docChanged || before.length === 0) return before
    // A remote insertion at a cursor is usually typed by its owner, so the cursor advances. A local one leaves it in place.
    const side = transaction.annotation(Transaction.remote) === true ? 1 : -1
    const move = (at: number) => transaction.changes.mapPos(at, side)
    return before.map((each) => ({ ...each, anchor: move(each.anchor), head: move(each.head) }))
  },
})

/** How many colors there are; the same device has the same one in every window. */
const colorCount = 4

function colorOf(id: string): number {
  return [...id].reduce((sum, digit) => sum + digit.charCodeAt(0), 0) % colorCount
}

class Caret extends RectangleMarker {
  readonly #cursor: OtherCursor

  constructor(at: RectangleMarker, cursor: OtherCursor) {
    super(`cm-other-caret other-${colorOf(cursor.id)}`, at.left, at.top, null, at.height)
    this.#cursor = cursor
  }

  override draw(): HTMLDivElement {
    const caret = super.draw()
    caret.append(element('span', 'cm-other-name', this.#cursor.name))
    return caret
  }

  override eq(other: RectangleMarker): boolean {
    return super.eq(other) && other instanceof Caret && other.#cursor.name === this.#cursor.name
  }

  override update(element: HTMLElement, before: RectangleMarker): boolean {
    const isSame = before instanceof Caret && before.#cursor.name === this.#cursor.name
    return isSame && super.update(element, before)
  }
}

function carets(view: EditorView): readonly LayerMarker[] {
  return view.state.field(otherCursors).flatMap((cursor) => {
    const [at] = RectangleMarker.forRange(view, '', EditorSelection.cursor(cursor.head))
    return at === undefined ? [] : [new Caret(at, cursor)]
  })
}

function selections(view: EditorView): readonly LayerMarker[] {
  return view.state.field(otherCursors).flatMap(({ id, anchor, head }) => {
    if (anchor === head) return []
    const range = EditorSelection.range(anchor, head)
    return RectangleMarker.forRange(view, `cm-other-selection other-${colorOf(id)}`, range)
  })
}

export function othersLayer(): Extension {
  const update: Parameters<typeof layer>[0]['update'] = ({ startState, state, docChanged }) =>
    docChanged || startState.field(otherCursors) !== state.field(otherCursors)
  return [
    otherCursors,
    layer({ above: true, class: 'cm-other-carets', update, markers: carets }),
    layer({ above: false, class: 'cm-other-selections', update, markers: selections }),
  ]
}

/** Maps cursors from the main process's text to the editor's text, which also has the unconfirmed steps. */
export function onScreen(state: EditorState, present: readonly Present[]): readonly OtherCursor[] {
  const steps = sendableUpdates(state)
  const move = (from: number): number => {
    let at = from
    for (const { changes } of steps) at = changes.mapPos(Math.min(at, changes.length), -1)
    return Math.min(at, state.doc.length)
  }
  return present.flatMap(({ id, name, cursors }) =>
    cursors.map(({ anchor, head }) => ({ id, name, anchor: move(anchor), head: move(head) })),
  )
}

/** Our own cursors in the main process's text. */
export function inMainText(state: EditorState, limit: number) {
  const steps = sendableUpdates(state).toReversed()
  const move = (from: number): number => {
    let at = from
    for (const { changes } of steps) at = changes.invertedDesc.mapPos(at, -1)
    return at
  }
  return state.selection.ranges
    .slice(0, limit)
    .map(({ anchor, head }) => ({ anchor: move(anchor), head: move(head) }))
}
