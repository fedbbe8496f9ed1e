import { Ellipsis } from 'lucide-react'
import type { MouseEvent, PointerEvent } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { useNotices } from '../../../ui/announce.ts'
import { classes, IconButton } from '../../../ui/button.tsx'
import { formatNumber } from '../../../ui/number-format.ts'
import { Adder } from './adder.tsx'
import { dragCard } from './card-drag.ts'
import { GroupValue, groupName } from './group-line.tsx'
import type { Lane } from './lanes.ts'
import { showSections } from './row-menu.ts'
import type { BoardModel } from './use-board.ts'

interface LaneHeadProps {
  readonly board: BoardModel
  readonly at: number
  readonly hold: () => () => void
}

/** A lane's heading, which is dragged to move the lane. Its button is a tab stop in the cursor's lane. */
export function LaneHead({ board, at, hold }: LaneHeadProps) {
  const lane = board.lanes[at] as Lane
  const count = board.cards[at]?.length ?? 0
  const canMove = board.canArrange && lane.written !== undefined
  const showMenu = (near: Element, point?: MouseEvent): void => {
    const moveItem = (label: string, to: number) => ({
      label,
      isDisabled: board.lanes[to] === undefined,
      run: () => board.moveLane(at, to),
    })
    const moves = [moveItem(t('Move left'), at - 1), moveItem(t('Move right'), at + 1)]
    const remove = {
      label: t('Remove column'),
      isDisabled: count > 0,
      run: () => board.removeLane(lane),
    }
    showSections(near, [moves, board.isOptional(lane) ? [remove] : []], point)
  }
  const press = (event: PointerEvent<HTMLElement>): void => {
    const within = event.currentTarget.closest<HTMLElement>('.rows-board')
    if (within === null) return
    dragCard(event, {
      board: within,
      card: event.currentTarget,
      hold,
      accepts: (to) => to !== at,
      drop: (to) => board.moveLane(at, to),
    })
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: its button has the same menu
    <div
      className={classes('lane-head', canMove && 'is-movable')}
      onPointerDown={canMove ? press : undefined}
      onContextMenu={(event) => {
        event.preventDefault()
        if (canMove) showMenu(event.currentTarget, event)
      }}
    >
      <GroupValue value={lane.value} />
      <span className="rows-count">{formatNumber(count)}</span>
      {canMove ? (
        <IconButton
          className="lane-menu"
          label={t('Options of the column “{name}”', { name: groupName(lane.value) })}
          aria-haspopup="menu"
          tabIndex={board.cursor.lane === at ? undefined : -1}
          onClick={(event) => showMenu(event.currentTarget)}
        >
          <Ellipsis size={15} aria-hidden />
        </IconButton>
      ) : null}
    </div>
  )
}

export function LaneAdder({ board }: { readonly board: BoardModel }) {
  const notices = useNotices()
  return (
    <Adder
      className="lane-adder"
      fieldLabel={t('Column name')}
      count={board.lanes.length}
      describe={async () => ({ kind: 'other', label: t('Column name') }) as const}
      add={(value) => {
        const error = board.addLane(value)
        notices.report(error)
        return error
      }}
    >
      {t('Add column')}
    </Adder>
  )
}
