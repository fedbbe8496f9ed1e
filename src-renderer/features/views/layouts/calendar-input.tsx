import type { KeyboardEvent, MouseEvent, PointerEvent } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRow } from '../../../../src-shared/ipc/views.ts'
import { addDays, isDate } from '../../../../src-shared/time/local-time.ts'
import { nameDialog } from '../../../notes/name-dialog.tsx'
import { dragToDay } from '../../../ui/drag-to-day.ts'
import { arrowDays } from '../../../ui/month-grid.tsx'
import { isInCalendar, type Month } from '../../../ui/use-month.ts'
import { whereFor } from '../../../workspace/open-options.ts'
import { useCellPorts } from '../cells/cell-ports.ts'
import { openRowDialog } from '../overlays.tsx'
import type { View } from '../use-view.ts'
import { isMenuKey, linkItems, openingItems, showSections } from './row-menu.ts'
import { type CalendarModel, noDay } from './use-calendar.ts'
import { useNoteItems } from './use-note-items.tsx'

/** Returns a function that gives a card its handlers: it opens, has a menu, and moves by pointer, by key and by that menu. */
export function useCardInput(view: View, month: Month, calendar: CalendarModel) {
  const ports = useCellPorts()
  const noteItems = useNoteItems(view)
  const moveAndFollow = (row: ViewRow, day: string): void => {
    void calendar.moveCard(row, day)
    month.select(day)
  }
  const askDay = (row: ViewRow, day: string): void => {
    const Dialog = nameDialog({
      title: t('Move to a day'),
      label: t('Date'),
      name: day === noDay ? month.selected : day,
      confirmLabel: 'save',
      clean: (text) => text.trim(),
      validate: (text) =>
        isDate(text) && isInCalendar(text) ? null : t('Enter a date such as 2024-01-15.'),
      target: {
        note: row.target?.kind === 'note' ? row.target.id : null,
        field: { kind: 'other', label: t('Move to a day') },
      },
      done: (to) => moveAndFollow(row, to),
    })
    openRowDialog.set(<Dialog onClose={() => openRowDialog.set(null)} />)
  }
  const showMenu = (near: Element, row: ViewRow, day: string, point?: MouseEvent): void => {
    const toDay = { label: t('Move to a day…'), run: () => askDay(row, day) }
    const moves = calendar.isMovable(row) ? [toDay] : []
    showSections(
      near,
      [moves, openingItems(ports, row), linkItems(near, row), noteItems(row)],
      point,
    )
  }
  return (row: ViewRow, day: string) => ({
    onClick: (event: MouseEvent): void => ports.open(row.target, whereFor(event)),
    onContextMenu: (event: MouseEvent): void => {
      event.preventDefault()
      event.stopPropagation()
      showMenu(event.currentTarget, row, day, event)
    },
    onPointerDown: (event: PointerEvent<HTMLElement>): void => {
      if (!calendar.isMovable(row)) return
      dragToDay(event, {
        calendar: event.currentTarget.closest('.rows-calendar'),
        hold: () => view.hold(),
        drop: (to) => void calendar.moveCard(row, to),
      })
    },
    onKeyDown: (event: KeyboardEvent): void => {
      const step = event.shiftKey && day !== noDay ? arrowDays[event.key] : undefined
      if (event.target !== event.currentTarget) return
      if (event.key === 'Enter') ports.open(row.target, whereFor(event))
      else if (isMenuKey(event) || event.key === ' ') showMenu(event.currentTarget, row, day)
      else if (step !== undefined && calendar.isMovable(row)) moveAndFollow(row, addDays(day, step))
      else return
      event.preventDefault()
      event.stopPropagation()
    },
  })
}
