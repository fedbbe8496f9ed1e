/** The state of one canvas in a tab. Every change goes into its text at once; only a drag is held back until it ends. */

import {
  type Canvas,
  canvasLengthMax,
  emptyCanvas,
  type Item,
  readCanvas,
  writeCanvas,
} from '../../../src-shared/canvas/canvas.ts'
import { kindOf } from '../../../src-shared/canvas/cards.ts'
import {
  adding,
  type Change,
  copyOf,
  placing,
  removing,
  roundBox,
  type Selection,
  selectionOf,
  shiftNodes,
} from '../../../src-shared/canvas/edits.ts'
import { freePlace } from '../../../src-shared/canvas/free-place.ts'
import {
  around,
  type Box,
  boxOf,
  cardSize,
  centerOf,
  type Point,
  type Side,
  sideTowards,
} from '../../../src-shared/canvas/geometry.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Size } from '../../editor/media/picture-sizes.ts'
import { createStore } from '../../ui/store.ts'
import type { DataText } from '../../workspace/data-text/data-text.ts'

export const gridStep = 20
export const cardSizeMin = 40
const fileCardSize = { width: 360, height: 320 } as const
const groupSize = { width: 480, height: 320 } as const

/** A node or an edge. */
export interface Part {
  readonly of: keyof Selection
  readonly id: string
}

export interface BoardState {
  readonly selection: Selection
  /** Whose text or label is being typed. */
  readonly edited: Part | null
  /** The boxes that a drag has changed so far. */
  readonly dragged: ReadonlyMap<string, Partial<Box>>
}

export interface End {
  readonly node: Item
  /** Absent: the one that faces the other end. */
  readonly side?: Side | undefined
}

export type Board = ReturnType<typeof createBoard>

export function only({ of, id }: Part): Selection {
  return of === 'nodes' ? selectionOf([id]) : selectionOf([], [id])
}

export function createBoard(dataText: DataText, notify: (text: string) => void) {
  const state = createStore<BoardState>({
    selection: selectionOf([]),
    edited: null,
    dragged: new Map(),
  })
  let read: { readonly text: string | null; readonly canvas: Canvas | null } | undefined
  /** A card that was deleted elsewhere while it is typed in. It stays on the screen, and the next key brings it back. */
  let kept: Item | undefined

  /** Null: the text is not there, or is no canvas. */
  const readStored = (): Canvas | null => {
    const text = dataText.get()
    const { edited } = state.get()
    const isEdited = ({ id }: Item): boolean => edited?.of === 'nodes' && edited.id === id
    if (read?.text === text && (kept === undefined || isEdited(kept))) {
      // Equal strings are compared at once only if they are the same one.
      read = { text, canvas: read.canvas }
      return read.canvas
    }
    const fresh = text === null ? null : readCanvas(text)
    kept = fresh?.nodes.some(isEdited) ? undefined : read?.canvas?.nodes.find(isEdited)
    read = { text, canvas: fresh && kept ? adding([kept])(fresh) : fresh }
    return read.canvas
  }
  const canvas = (): Canvas => readStored() ?? emptyCanvas
  const change = (edit: Change, gesture: object = {}): boolean => {
    const before = readStored()
    if (before === null) return false
    const after = edit(before)
    // A gesture without effect must not rewrite a file that has another layout.
    if (isWrittenAlike(before.nodes, after.nodes) && isWrittenAlike(before.edges, after.edges))
      return true
    const text = writeCanvas(after)
    // A merge may have taken it beyond the limit, and the user must be able to shorten it.
    if (text.length > Math.max(canvasLengthMax, dataText.get()?.length ?? 0)) {
      notify(t('This change would make the canvas too large.'))
      return false
    }
    read = { text, canvas: after }
    dataText.write(text, gesture)
    return true
  }
  const selected = (of: keyof Selection): readonly Item[] =>
    canvas()[of].filter(({ id }) => state.get().selection[of].has(id))
  const add = (nodes: readonly Item[], edges: readonly Item[] = []): void => {
    const [first] = nodes
    if (first === undefined || !change(adding(nodes, edges))) return
    const isTyped = kindOf(first) === 'group' || first.text === ''
    state.merge({
      selection: selectionOf(nodes.map(({ id }) => id)),
      edited: isTyped ? { of: 'nodes', id: first.id } : null,
    })
  }
  /** Centered at the point, or as near to it as there is room. */
  const freeBox = (at: Point, size: Size): Box => {
    const snap = (value: number): number => Math.round(value / gridStep) * gridStep
    const x = snap(at.x - size.width / 2)
    const y = snap(at.y - size.height / 2)
    return freePlace(canvas().nodes, { x, y, ...size }, 2 * gridStep)
  }
  return {
    state,
    dataText,
    readStored,
    canvas,
    change,
    selected,
    select: (selection: Selection): void => state.merge({ selection }),
    addText: (at: Point, text = '', from?: End): void => {
      const node = newItem({ type: 'text', text, ...freeBox(at, cardSize) })
      add([node], from === undefined ? [] : [newEdge(from, { node })])
    },
    addFiles: (at: Point, files: readonly string[], size: Size = fileCardSize): void => {
      const step = size.width + gridStep
      const rest = (files.length - 1) * step
      const row = freeBox({ ...at, x: at.x + rest / 2 }, { ...size, width: size.width + rest })
      const boxAt = (index: number): Box => ({ x: row.x + index * step, y: row.y, ...size })
      const nodes = files.map((file, index) => newItem({ type: 'file', file, ...boxAt(index) }))
      // Typing goes on, or else its next keys would act on the new cards.
      if (state.get().edited === null) add(nodes)
      else change(adding(nodes, []))
    },
    /** `cards` has at least one node. */
    addCopies: (at: Point, cards: Canvas): void => {
      const { x, y, ...size } = around(cards.nodes.map(boxOf), 0)
      const box = freeBox(at, size)
      const { nodes, edges } = copyOf(cards, { x: box.x - x, y: box.y - y }, newId)
      if (change(adding(nodes, edges)))
        state.merge({ selection: selectionOf(nodes.map(({ id }) => id)) })
    },
    /** Around the selected cards, if there are any. */
    addGroup: (at: Point): void => {
      const boxes = selected('nodes').map(boxOf)
      const box = boxes.length === 0 ? freeBox(at, groupSize) : around(boxes, gridStep)
      add([newItem({ type: 'group', ...roundBox(box) })])
    },
    connect: (from: End, to: End): void => void change(adding([], [newEdge(from, to)])),
    removeSelected: (): void => void change(removing(state.get().selection)),
    moveSelected: (by: Point, gesture: object): void =>
      void change(placing(shiftNodes(canvas(), state.get().selection.nodes, by)), gesture),
    growSelected: (by: Point, gesture: object): void => {
      const sizes = selected('nodes').map((node) => {
        const { width, height } = boxOf(node)
        const size = {
          width: Math.max(cardSizeMin, width + by.x),
          height: Math.max(cardSizeMin, height + by.y),
        }
        return [node.id, size] as const
      })
      change(placing(new Map(sizes)), gesture)
    },
    drag: (dragged: BoardState['dragged']): void => state.merge({ dragged }),
    endDrag: (): void => {
      change(placing(state.get().dragged))
      state.merge({ dragged: new Map() })
    },
  }
}

function isWrittenAlike(one: readonly Item[], other: readonly Item[]): boolean {
  return (
    one.length === other.length &&
    one.every(
      (item, at) => item === other[at] || JSON.stringify(item) === JSON.stringify(other[at]),
    )
  )
}

function newId(): string {
  return crypto.getRandomValues(new Uint8Array(8)).toHex()
}

function newItem(fields: object): Item {
  return { id: newId(), ...fields }
}

function newEdge(from: End, to: End): Item {
  const sideOf = ({ node, side }: End, other: End): Side =>
    side ?? sideTowards(boxOf(node), centerOf(boxOf(other.node)))
  return newItem({
    fromNode: from.node.id,
    fromSide: sideOf(from, to),
    toNode: to.node.id,
    toSide: sideOf(to, from),
  })
}
