import { useVirtualizer } from '@tanstack/react-virtual'
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import type { ListedFile } from '../../../src-shared/ipc/files.ts'
import { FileTile } from './file-tile.tsx'

interface FileGridProps {
  readonly files: readonly ListedFile[]
  /** The grid starts at its top when this changes. */
  readonly listKey: string
  /** For each file that no note uses now, by path: how many older versions use it. */
  readonly pastUses: Readonly<Record<string, number>>
  /** Shown if there are no files. */
  readonly empty: ReactNode
}

/** In CSS pixels, with the gap to the next tile. */
const tileWidthMin = 184
const narrowTileWidthMin = 150
/** Where the grid was left, for Back. */
let left = { listKey: '', top: 0 }

/** Tiles in rows. Only the rows in and near the view exist, so only their pictures are loaded. */
export function FileGrid({ files, listKey, pastUses, empty }: FileGridProps) {
  const scroller = useRef<HTMLDivElement>(null)
  const grid = useRef<HTMLUListElement>(null)
  const [{ columns, rowHeight }, setLayout] = useState({ columns: 2, rowHeight: 220 })
  const virtual = useVirtualizer({
    count: Math.ceil(files.length / columns),
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    overscan: 2,
  })
  const isEmpty = files.length === 0
  useLayoutEffect(() => {
    const list = grid.current
    if (isEmpty || list === null) return
    const measure = (): void => {
      const width = list.clientWidth
      if (width === 0) return
      setLayout({
        columns: Math.max(Math.floor(width / tileWidthMin), width < 2 * narrowTileWidthMin ? 1 : 2),
        rowHeight: Number.parseFloat(getComputedStyle(list).gridAutoRows),
      })
    }
    measure()
    const observer = new ResizeObserver(measure)
    if (scroller.current !== null) observer.observe(scroller.current)
    return () => observer.disconnect()
  }, [isEmpty])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the virtualizer keeps the heights that it was told.
  useLayoutEffect(() => virtual.measure(), [virtual, rowHeight])
  useLayoutEffect(() => {
    if (left.listKey !== listKey) left = { listKey, top: 0 }
    if (!isEmpty) scroller.current?.scrollTo({ top: left.top })
  }, [listKey, isEmpty])
  const rows = virtual.getVirtualItems()
  const from = (rows[0]?.index ?? 0) * columns
  return (
    <div
      ref={scroller}
      className="page-scroll files"
      tabIndex={-1}
      data-page-focus
      onScroll={({ currentTarget }) => {
        left = { listKey, top: currentTarget.scrollTop }
      }}
    >
      {isEmpty ? (
        empty
      ) : (
        <ul
          ref={grid}
          className="file-grid"
          style={{
            height: virtual.getTotalSize(),
            paddingTop: rows[0]?.start ?? 0,
            gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))`,
          }}
        >
          {files.slice(from, from + rows.length * columns).map((file, at) => (
            <li key={file.path} aria-posinset={from + at + 1} aria-setsize={files.length}>
              <FileTile file={file} versions={pastUses[file.path] ?? 0} />
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}
