import { useVirtualizer } from '@tanstack/react-virtual'
import { type KeyboardEvent, useId, useRef } from 'react'
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { matchesOf } from '../../../../src-shared/notes/search-matches.ts'
import { classes } from '../../../ui/button.tsx'
import { displayTitle } from '../../../workspace/open-button.tsx'
import { marked } from '../marked-text.tsx'

export interface PastRow {
  readonly id: NoteId
  readonly title: string
  readonly preview: string
  /** What is special about it; null: nothing. */
  readonly label: string | null
}

interface PastRowsProps {
  readonly label: string
  readonly rows: readonly PastRow[]
  readonly chosen: NoteId | undefined
  readonly highlights?: readonly RegExp[]
  /** In CSS pixels. */
  readonly rowHeight: number
  readonly onChoose: (id: NoteId) => void
}

const rowsPerPage = 8

/** A list of notes of which one is chosen. Only the rows in view are drawn. */
export function PastRows(props: PastRowsProps) {
  const { label, rows, chosen, highlights = [], rowHeight, onChoose } = props
  const scroller = useRef<HTMLDivElement>(null)
  const prefix = useId()
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    overscan: 4,
    paddingStart: 6,
    paddingEnd: 6,
  })
  const items = virtual.getVirtualItems()
  const at = rows.findIndex(({ id }) => id === chosen)
  const move = (event: KeyboardEvent): void => {
    const targets: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      PageDown: at + rowsPerPage,
      PageUp: at - rowsPerPage,
      Home: 0,
      End: rows.length,
    }
    const target = targets[event.key]
    if (target === undefined) return
    event.preventDefault()
    const next = Math.max(0, Math.min(target, rows.length - 1))
    const row = rows[next]
    if (row !== undefined) onChoose(row.id)
    virtual.scrollToIndex(next)
  }
  const withMarks = (text: string) => marked(text, matchesOf(highlights, text))
  return (
    <div
      ref={scroller}
      className="past-rows"
      role="listbox"
      aria-label={label}
      aria-activedescendant={items.some(({ index }) => index === at) ? prefix + at : undefined}
      tabIndex={0}
      onKeyDown={move}
    >
      <div role="presentation" style={{ height: virtual.getTotalSize() }}>
        {items.map(({ index, start }) => {
          const row = rows[index] as PastRow
          return (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the keys, as a listbox does.
            // biome-ignore lint/a11y/useFocusableInteractive: the focus stays on the list; aria-activedescendant points here.
            <div
              key={row.id}
              id={prefix + index}
              role="option"
              aria-selected={index === at}
              aria-posinset={index + 1}
              aria-setsize={rows.length}
              className={classes('version', 'past-row', index === at && 'is-chosen')}
              style={{ top: start, height: rowHeight }}
              onClick={() => onChoose(row.id)}
            >
              <span className="version-when" dir="auto">
                {withMarks(displayTitle(row.title))}
              </span>
              {row.preview === '' ? null : (
                <span className="past-row-preview" dir="auto">
                  {withMarks(row.preview)}
                </span>
              )}
              {row.label === null ? null : <span className="past-label">{row.label}</span>}
            </div>
          )
        })}
      </div>
    </div>
  )
}
