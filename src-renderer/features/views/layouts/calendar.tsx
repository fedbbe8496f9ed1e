import { Plus } from 'lucide-react'
import { useId, useRef, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRow } from '../../../../src-shared/ipc/views.ts'
import { daysBetween } from '../../../../src-shared/time/local-time.ts'
import { Button, IconButton, ShowMore } from '../../../ui/button.tsx'
import { dayEntriesMax, MonthGrid, MoreInDay } from '../../../ui/month-grid.tsx'
import { formatDay } from '../../../ui/time.ts'
import { isInCalendar, useMonth } from '../../../ui/use-month.ts'
import { rowKey } from '../cells/cell-text.ts'
import { useCardInput } from './calendar-input.tsx'
import { CardContent } from './card.tsx'
import type { LayoutProps } from './layout-props.ts'
import { noDay, useCalendar } from './use-calendar.ts'
import { useWantedWidth } from './use-wanted-width.ts'
import './calendar.css'

/** How many cards a list below the month has at first, and gets by "Show more". */
const pageSize = 24
/** In CSS pixels: room for a short title on each day. */
const wantedWidth = 980

/** The rows on the days of a month. Below it stand the chosen day's cards, and those without a date. */
export function Calendar(props: LayoutProps) {
  const { view, result, actions } = props
  const month = useMonth(JSON.stringify([view.request?.this, result.views[result.index]]))
  const { days, selected } = month
  const [dayLimit, setDayLimit] = useState(pageSize)
  const [undatedLimit, setUndatedLimit] = useState(0)
  const calendar = useCalendar(props, [
    ...days.map((day) => [day, dayEntriesMax] as const),
    [selected, dayLimit],
    [noDay, undatedLimit],
  ])
  const inputOf = useCardInput(view, month, calendar)
  const helpId = useId()
  const element = useRef<HTMLDivElement>(null)
  useWantedWidth(element, wantedWidth)
  const isSettable = Boolean(result.groupBy?.property)
  const create =
    actions !== null && isSettable
      ? (day: string) => actions.newNote({ value: { kind: 'date', text: day }, written: day })
      : undefined
  const describe = (day: string): readonly string[] => {
    const { count } = calendar.cardsOn(day, 0)
    return count === 0 ? [] : [t('{count, plural, one {# note} other {# notes}}', { count })]
  }
  const entries = (day: string) => {
    const { rows, count } = calendar.cardsOn(day, dayEntriesMax)
    return (
      <>
        {create === undefined ? null : (
          <IconButton
            label={t('New note')}
            className="is-offer"
            tabIndex={-1}
            onClick={() => create(day)}
          >
            <Plus size={14} aria-hidden />
          </IconButton>
        )}
        {rows.map((row) => (
          <button
            key={rowKey(row)}
            type="button"
            className="card month-entry"
            tabIndex={-1}
            title={row.name}
            {...inputOf(row, day)}
          >
            <bdi>{row.name || t('Untitled')}</bdi>
            <small> {timeIn(row)}</small>
          </button>
        ))}
        <MoreInDay count={count - dayEntriesMax} />
      </>
    )
  }
  const cards = (day: string, limit: number, setLimit: (limit: number) => void) => {
    const { rows, count } = calendar.cardsOn(day, limit)
    return (
      <>
        <div className="calendar-cards">
          {rows.map((row) => (
            <article
              key={rowKey(row)}
              className="card"
              // biome-ignore lint/a11y/noNoninteractiveTabindex: it holds links, so it cannot be a button
              tabIndex={0}
              aria-label={row.name || t('Untitled')}
              aria-describedby={calendar.isMovable(row) ? helpId : undefined}
              {...inputOf(row, day)}
            >
              <CardContent row={row} columns={result.columns} options={result.options} />
            </article>
          ))}
        </div>
        <ShowMore count={count - limit} onClick={() => setLimit(limit + pageSize)} />
      </>
    )
  }
  const undated = calendar.cardsOn(noDay, 0).count
  const nearest = calendar.days.some((day) => days.includes(day))
    ? undefined
    : nearestTo(selected, calendar.days)
  return (
    <div ref={element} className="rows-calendar">
      {isSettable || result.groupBy === null ? null : (
        <p className="rows-hint">
          {t('Cards can’t be moved, because “{name}” isn’t a property that can be set.', {
            name: result.groupBy.title,
          })}
        </p>
      )}
      <p id={helpId} hidden>
        {t('Shift with an arrow moves the card. Space opens its menu.')}
      </p>
      <MonthGrid month={month} describe={describe} onActivate={create}>
        {entries}
      </MonthGrid>
      <div className="month-list">
        <div className="month-list-head">
          {formatDay(selected, 'fullDay')}
          {create === undefined ? null : (
            <Button onClick={() => create(selected)}>{t('New note')}</Button>
          )}
        </div>
        {cards(selected, dayLimit, setDayLimit)}
        {nearest === undefined ? null : (
          <Button variant="quiet" onClick={() => month.show(nearest)}>
            {t('Go to the nearest note, on {date}', { date: formatDay(nearest, 'dayOfYear') })}
          </Button>
        )}
      </div>
      {undated === 0 ? null : (
        <details
          className="month-list"
          open={undatedLimit > 0}
          onToggle={({ currentTarget }) => setUndatedLimit(currentTarget.open ? pageSize : 0)}
        >
          <summary>
            {t('No date')} <span className="rows-count">{undated}</span>
          </summary>
          {cards(noDay, undatedLimit, setUndatedLimit)}
        </details>
      )}
    </div>
  )
}

/** Its time of day, or the day on which it ends. */
function timeIn({ dates }: ViewRow): string {
  const { start, end } = dates ?? {}
  if (end?.day && end.day !== start?.day) return `– ${formatDay(end.day, 'day')}`
  const cell = start?.cell
  const isDate = typeof cell === 'object' && cell !== null && 'kind' in cell && cell.kind === 'date'
  return isDate ? cell.text.slice(11, 16) : ''
}

function nearestTo(day: string, days: readonly string[]): string | undefined {
  const distance = (other: string): number => Math.abs(daysBetween(day, other))
  return days.filter(isInCalendar).toSorted((a, b) => distance(a) - distance(b))[0]
}
