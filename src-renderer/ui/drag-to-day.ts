import type { PointerEvent } from 'react'
import { dragFrom, liftCard } from './drag.ts'

interface DayDrag {
  /** The box around the month's grid and its lists. */
  readonly calendar: Element | null
  /** Keeps the entries in place, until the returned function is called. */
  hold?(): () => void
  drop(day: string): void
}

/** A copy of the pressed entry follows the pointer, and the day under it is marked. */
export function dragToDay(
  press: PointerEvent<HTMLElement>,
  { calendar, hold, drop }: DayDrag,
): void {
  const entry = press.currentTarget
  // A finger scrolls, and picks the day instead.
  if (press.pointerType === 'touch' || calendar === null) return
  dragFrom(press, () => {
    const release = hold?.()
    const lifted = liftCard(entry, press)
    let target: HTMLElement | null = null
    const mark = (day: HTMLElement | null): void => {
      target?.removeAttribute('data-target')
      target = calendar.contains(day) ? day : null
      target?.setAttribute('data-target', '')
    }
    return {
      move: (x, y) => {
        lifted.move(x, y)
        mark(document.elementFromPoint(x, y)?.closest<HTMLElement>('[data-day]') ?? null)
        scrollNearTop(calendar, y)
      },
      end: (isDropped) => {
        if (isDropped && target?.dataset.day !== undefined) drop(target.dataset.day)
        mark(null)
        lifted.end()
        release?.()
      },
    }
  })
}

const scrollEdge = 48

/** An entry from the lists below the month must be able to reach its first weeks. */
function scrollNearTop(calendar: Element, y: number): void {
  const box =
    calendar.closest('.is-embedded') === null ? calendar : calendar.closest('.cm-scroller')
  const depth = (box?.getBoundingClientRect().top ?? 0) + scrollEdge - y
  if (box !== null && depth > 0) box.scrollTop -= Math.min(scrollEdge, depth) / 4
}
