import type { ReactNode } from 'react'
import type { Section } from './virtual-rows.ts'

/** The drawn rows of one group. A screen reader gets its name from the group, also when the heading has scrolled away. */
export function RowSection({ group, items, draw }: Section & { draw(index: number): ReactNode }) {
  const role =
    group === null ? { role: 'presentation' } : { role: 'group', 'aria-label': group.label }
  return (
    <div {...role}>
      {items.map(({ key, index, start }) => (
        <div
          key={key}
          className="note-list-slot"
          role="presentation"
          style={{ transform: `translateY(${start}px)` }}
        >
          {group?.start === index ? (
            <div className="note-list-heading" aria-hidden>
              {group.label}
            </div>
          ) : null}
          {draw(index)}
        </div>
      ))}
    </div>
  )
}
