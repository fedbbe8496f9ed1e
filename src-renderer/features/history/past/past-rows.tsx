import { useVirtualizer } from '@tanstack/react-virtual'
import { Pin } from 'lucide-react'
import { type KeyboardEvent, useCallback, useId, useMemo, useRef } from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { PastSummary } from '../../../../src-shared/ipc/past.ts'
import { matchesOf } from '../../../../src-shared/notes/search-matches.ts'
import { dateGroups } from '../../../notes/date-groups.ts'
import { highlightSpans } from '../../../notes/highlighted.tsx'
import { KindIcon } from '../../../notes/kind-icon.tsx'
import { escapeBidi } from '../../../ui/bidi.ts'
import { classes } from '../../../ui/button.tsx'
import { rowForKey } from '../../../ui/keys.ts'
import { exactTime, relativeTime, useNow } from '../../../ui/time.ts'
import { displayTitle } from '../../../workspace/open-button.tsx'

export interface PastRow {
  readonly id: NoteId
  readonly title: string
  readonly preview: string
  /** A remark such as "Added since", or null. */
  readonly label: string | null
  /** Absent if the note did not exist yet, and in the preview of a restoration. */
  readonly note?: PastSummary | undefined
}

interface PastRowsProps {
  readonly label: string
  readonly rows: readonly PastRow[]
  /** These are only the first rows. */
  readonly hasMore?: boolean
  readonly chosen: NoteId | undefined
  readonly highlights?: readonly RegExp[]
  /** The rows are in the order of their dates, and get headings. */
  readonly isGrouped?: boolean
  /** In CSS pixels. */
  readonly rowHeight: number
  readonly onChoose: (id: NoteId) => void
}

const rowsPerPage = 8
/** In CSS pixels. */
const headingHeight = 30

/** A list of notes of which one is chosen. Only the rows in view are drawn. */
export function PastRows(props: PastRowsProps) {
  const { label, rows, chosen, highlights = [], isGrouped, rowHeight, onChoose } = props
  const scroller = useRef<HTMLDivElement>(null)
  const now = useNow()
  const prefix = useId()
  const headings = useMemo(() => {
    const dates = rows.map(({ note }) => (note?.pinned ? null : note?.updatedAt))
    return new Map(
      dateGroups(isGrouped ? dates : [], now).map((group) => [group.start, group.label]),
    )
  }, [rows, isGrouped, now])
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => rowHeight + (headings.has(index) ? headingHeight : 0),
    // The keys change with the headings, which makes the virtualizer measure the rows again.
    getItemKey: useCallback((index: number) => `${index} ${headings.has(index)}`, [headings]),
    overscan: 4,
    paddingStart: 6,
    paddingEnd: 6,
  })
  const items = virtual.getVirtualItems()
  const at = rows.findIndex(({ id }) => id === chosen)
  const move = (event: KeyboardEvent): void => {
    const next = rowForKey(event.key, at, rows.length, rowsPerPage)
    if (next === undefined) return
    event.preventDefault()
    const row = rows[next]
    if (row !== undefined) onChoose(row.id)
    virtual.scrollToIndex(next)
  }
  const withMarks = (text: string) => highlightSpans(escapeBidi(text), matchesOf(highlights, text))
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
        {items
          .filter(({ index }) => headings.has(index))
          .map(({ index, start }) => (
            <div key={index} className="note-list-heading" style={{ top: start }} aria-hidden>
              {headings.get(index)}
            </div>
          ))}
        {items.map(({ index, end }) => {
          const row = rows[index] as PastRow
          const { note } = row
          return (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the keys, as a listbox does.
            // biome-ignore lint/a11y/useFocusableInteractive: the focus stays on the list; aria-activedescendant points here.
            <div
              key={row.id}
              id={prefix + index}
              role="option"
              aria-selected={index === at}
              aria-posinset={index + 1}
              aria-setsize={props.hasMore ? -1 : rows.length}
              className={classes('note-row', 'past-row', index === at && 'is-current')}
              style={{ top: end - rowHeight, height: rowHeight }}
              onClick={() => onChoose(row.id)}
            >
              <span className="note-row-head">
                <KindIcon kind={note?.dataKind} />
                <span className="note-row-title truncated" dir="auto">
                  {note?.icon ? <bdi>{note.icon} </bdi> : null}
                  {withMarks(displayTitle(row.title))}
                </span>
                {note?.pinned ? (
                  <Pin size={13} aria-label={t('Pinned')} className="note-row-pin" />
                ) : null}
              </span>
              {row.preview === '' ? null : (
                <span className="note-row-preview truncated" dir="auto">
                  {withMarks(row.preview)}
                </span>
              )}
              <span className="note-row-foot">
                {note === undefined ? null : (
                  <time dateTime={note.updatedAt} title={exactTime(note.updatedAt)}>
                    {relativeTime(note.updatedAt, now)}
                  </time>
                )}
                {row.label === null ? null : <span className="past-label">{row.label}</span>}
              </span>
            </div>
          )
        })}
      </div>
    </div>
  )
}
