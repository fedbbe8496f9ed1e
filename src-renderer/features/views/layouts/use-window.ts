import {
  defaultRangeExtractor,
  measureElement,
  type Range,
  useVirtualizer,
} from '@tanstack/react-virtual'
import { type RefObject, useCallback, useEffect } from 'react'
import type { View } from '../use-view.ts'
import { pageRows } from '../view-pages.ts'

interface WindowOptions {
  readonly scroller: RefObject<HTMLElement | null>
  readonly count: number
  /** In CSS pixels, until the item is drawn and measured. */
  readonly estimate: (index: number) => number
  /** Items with equal keys have equal heights. The function changes when a key does. */
  readonly keyOf: (index: number) => string
  /** Items that are drawn wherever they are, such as the one with the focus. */
  readonly kept: readonly number[]
  /** The positions of the view's rows that an item shows. */
  readonly rowsIn: (index: number) => readonly number[]
}

/** Which items of a long column are drawn, and where. Their rows are kept loaded. */
export function useWindow({ need }: View, options: WindowOptions) {
  const { scroller, count, estimate, keyOf, kept, rowsIn } = options
  const keptKey = kept.join()
  // biome-ignore lint/correctness/useExhaustiveDependencies: `keptKey` stands for `kept`
  const rangeExtractor = useCallback(
    (range: Range) =>
      [...new Set([...defaultRangeExtractor(range), ...kept])]
        .filter((index) => index >= 0 && index < range.count)
        .sort((a, b) => a - b),
    [keptKey],
  )
  const virtualizer = useVirtualizer({
    count,
    getScrollElement: () => scroller.current,
    estimateSize: estimate,
    getItemKey: keyOf,
    // In a hidden pane everything has no height, and a box that has shrunk to that would never draw an item again.
    measureElement: (element, entry, instance) => {
      const index = instance.indexFromElement(element)
      const size = measureElement(element, entry, instance)
      return size || instance.measurementsCache[index]?.size || estimate(index)
    },
    overscan: 4,
    // So that the kept items are there in the first render.
    initialRect: { width: 1, height: 1 },
    rangeExtractor,
    useFlushSync: false,
  })
  const items = virtualizer.getVirtualItems()
  const rows = items.flatMap(({ index }) => rowsIn(index))
  const pages = [...new Set(rows.map((row) => Math.floor(row / pageRows)))].join()
  useEffect(() => {
    const releases = (pages === '' ? [] : pages.split(',').map(Number)).map((page) =>
      need(page * pageRows, (page + 1) * pageRows),
    )
    return () => {
      for (const release of releases) release()
    }
  }, [need, pages])
  const { startIndex = 0, endIndex = 0 } = virtualizer.range ?? {}
  return {
    items,
    height: virtualizer.getTotalSize(),
    /** The `ref` of an item's element, which has its index in `data-index`. */
    measure: virtualizer.measureElement,
    pageItems: Math.max(1, endIndex - startIndex - 1),
  }
}
