import type { PointerEvent } from 'react'
import { dragFrom, liftCard, scrollNearEdge } from '../../../ui/drag.ts'

interface CardDrag {
  readonly board: HTMLElement
  readonly card: HTMLElement
  /** Keeps the cards in place, until the returned function is called. */
  hold(): () => void
  accepts(lane: number): boolean
  /** Whether the card gets the place within this lane where it is dropped. */
  places?(lane: number): boolean
  /** `gap`: the card above which it was dropped, or the number of cards. */
  drop(lane: number, gap: number): void
}

/** The gap at this height, and the drawn card that it is beside. */
function gapAt(lane: HTMLElement, y: number) {
  const lines = [...lane.querySelectorAll<HTMLElement>('.rows-line')]
  const below = lines.find((line) => {
    const { top, height } = line.getBoundingClientRect()
    return y < top + height / 2
  })
  const line = below ?? lines.at(-1)
  const index = Number(line?.dataset.index ?? -1)
  return below ? { line, side: 'above', gap: index } : { line, side: 'below', gap: index + 1 }
}

/** A copy of the card, or of a lane's heading, follows the pointer, and the lane under it is marked. */
export function dragCard(
  press: PointerEvent,
  { board, card, hold, accepts, places, drop }: CardDrag,
): void {
  // A finger scrolls, and has the menu.
  if (press.pointerType === 'touch') return
  dragFrom(press, () => {
    const release = hold()
    const lifted = liftCard(card, press)
    const lanes = [...board.querySelectorAll<HTMLElement>('.lane')]
    let target = -1
    let place: ReturnType<typeof gapAt> | null = null
    const mark = (lane: number, y = 0): void => {
      target = lane
      const placedIn = places?.(lane) ? lanes[lane] : undefined
      const scroller = placedIn?.querySelector('.lane-cards')
      if (scroller) scrollNearEdge(scroller, y, 'y')
      place?.line?.removeAttribute('data-gap')
      place = placedIn ? gapAt(placedIn, y) : null
      place?.line?.setAttribute('data-gap', place.side)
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
        mark(under >= 0 && accepts(under) ? under : -1, y)
      },
      end: (isDropped) => {
        if (isDropped && target >= 0) drop(target, place?.gap ?? 0)
        mark(-1)
        lifted.end()
        release()
      },
    }
  })
}
