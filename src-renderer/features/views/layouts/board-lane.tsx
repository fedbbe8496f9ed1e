import { Ellipsis } from 'lucide-react'
import { type PointerEvent, useCallback, useRef } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { IconButton } from '../../../ui/button.tsx'
import { whereForLink } from '../../../workspace/open-options.ts'
import { useCellPorts } from '../cells/cell-ports.ts'
import { rowKey } from '../cells/cell-text.ts'
import { Adder } from './adder.tsx'
import { CardContent } from './card.tsx'
import { groupName } from './group-line.tsx'
import { LaneHead } from './lane-controls.tsx'
import type { Lane } from './lanes.ts'
import type { LayoutProps } from './layout-props.ts'
import type { BoardModel, BoardPosition } from './use-board.ts'
import { useWindow } from './use-window.ts'

const readOnly = t('This view can’t be changed here.')

interface BoardLaneProps extends LayoutProps {
  readonly board: BoardModel
  readonly at: number
  /** The id of the text that explains the keys. */
  readonly helpId: string
  readonly onPress: (press: PointerEvent<HTMLElement>, position: BoardPosition) => void
  readonly onMenu: (card: Element, position: BoardPosition, point?: React.MouseEvent) => void
}

/** Of its cards and its button, only the one at the board's cursor is a tab stop. */
export function BoardLane(props: BoardLaneProps) {
  const { view, result, actions, board, at, helpId, onPress, onMenu } = props
  const { columns, options, groupBy } = result
  const { open } = useCellPorts()
  const lane = board.lanes[at] as Lane
  const cards = board.cards[at] ?? []
  const cursor = board.cursor.lane === at ? board.cursor.card : -1
  const scroller = useRef<HTMLDivElement>(null)
  const { items, height, measure } = useWindow(view, {
    scroller,
    count: cards.length,
    estimate: () => 8 + 42 * Math.max(1, columns.length - 1),
    // biome-ignore lint/correctness/useExhaustiveDependencies: `cards` changes with the view's rows
    keyOf: useCallback(
      (index: number) => {
        const row = board.rowOf(cards[index])
        return row === undefined ? String(index) : rowKey(row)
      },
      [cards],
    ),
    kept: [cursor],
    rowsIn: (index) => [cards[index]].filter((card) => typeof card === 'number'),
  })
  const name = groupName(lane.value)
  return (
    // biome-ignore lint/a11y/useSemanticElements: it is no part of a form
    <div className="lane" role="group" aria-label={name}>
      <LaneHead board={board} at={at} hold={view.hold} />
      <div ref={scroller} className="lane-cards" tabIndex={-1}>
        <ul className="rows-window" style={{ height }}>
          {items.map(({ key, index, start, size }) => {
            const row = board.rowOf(cards[index])
            const position = { lane: at, card: index }
            const follow = (event: React.MouseEvent): void => {
              if (row && event.button < 2) open(row.target, whereForLink(event.nativeEvent))
            }
            return (
              <li
                key={key}
                ref={measure}
                className="rows-line"
                aria-posinset={index + 1}
                aria-setsize={cards.length}
                data-index={index}
                data-entry={row && rowKey(row)}
                style={{ top: start, height: row ? undefined : size }}
              >
                {/* biome-ignore lint/a11y/useKeyWithClickEvents: the board has the keys */}
                <article
                  className="card"
                  aria-label={row?.name || t('Untitled')}
                  aria-describedby={board.canMove(row) || board.canPlace(row) ? helpId : undefined}
                  aria-busy={row === undefined || undefined}
                  tabIndex={index === cursor ? 0 : -1}
                  onFocus={() => board.moveCursor(position)}
                  onPointerDown={(press) => onPress(press, position)}
                  onClick={follow}
                  onAuxClick={follow}
                  onContextMenu={(event) => {
                    event.preventDefault()
                    onMenu(event.currentTarget, position, event)
                  }}
                >
                  {row && (
                    <CardContent
                      row={row}
                      columns={columns}
                      options={options}
                      without={groupBy?.id}
                    />
                  )}
                  <IconButton
                    className="card-menu"
                    label={t('Actions for “{name}”', { name: row?.name ?? '' })}
                    aria-haspopup="menu"
                    tabIndex={-1}
                    onClick={(event) => {
                      event.stopPropagation()
                      onMenu(event.currentTarget, position)
                    }}
                  >
                    <Ellipsis size={15} aria-hidden />
                  </IconButton>
                </article>
              </li>
            )
          })}
        </ul>
      </div>
      <Adder
        className="lane-new"
        fieldLabel={t('Title of the new card')}
        count={cards.length}
        aria-label={t('New note in “{group}”', { group: name })}
        blocked={actions === null ? readOnly : null}
        tabIndex={cursor === cards.length ? 0 : -1}
        onFocus={() => board.moveCursor({ lane: at, card: cards.length })}
        describe={() => actions?.describeCard(lane) ?? Promise.reject(new Error(readOnly))}
        add={(title, card, id) => actions?.addCard(title, card, id) ?? readOnly}
      >
        {t('New')}
      </Adder>
    </div>
  )
}
