/** A board's lanes with their cards, the card that has the cursor, and moving one. */

import { type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRow } from '../../../../src-shared/ipc/views.ts'
import { numberBetween, positionOf } from '../../../../src-shared/views/hand-order.ts'
import { useFocusIn, usePointedIn } from '../../../ui/held-entries.ts'
import { rowKey } from '../cells/cell-text.ts'
import type { Write } from '../cells/cell-writes.ts'
import { groupName } from './group-line.tsx'
import { type Card, cardsIn, changeFor, type Move, numberWrite } from './lanes.ts'
import type { LayoutProps } from './layout-props.ts'
import { useHandOrder } from './use-hand-order.ts'
import { useLanes } from './use-lanes.ts'
import { useRowsInUse } from './use-rows-in-use.ts'

export interface BoardPosition {
  readonly lane: number
  readonly card: number
}

export type BoardModel = ReturnType<typeof useBoard>

export function useBoard(props: LayoutProps, element: RefObject<HTMLElement | null>) {
  const { view, result, writes } = props
  const { keepLane, ...arrangement } = useLanes(props)
  const { lanes } = arrangement
  const { orderByHand, offerHandOrder } = useHandOrder(props)
  const [moves, setMoves] = useState<readonly Move[]>([])
  // A card that was moved out of the view stays in its new lane for as long as the rows are held.
  if (!view.isHeld && moves.some(({ isWritten }) => isWritten))
    setMoves(moves.filter(({ isWritten }) => !isWritten))
  const hasUnwrittenMove = moves.some(({ isWritten }) => !isWritten)
  const cards = useMemo(() => {
    const places = new Map(
      moves.map(({ row }) => [row, view.indexOf((each) => rowKey(each) === rowKey(row))]),
    )
    return lanes.map((lane) => cardsIn(lane, moves, (row) => places.get(row) ?? -1, view.rowAt))
  }, [lanes, moves, view])
  const rowOf = (card: Card | undefined): ViewRow | undefined =>
    typeof card === 'number' ? view.rowAt(card) : card
  const rowAt = ({ lane, card }: BoardPosition) => rowOf(cards[lane]?.[card])

  const [held, setHeld] = useState<BoardPosition & { key: string | null }>({
    lane: 0,
    card: 0,
    key: null,
  })
  const isUsed = useRef(false)
  const cursor = useMemo((): BoardPosition => {
    const index = held.key === null ? -1 : view.indexOf((row) => rowKey(row) === held.key)
    const isHeld = (card: Card) =>
      typeof card === 'number' ? card === index : rowKey(card) === held.key
    const lane = held.key === null ? -1 : cards.findIndex((each) => each.some(isHeld))
    if (lane >= 0) return { lane, card: cards[lane]?.findIndex(isHeld) ?? 0 }
    const near = Math.min(held.lane, cards.length - 1)
    // One place further down is the lane's own button.
    return { lane: near, card: Math.min(held.card, cards[near]?.length ?? 0) }
  }, [held, cards, view])
  // A card that has left the view hands the cursor to its neighbor.
  const current = rowAt(cursor)
  const key = current === undefined ? null : rowKey(current)
  if (isUsed.current && key !== held.key) setHeld({ ...cursor, key })
  const moveCursor = (position: BoardPosition): void => {
    isUsed.current = true
    const row = rowAt(position)
    setHeld({ ...position, key: row === undefined ? null : rowKey(row) })
  }

  const { follow } = view
  useLayoutEffect(() => follow(held.key), [follow, held.key])
  const pointed = usePointedIn(element)
  const cursorKey = useFocusIn(element) ? key : null
  // The pointer that has dropped a card must not hold it back.
  useRowsInUse(view, {
    pointed: hasUnwrittenMove ? null : pointed,
    edited: null,
    cursor: cursorKey,
  })

  const property = result.groupBy?.property ?? null
  const canMove = (row: ViewRow | undefined): row is ViewRow =>
    property !== null && row?.target?.kind === 'note'
  /** Whether it can go up or down, if need be after the offer of an order by hand. */
  const canPlace = (row: ViewRow | undefined): row is ViewRow =>
    row?.target?.kind === 'note' && (row.position !== undefined || props.actions !== null)
  /** Shows the card in its new place, until the rows do. */
  const writeMove = async (row: ViewRow, to: number, edits: readonly Write[]): Promise<void> => {
    const move = { row, to: lanes[to]?.key ?? '', isWritten: false }
    isUsed.current = true
    setMoves((old) => [...old.filter((each) => rowKey(each.row) !== rowKey(row)), move])
    setHeld({ lane: to, card: 0, key: rowKey(row) })
    await writes.write(...edits)
    setMoves((old) => old.map((each) => (each === move ? { ...move, isWritten: true } : each)))
  }
  /** The row as it is in this gap, and the write that puts it there. Null: the board is not ordered by hand. */
  const numberFor = (row: ViewRow, { lane, card }: BoardPosition, done: string) => {
    const { handOrder } = result.options
    if (handOrder === null || row.position === undefined || row.target?.kind !== 'note') return null
    const above = rowAt({ lane, card: card - 1 })
    const value = numberBetween(above?.position, rowAt({ lane, card })?.position)
    const placed = { ...row, position: positionOf(value, row.target.id) }
    return { placed, edits: numberWrite(row, handOrder, value, done) }
  }
  /** `gap`: the card above which it goes, or the number of cards. */
  const placeCard = ({ lane, card }: BoardPosition, gap: number): void => {
    const row = rowAt({ lane, card })
    const isElsewhere = gap !== card && gap !== card + 1
    if (!canPlace(row) || !isElsewhere || gap < 0 || gap > (cards[lane]?.length ?? 0)) return
    const named = { name: row.name }
    const done = gap < card ? t('Moved “{name}” up.', named) : t('Moved “{name}” down.', named)
    const numbered = numberFor(row, { lane, card: gap }, done)
    if (numbered === null) offerHandOrder({ row, above: rowAt({ lane, card: gap - 1 }) })
    else void writeMove(numbered.placed, lane, numbered.edits)
  }
  /** Without a `gap`, the card keeps its number. */
  const moveCard = async (row: ViewRow, to: number, gap?: number): Promise<void> => {
    const lane = lanes[to]
    if (property === null || row.target?.kind !== 'note' || lane?.written === undefined) return
    const isAlone = ([card, other]: readonly Card[]): boolean => {
      const only = other === undefined ? rowOf(card) : undefined
      return only !== undefined && rowKey(only) === rowKey(row)
    }
    const emptied = lanes[cards.findIndex(isAlone)]
    if (emptied !== undefined) keepLane(emptied)
    const done = t('Moved “{name}” to “{group}”.', { name: row.name, group: groupName(lane.value) })
    const change = changeFor(lane.value, lane.written)
    const numbered = gap === undefined ? null : numberFor(row, { lane: to, card: gap }, done)
    await writeMove(numbered?.placed ?? row, to, [
      { id: row.target.id, property, change, shown: lane.value, draft: null, done },
      ...(numbered?.edits ?? []).map((edit) => ({ ...edit, isImplied: true })),
    ])
  }
  return {
    ...arrangement,
    cards,
    cursor,
    rowOf,
    rowAt,
    moveCursor,
    canMove,
    moveCard,
    canPlace,
    placeCard,
    orderByHand,
    hasUnwrittenMove,
  }
}
