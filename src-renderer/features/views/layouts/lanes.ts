/** The columns of a board, called lanes to tell them from a view's columns. */

import type { Cell, ViewGroup, ViewResult, ViewRow } from '../../../../src-shared/ipc/views.ts'
import type {
  PropertyChange,
  PropertyValue,
} from '../../../../src-shared/properties/property-change.ts'
import { draftOf } from '../cells/cell-draft.ts'
import type { Write } from '../cells/cell-writes.ts'
import { groupKey } from './lines.ts'

export interface Lane extends Pick<ViewGroup, 'value' | 'offset' | 'count'> {
  readonly key: string
  /** Undefined: no card can be moved here. */
  readonly written: ViewGroup['written']
  /** Its position in the result's groups. Null: it has no rows. */
  readonly group: number | null
}

const noValue = groupKey(null)

export function emptyLane(value: Cell, written: Lane['written']): Lane {
  return { key: groupKey(value), value, written, group: null, offset: 0, count: 0 }
}

/**
 * A lane for each group, one for no value, and both of a checkbox. A lane of `before` whose last card has left stays behind its
 * former neighbor.
 */
export function lanesOf(
  { groups, groupBy }: Pick<ViewResult, 'groups' | 'groupBy'>,
  before: readonly Lane[],
): readonly Lane[] {
  const lanes = groups.map(({ value, written, offset, count }, group): Lane => {
    const key = groupKey(value)
    return { key, value, written: key === noValue ? null : written, group, offset, count }
  })
  const keys = new Set(lanes.map(({ key }) => key))
  const add = (lane: Lane, at: number): void => {
    if (!keys.has(lane.key)) lanes.splice(at, 0, lane)
    keys.add(lane.key)
  }
  add(emptyLane(null, null), lanes.length)
  for (const [at, { key, value, written }] of before.entries()) {
    if (keys.has(key)) continue
    const neighbor = before[at - 1]?.key
    add(emptyLane(value, written), lanes.findIndex((lane) => lane.key === neighbor) + 1)
  }
  if (groupBy?.type === 'checkbox') {
    add(emptyLane(false, false), 0)
    add(emptyLane(true, true), lanes.findIndex(({ value }) => value === false) + 1)
  }
  return lanes
}

/**
 * The property change that moves a card into the lane of this value. A lane shows a time in the local zone, whichever zone the note
 * uses.
 */
export function changeFor(value: Cell, written: PropertyValue): PropertyChange {
  const isLocalTime = draftOf(value, { type: 'text' })?.type === 'datetime'
  return isLocalTime
    ? { kind: 'set', value: written, isLocalTime }
    : { kind: 'set', value: written }
}

/** The write that gives a card its number in an order by hand. An attachment can have none. */
export function numberWrite(
  { target }: ViewRow,
  property: string,
  value: number | string,
  done: string,
): readonly Write[] {
  if (target?.kind !== 'note') return []
  const change = { kind: 'set', value, isText: typeof value === 'string' } as const
  return [{ id: target.id, property, change, shown: value, draft: null, done, keepsDate: true }]
}

/** An optimistic move of a card, kept until the view's rows reflect it. */
export interface Move {
  /** With its new `position`, in an order by hand. */
  readonly row: ViewRow
  /** The key of its new lane. */
  readonly to: string
  readonly isWritten: boolean
}

/** A position among the view's rows, or a row that has been moved here. */
export type Card = number | ViewRow

/** `indexOf`: where the view has a row now; -1 if it is not loaded. */
export function cardsIn(
  { key, offset, count }: Lane,
  moves: readonly Pick<Move, 'row' | 'to'>[],
  indexOf: (row: ViewRow) => number,
  rowAt: (index: number) => ViewRow | undefined = () => undefined,
): readonly Card[] {
  const placed = moves.map((move) => ({ ...move, index: indexOf(move.row) }))
  const moved = placed.filter(
    ({ row, to, index }) =>
      to !== key || index < offset || index >= offset + count || row.position !== undefined,
  )
  const gone = new Set(moved.map(({ index }) => index))
  const own = Array.from({ length: count }, (_, at) => offset + at)
  const cards: Card[] = own.filter((index) => !gone.has(index))
  for (const { row } of moved.filter(({ to }) => to === key).reverse()) {
    const isAbove = (card: Card): boolean => {
      const { position } = (typeof card === 'number' ? rowAt(card) : card) ?? {}
      return position !== undefined && position < (row.position ?? '')
    }
    cards.splice(cards.findLastIndex(isAbove) + 1, 0, row)
  }
  return cards
}

/** More lanes are drawn on request, so many at a time. */
export const lanesShownMax = 30

/** A board with more cards is not numbered for an order by hand, which writes to each. */
export const numberedCardsMax = 2_000
