import {
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRow } from '../../../../src-shared/ipc/views.ts'
import { ShowMore } from '../../../ui/button.tsx'
import { rowForKey } from '../../../ui/keys.ts'
import type { MenuItem } from '../../../ui/menu-items.ts'
import { whereFor } from '../../../workspace/open-options.ts'
import { useCellPorts } from '../cells/cell-ports.ts'
import { useCellEditing } from '../cells/use-cell-editing.tsx'
import { BoardLane } from './board-lane.tsx'
import { bringIntoView } from './bring-into-view.ts'
import { dragCard } from './card-drag.ts'
import { groupName } from './group-line.tsx'
import { LaneAdder } from './lane-controls.tsx'
import { lanesShownMax } from './lanes.ts'
import type { LayoutProps } from './layout-props.ts'
import { isMenuKey, linkItems, openingItems, showSections } from './row-menu.ts'
import { type BoardPosition, useBoard } from './use-board.ts'
import { useNoteItems } from './use-note-items.tsx'
import { useWantedWidth } from './use-wanted-width.ts'
import './board.css'

const pageCards = 5
/** In CSS pixels: a comfortable lane with its gap, and the button that adds one. */
const laneWidth = 240
const adderWidth = 130

export function Board(props: LayoutProps) {
  const { view, result, writes } = props
  const { groupBy } = result
  const ports = useCellPorts()
  const noteItems = useNoteItems(view)
  const element = useRef<HTMLDivElement>(null)
  const board = useBoard(props, element)
  const editing = useCellEditing(view, writes)
  const { lanes, cards, cursor } = board
  const helpId = useId()
  const [asked, setAsked] = useState(lanesShownMax)
  const shown = Math.max(asked, cursor.lane + 1)
  useWantedWidth(element, lanes.length * laneWidth + (board.canAdd ? adderWidth : 0))

  const stop = () => element.current?.querySelector<HTMLElement>('.lane [tabindex="0"]') ?? null
  // Read before React changes the page: a card that moves to another lane is a new element.
  const hadFocus = document.activeElement?.closest('.lane')?.parentElement === element.current
  const isToFocus = useRef(false)
  isToFocus.current ||= hadFocus && element.current !== null
  useLayoutEffect(() => {
    const wanted = stop()
    if (!isToFocus.current || wanted === null) return
    isToFocus.current = false
    const { activeElement } = document
    const isElsewhere = activeElement !== document.body && !element.current?.contains(activeElement)
    if (
      isElsewhere ||
      wanted.contains(activeElement) ||
      activeElement?.matches('.lane-cards, .lane-head *, input')
    )
      return
    wanted.focus({ preventScroll: true })
    bringIntoView(wanted)
  })

  // A moved card waits at the top of its lane, until the rows say where it belongs.
  const hadUnwrittenMove = useRef(false)
  useLayoutEffect(() => {
    const card = stop()
    if (hadUnwrittenMove.current && card?.matches(':focus')) bringIntoView(card)
    hadUnwrittenMove.current = board.hasUnwrittenMove
  })

  const accepts = (from: number, to: number): boolean =>
    to !== from && lanes[to]?.written !== undefined
  const moveItems = (row: ViewRow, { lane: from }: BoardPosition): MenuItem[] => {
    const within = element.current
    if (!board.canMove(row) || groupBy === null || within === null) return []
    const items = lanes.slice(0, shown).flatMap(({ value }, to): MenuItem[] => {
      const label = t('Move to “{group}”', { group: groupName(value) })
      return accepts(from, to) ? [{ label, run: () => void board.moveCard(row, to) }] : []
    })
    const editable = editing.editable(row, groupBy, lanes[from]?.value ?? null)
    if (editable === null || editable.isCheckbox) return items
    const onLeave = (step: number | null) => step === null || stop()?.focus({ preventScroll: true })
    const anchor = () => stop()?.querySelector('.card-title') ?? null
    const run = () => editable.edit({ within, anchor, onLeave }, true)
    return [...items, { label: t('New value…'), run }]
  }
  const placeItems = (row: ViewRow, position: BoardPosition): MenuItem[] => {
    const { lane, card } = position
    if (!board.canPlace(row)) return []
    if (row.position === undefined)
      return [{ label: t('Order by hand'), run: () => board.orderByHand() }]
    const isLast = card + 1 === cards[lane]?.length
    return [
      {
        label: t('Move up'),
        isDisabled: card === 0,
        run: () => board.placeCard(position, card - 1),
      },
      { label: t('Move down'), isDisabled: isLast, run: () => board.placeCard(position, card + 2) },
    ]
  }
  const showMenu = (near: Element, position: BoardPosition, point?: MouseEvent): void => {
    const row = board.rowAt(position)
    if (row === undefined) return
    board.moveCursor(position)
    const links = linkItems(near.closest('.card') ?? near, row)
    showSections(
      near,
      [
        moveItems(row, position),
        placeItems(row, position),
        openingItems(ports, row),
        links,
        noteItems(row),
      ],
      point,
    )
  }
  const press = (event: PointerEvent<HTMLElement>, position: BoardPosition): void => {
    const row = board.rowAt(position)
    const canMove = board.canMove(row)
    const canPlace = board.canPlace(row)
    if (row === undefined || !(canMove || canPlace) || element.current === null) return
    dragCard(event, {
      board: element.current,
      card: event.currentTarget,
      hold: view.hold,
      accepts: (to) => (to === position.lane ? canPlace : canMove && accepts(position.lane, to)),
      places: (to) => to === position.lane || row.position !== undefined,
      drop: (to, gap) =>
        to === position.lane ? board.placeCard(position, gap) : void board.moveCard(row, to, gap),
    })
  }
  /** Returns whether the key was used. */
  const runKey = (event: KeyboardEvent): boolean => {
    const { key, shiftKey, altKey, ctrlKey, metaKey } = event
    const target = event.target as Element
    const row = board.rowAt(cursor)
    const step = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0
    const down = rowForKey(key, cursor.card, (cards[cursor.lane]?.length ?? 0) + 1, pageCards)
    if (target.closest('.lane') === null || target.closest('.lane-head, input') !== null)
      return false
    if (key === 'Enter' && target.matches('.card')) {
      if (row !== undefined) ports.open(row.target, whereFor(event))
    } else if (isMenuKey(event) || (key === ' ' && target.matches('.card')))
      showMenu(target, cursor)
    else if (altKey || ctrlKey || metaKey) return false
    else if (shiftKey && key === 'ArrowUp') board.placeCard(cursor, cursor.card - 1)
    else if (shiftKey && key === 'ArrowDown') board.placeCard(cursor, cursor.card + 2)
    else if (down !== undefined) board.moveCursor({ ...cursor, card: down })
    else if (step === 0) return false
    else if (shiftKey) {
      let to = cursor.lane + step
      while (lanes[to] !== undefined && !accepts(cursor.lane, to)) to += step
      if (board.canMove(row)) void board.moveCard(row, to)
    } else {
      const lane = cursor.lane + step
      const count = cards[lane]?.length
      if (count !== undefined)
        board.moveCursor({ lane, card: Math.max(0, Math.min(cursor.card, count - 1)) })
    }
    return true
  }
  return (
    <>
      {groupBy?.property === null ? (
        <p className="rows-hint">
          {t('Cards can’t be moved, because “{name}” isn’t a property that can be set.', {
            name: groupBy.title,
          })}
        </p>
      ) : null}
      <p id={helpId} hidden>
        {t('Shift with an arrow key moves the card. Space opens its menu.')}
      </p>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keys come from its cards */}
      <div
        ref={element}
        className="rows-scroller rows-board"
        onKeyDown={(event) => {
          if (!runKey(event)) return
          event.preventDefault()
          event.stopPropagation()
        }}
      >
        {lanes.slice(0, shown).map(({ key }, at) => (
          <BoardLane
            key={key}
            {...props}
            board={board}
            at={at}
            helpId={helpId}
            onPress={press}
            onMenu={showMenu}
          />
        ))}
        {board.canAdd && lanes.length <= shown ? <LaneAdder board={board} /> : null}
        <ShowMore count={lanes.length - shown} onClick={() => setAsked(shown + lanesShownMax)} />
      </div>
    </>
  )
}
