// biome-ignore-all lint/a11y/useSemanticElements: a table would get the look of the tables in the note around it.
// biome-ignore-all lint/a11y/useFocusableInteractive: only the days take the focus.
import { ChevronLeft, ChevronRight, ChevronsLeft, ChevronsRight } from 'lucide-react'
import { type KeyboardEvent, type MouseEvent, type ReactNode, useLayoutEffect, useRef } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { addDays } from '../../src-shared/time/local-time.ts'
import { Button, classes, IconButton } from './button.tsx'
import { formatDay } from './time.ts'
import { type Month, weekDays } from './use-month.ts'
import './month-grid.css'

interface MonthGridProps {
  readonly month: Month
  /** What a day holds, in words for screen readers. */
  describe(day: string): readonly string[]
  /** After Enter or a double click. */
  readonly onActivate?: ((day: string, event: KeyboardEvent | MouseEvent) => void) | undefined
  /** What stands in a day. It is cut down to dots where there is no room, so the chosen day must be listed elsewhere too. */
  children(day: string): ReactNode
}

/** A month with buttons to turn it. The arrows go from day to day, Page Up and Page Down from month to month. */
export function MonthGrid({ month, describe, onActivate, children }: MonthGridProps) {
  const { days, selected, today } = month
  const title = formatDay(`${month.month}-01`, 'monthOfYear')
  const weeks = days.flatMap((_, at) =>
    at % weekDays === 0 ? [days.slice(at, at + weekDays)] : [],
  )
  const chosen = useRef<HTMLDivElement>(null)
  const isToFocus = useRef(false)
  useLayoutEffect(() => {
    if (isToFocus.current) chosen.current?.focus()
    isToFocus.current = false
  })
  const runKey = (event: KeyboardEvent): void => {
    const { key, shiftKey, altKey, ctrlKey, metaKey } = event
    if (event.target !== event.currentTarget) return
    const column = days.indexOf(selected) % weekDays
    const step = { ...arrowDays, Home: -column, End: weekDays - 1 - column }[key]
    const months = { PageUp: -1, PageDown: 1 }[key]
    if (key === 'Enter') onActivate?.(selected, event)
    else if (altKey || ctrlKey || metaKey) return
    else if (step !== undefined) month.select(addDays(selected, step))
    else if (months !== undefined) month.step(shiftKey ? 12 * months : months)
    else return
    isToFocus.current = key !== 'Enter'
    event.preventDefault()
    event.stopPropagation()
  }
  const turning = (label: string, months: number, Icon: typeof ChevronLeft) => (
    <IconButton label={label} onClick={() => month.step(months)}>
      <Icon size={16} aria-hidden />
    </IconButton>
  )
  return (
    <div className="month">
      <div className="month-bar">
        <span role="status">{title}</span>
        {turning(t('Previous year'), -12, ChevronsLeft)}
        {turning(t('Previous month'), -1, ChevronLeft)}
        <Button variant="quiet" onClick={() => month.show(today)}>
          {t('Today')}
        </Button>
        {turning(t('Next month'), 1, ChevronRight)}
        {turning(t('Next year'), 12, ChevronsRight)}
      </div>
      <div className="month-grid" role="grid" aria-label={title}>
        <div role="row">
          {days.slice(0, weekDays).map((day) => (
            <span key={day} role="columnheader">
              {formatDay(day, 'weekday')}
            </span>
          ))}
        </div>
        {weeks.map((week) => (
          <div key={week[0]} role="row">
            {week.map((day) => (
              <div
                key={day}
                ref={day === selected ? chosen : null}
                role="gridcell"
                className={classes('month-day', !day.startsWith(month.month) && 'is-outside')}
                data-day={day}
                data-page-focus={day === selected ? '' : undefined}
                tabIndex={day === selected ? 0 : -1}
                aria-selected={day === selected}
                aria-current={day === today ? 'date' : undefined}
                aria-label={[formatDay(day, 'fullDay'), ...describe(day)].join(', ')}
                onClick={() => month.select(day)}
                onDoubleClick={(event) => isOnDay(event) && onActivate?.(day, event)}
                onKeyDown={runKey}
              >
                <span className="month-number">{Number(day.slice(8))}</span>
                {children(day)}
              </div>
            ))}
          </div>
        ))}
      </div>
    </div>
  )
}

/** How many days an arrow key goes. */
export const arrowDays: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  ArrowUp: -weekDays,
  ArrowDown: weekDays,
}

function isOnDay({ target }: MouseEvent): boolean {
  return (target as Element).closest('button') === null
}

/** How many entries a day shows in the grid. */
export const dayEntriesMax = 3

/** The line below a day's entries, for those that have no room. */
export function MoreInDay({ count }: { readonly count: number }) {
  return count <= 0 ? null : (
    <span className="month-more">{t('{count, number} more', { count })}</span>
  )
}
