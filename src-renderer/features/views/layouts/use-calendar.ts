/** The cards of a calendar's days, and moving one. The device groups the rows by day. */
import { useEffect, useMemo, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewGroup, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { formatDay } from '../../../ui/time.ts'
import { isList, rowKey } from '../cells/cell-text.ts'
import { canMove, changesFor } from './calendar-moves.ts'
import type { LayoutProps } from './layout-props.ts'

/** Stands for the day of the notes that have none. */
export const noDay = ''

interface Move {
  readonly row: ViewRow
  readonly day: string
}

function dayOf({ value }: ViewGroup): string {
  return typeof value === 'object' && !isList(value) && value?.kind === 'date' ? value.text : noDay
}

export type CalendarModel = ReturnType<typeof useCalendar>

/** `wanted`: how many cards of which days are drawn. A day may come twice. */
export function useCalendar(
  { view, result, writes }: LayoutProps,
  wanted: readonly (readonly [day: string, count: number])[],
) {
  const groups = useMemo(
    () => new Map(result.groups.map((group) => [dayOf(group), group])),
    [result.groups],
  )
  const ranges = JSON.stringify(
    wanted.flatMap(([day, most]) => {
      const { offset = 0, count = 0 } = groups.get(day) ?? {}
      return Math.min(count, most) === 0 ? [] : [[offset, offset + Math.min(count, most)]]
    }),
  )
  const { need } = view
  useEffect(() => {
    const releases = (JSON.parse(ranges) as [number, number][]).map((range) => need(...range))
    return () => {
      for (const release of releases) release()
    }
  }, [need, ranges])

  /** A moved card is drawn on its new day until the rows have it there. */
  const [moves, setMoves] = useState<readonly Move[]>([])
  const isMoved = (row: ViewRow) => moves.some((move) => rowKey(move.row) === rowKey(row))
  const cardsOn = (day: string, most: number) => {
    const { offset = 0, count = 0 } = groups.get(day) ?? {}
    const first = Array.from({ length: Math.min(count, most) }, (_, at) => view.rowAt(offset + at))
    const loaded = first.filter((row) => row !== undefined)
    const staying = loaded.filter((row) => !isMoved(row))
    const arrived = moves.filter((move) => move.day === day).map(({ row }) => row)
    return {
      rows: [...arrived, ...staying].slice(0, most),
      count: count + arrived.length - (loaded.length - staying.length),
    }
  }
  const isMovable = (row: ViewRow): boolean => Boolean(result.groupBy?.property) && canMove(row)
  const moveCard = async (row: ViewRow, day: string): Promise<void> => {
    const { target, dates } = row
    if (target?.kind !== 'note' || dates === undefined) return
    const changes = changesFor(dates, day)
    // A second move may bring the card back before the rows have shown the first.
    if (!isMoved(row) && dates.start.day === day) return
    const done = t('Moved “{name}” to {date}.', {
      name: row.name,
      date: formatDay(day, 'dayOfYear'),
    })
    const move = { row, day }
    setMoves((old) => [...old.filter((each) => rowKey(each.row) !== rowKey(row)), move])
    await writes.write(
      ...changes.map((change) => ({ ...change, id: target.id, draft: null, done })),
    )
    setMoves((old) => old.filter((each) => each !== move))
  }
  return { days: [...groups.keys()].filter((day) => day !== noDay), cardsOn, isMovable, moveCard }
}
