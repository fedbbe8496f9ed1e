import type { PointerEvent } from 'react'
import { dragFrom, liftCard, scrollNearEdge } from '../../../ui/drag.ts'

interface CardDrag {
  readonly board: HTMLElement
  readonly card: HTMLElement
  /** Keeps the cards in place, until the returned function is called. */
  hold(): () => void
  accepts(lane: number): boolean
  drop(lane: number): void
}

/** A copy of the card, or of a lane's heading, follows the pointer, and the lane under it is marked. */
export function dragCard(
  press: PointerEvent,
  { board, card, hold, accepts, drop }: CardDrag,
): void {
  // A finger scrolls, and has the menu.
  if (press.pointerType === 'touch') return
  dragFrom(press, () => {
    const release = hold()
    const lifted = liftCard(card, press)
    const lanes = [...board.querySelectorAll<HTMLElement>('.lane')]
    let target = -1
    const mark = (lane: number): void => {
      target = lane
      for (const [at, each] of lanes.entries()) each.toggleAttribute('data-target', at === lane)
    }
    return {
      move: (x, y) => {
        lifted.move(x, y)
        const area = board.getBoundingClientRect()
        if (y < area.top || y > area.bottom) return mark(-1)
        scrollNearEdge(board, x)
        const under = lanes.findIndex((lane) => {
          const box = lane.getBoundingClientRect()
          return x >= Math.max(box.left, area.left) - 6 && x <= Math.min(box.right, area.right) + 6
        })
        mark(under >= 0 && accepts(under) ? under : -1)
      },
      end: (isDropped) => {
        if (isDropped && target >= 0) drop(target)
        mark(-1)
        lifted.end()
        release()
      },
    }
  })
}
