/** Which rows of the list are drawn, where, and under which heading. */

import { useVirtualizer, type VirtualItem } from '@tanstack/react-virtual'
import { type RefObject, useCallback, useMemo } from 'react'
import type { Row } from '../../notes/browse.ts'
import type { RowGroup } from '../../notes/date-groups.ts'
import { useStore } from '../../ui/store.ts'
import { createStoredFlag } from '../../ui/stored.ts'
import { isTouch } from '../../ui/touch.ts'

/** One line for each note. */
export const compactRows = createStoredFlag('quire.compact-rows')

/** In CSS pixels; the style sheet gets them as variables. */
const heights = { usual: 80, compact: 32, heading: 30 }
const heightsForTouch = { usual: 86, compact: 44 }

export interface Section {
  /** Null: the list has no groups. */
  readonly group: RowGroup | null
  readonly items: VirtualItem[]
}

export function useVirtualRows(
  scroller: RefObject<HTMLElement | null>,
  rows: readonly Row[],
  groups: readonly RowGroup[],
) {
  const isCompact = useStore(compactRows)
  const rowHeights = useMemo(isTouch, []) ? heightsForTouch : heights
  const rowHeight = rowHeights[isCompact ? 'compact' : 'usual']
  const starts = new Set(groups.map(({ start }) => start))
  // biome-ignore lint/correctness/useExhaustiveDependencies: the virtualizer places all rows anew when this function or their number changes, and only then.
  const getItemKey = useCallback((index: number) => index, [[...starts].join(), rowHeight])
  // A heading is part of its first row's item, so that items and rows have the same positions.
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => rowHeight + (starts.has(index) ? heights.heading : 0),
    getItemKey,
    overscan: 4,
    paddingStart: groups.length === 0 ? 6 : 0,
    paddingEnd: 44,
  })
  const sections: Section[] = []
  for (const item of virtual.getVirtualItems()) {
    const group = groups.findLast(({ start }) => start <= item.index) ?? null
    if (sections.at(-1)?.group !== group) sections.push({ group, items: [] })
    sections.at(-1)?.items.push({ ...item, key: rows[item.index]?.note.id ?? item.index })
  }
  const style = { '--row-height': `${rowHeight}px`, '--heading-height': `${heights.heading}px` }
  return { virtual, sections, isCompact, style }
}
