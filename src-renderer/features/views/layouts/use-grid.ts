/**
 * What the table, the cards and the list share: lines, the visible range of them, and a cursor. The grid itself has the focus and
 * names the cursor's cell as its active descendant, so it is one tab stop however its rows come and go.
 */

import {
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  useCallback,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { flushSync } from 'react-dom'
import type { ViewResult, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { useFocusIn, usePointedIn } from '../../../ui/held-entries.ts'
import { rowKey } from '../cells/cell-text.ts'
import { headingKey } from '../held-rows.ts'
import type { View } from '../use-view.ts'
import { bringIntoView } from './bring-into-view.ts'
import {
  type GridPosition,
  groupKey,
  type Line,
  lineOfRow,
  linesOf,
  positionAfter,
} from './lines.ts'
import { useRowsInUse } from './use-rows-in-use.ts'
import { useWindow } from './use-window.ts'

interface GridOptions {
  readonly view: View
  readonly result: ViewResult
  /** Null for a table, whose line holds the cells of one row. */
  readonly perLine: number | null
  /** Of a line of rows, in CSS pixels. */
  readonly rowHeight: number
}

interface Cursor extends GridPosition {
  /** The row that it follows to another line. */
  readonly key: string | null
}

const heights = { head: 32, foot: 32, summary: 32, group: 40 }

export type Grid = ReturnType<typeof useGrid>

export function useGrid({ view, result, perLine, rowHeight }: GridOptions) {
  const id = useId()
  const element = useRef<HTMLDivElement>(null)
  const [collapsed, setCollapsed] = useState<ReadonlySet<string>>(new Set())
  const lines = useMemo(
    () => linesOf(result, collapsed, perLine ?? 1),
    [result, collapsed, perLine],
  )
  const columnsIn = (at: number): number => {
    const line = lines[at]
    if (line === undefined || line.kind === 'group') return 1
    return perLine !== null && line.kind === 'rows' ? line.count : result.columns.length
  }
  const rowAt = ({ line: at, column }: GridPosition): ViewRow | undefined => {
    const line = lines[at]
    if (line?.kind !== 'rows') return undefined
    return view.rowAt(line.from + Math.min(column, line.count - 1))
  }
  /** The key of a line's heading, or of its first row. */
  const entryOf = (line: Line): string | undefined => {
    if (line.kind === 'group') return headingKey(result.groups[line.group]?.value ?? null)
    const row = line.kind === 'rows' ? view.rowAt(line.from) : undefined
    return row && rowKey(row)
  }

  const [held, setHeld] = useState<Cursor>({ line: 0, column: 0, key: null })
  // In a table's row, the cursor stays in its column when others come, go or move.
  const [columns, setColumns] = useState(result.columns)
  if (columns !== result.columns) {
    setColumns(result.columns)
    const column = result.columns.findIndex((each) => each.id === columns[held.column]?.id)
    if (perLine === null && held.key !== null && column >= 0) setHeld({ ...held, column })
  }
  const wanted = useMemo((): GridPosition => {
    const index = held.key === null ? -1 : view.indexOf((row) => rowKey(row) === held.key)
    const at = index < 0 ? -1 : lineOfRow(lines, index)
    const line = lines[at]
    if (line?.kind !== 'rows') return { ...held, line: Math.min(held.line, lines.length - 1) }
    return { line: at, column: perLine === null ? held.column : index - line.from }
  }, [held, view, lines, perLine])
  const cursor = { ...wanted, column: Math.min(wanted.column, columnsIn(wanted.line) - 1) }
  const row = rowAt(cursor)
  const key = row === undefined ? null : rowKey(row)
  const hasFocus = useFocusIn(element)
  const isUsed = useRef(false)
  isUsed.current ||= hasFocus
  if (
    isUsed.current &&
    columns === result.columns &&
    (key !== held.key || wanted.line !== held.line)
  )
    setHeld({ ...wanted, key })

  const { follow } = view
  useLayoutEffect(() => follow(held.key), [follow, held.key])
  const [edited, setEdited] = useState<string | null>(null)
  if (edited !== null && (edited !== key || !hasFocus)) setEdited(null)
  // A task that was clicked stays only while the mouse is on it, or it would hold back its next occurrence.
  const [isClicked, setClicked] = useState(false)
  const keepsRow = hasFocus && !(isClicked && row?.task !== undefined)
  useRowsInUse(view, { pointed: usePointedIn(element), edited, cursor: keepsRow ? key : null })

  const cellId = ({ line, column }: GridPosition): string => `${id}-${line}-${column}`
  const cellAt = (position: GridPosition): HTMLElement | null =>
    document.getElementById(cellId(position))
  const isToReveal = useRef(false)
  const moveTo = (position: GridPosition, isRevealed = true): void => {
    const there = rowAt(position)
    isUsed.current = true
    isToReveal.current = isRevealed
    setHeld({ ...position, key: there === undefined ? null : rowKey(there) })
  }
  const reveal = (): void => bringIntoView(cellAt(cursor))
  useLayoutEffect(() => {
    if (!isToReveal.current) return
    reveal()
    // The rows that were held for the cursor's last row move in a second render.
    queueMicrotask(() => {
      isToReveal.current = false
    })
  })

  const drawn = useWindow(view, {
    scroller: element,
    count: lines.length,
    estimate: (at) => {
      const kind = lines[at]?.kind ?? 'rows'
      return kind === 'rows' ? rowHeight : heights[kind]
    },
    keyOf: useCallback((at: number) => `${lines[at]?.kind} ${rowHeight} ${at}`, [lines, rowHeight]),
    kept: perLine === null ? [0, cursor.line, lines.length - 1] : [cursor.line],
    rowsIn: (at) => {
      const line = lines[at]
      return line?.kind === 'rows' ? [line.from, line.from + line.count - 1] : []
    },
  })

  const toggleGroup = (group: number): void => {
    const name = groupKey(result.groups[group]?.value ?? null)
    setCollapsed(collapsed.symmetricDifference(new Set([name])))
  }
  const line: Line | undefined = lines[cursor.line]
  /** Moves the cursor, and folds a group. Returns whether the key was one of these. */
  const handleKey = (event: KeyboardEvent): boolean => {
    const { key, altKey, ctrlKey, metaKey } = event
    if (altKey || (key.startsWith('Page') && (ctrlKey || metaKey))) return false
    if (line?.kind === 'group') {
      const opposite = line.isCollapsed ? 'ArrowRight' : 'ArrowLeft'
      if (key === 'Enter' || key === ' ' || key === opposite) toggleGroup(line.group)
      if (/^(?:Enter| |ArrowLeft|ArrowRight)$/.test(key)) return true
    }
    const size = { lines: lines.length, pageLines: drawn.pageItems, columnsIn }
    const next = positionAfter(key, ctrlKey || metaKey, wanted, size)
    if (next === null) return false
    // The head and the foot are always in sight, and would leave the rows where they are.
    const kind = next.line === cursor.line ? null : lines[next.line]?.kind
    if (kind === 'head' || kind === 'foot')
      element.current?.scrollTo({ top: kind === 'head' ? 0 : drawn.height })
    moveTo(next)
    return true
  }
  const positionOf = ({ target }: MouseEvent): GridPosition | null => {
    const cell = (target as Element).closest(`[id^="${id}-"]`)
    const [line, column] = cell?.id.split('-').slice(-2).map(Number) ?? []
    return line === undefined || column === undefined ? null : { line, column }
  }
  return {
    ...drawn,
    element,
    lines,
    cursor,
    /** The line and the row of the cursor. */
    line,
    row,
    cellId,
    cellAt,
    positionOf,
    rowAt,
    entryOf,
    moveTo,
    reveal,
    /** Keeps the cursor's row in its place until the cursor leaves it. */
    markEdited: (): void => setEdited(key),
    toggleGroup,
    handleKey,
    /** For the element that scrolls. */
    props: {
      ref: element,
      role: 'grid',
      tabIndex: 0,
      'aria-label': result.views[result.index]?.name,
      'aria-rowcount': lines.length,
      'aria-activedescendant': drawn.items.length > 0 ? cellId(cursor) : undefined,
      onPointerDownCapture: ({ pointerType, button }: PointerEvent): void =>
        setClicked(pointerType === 'mouse' && button === 0),
      onKeyDownCapture: (): void => setClicked(false),
      onMouseDown: (event: MouseEvent): void => {
        const position = positionOf(event)
        if (position !== null) moveTo(position, false)
      },
      // A finger's long press comes without a `mousedown`.
      onContextMenuCapture: (event: MouseEvent): void => {
        const position = positionOf(event)
        if (position !== null) flushSync(() => moveTo(position, false))
      },
    },
  }
}
