/** What the calendar, links and the commands for the previous and next note ask. Nothing here creates a note. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import type { WeekRule } from '../../../src-shared/time/weeks.ts'
import {
  type DailyPorts,
  keyOfNote,
  namedNotes,
  ownId,
  periodicNotesOf,
  weeklyNotes,
} from './note-finder.ts'

/** Those of the days that have a note. */
export async function notedDays(
  ports: DailyPorts,
  days: readonly string[],
): Promise<readonly string[]> {
  const named = await namedNotes(ports, periodicNotesOf(ports, 'day'))
  return days.filter((day) => named.has(day) || liveOwnId(ports, 'day', day) !== null)
}

interface NeighborRequest {
  readonly from: NoteId | null
  readonly today: string
  readonly side: 'before' | 'after'
}

/** The nearest note of the kind of `from`. If that is no daily or weekly note, the daily note nearest to today. */
export async function neighborNote(
  ports: DailyPorts,
  { from, today, side }: NeighborRequest,
): Promise<{ readonly period: Period; readonly id: NoteId | null }> {
  const note = from === null ? null : ports.view.summary(from)
  const keyFor = (period: Period) =>
    note && keyOfNote(ports, periodicNotesOf(ports, period), { ...note, trashed: false })
  const day = keyFor('day')
  const week = day === null ? keyFor('week') : null
  const period = week === null ? 'day' : 'week'
  const start = day ?? week ?? today
  const named = await namedNotes(ports, periodicNotesOf(ports, period))
  const keys = [...named.keys()].sort()
  const key =
    side === 'before' ? keys.findLast((each) => each < start) : keys.find((each) => each > start)
  if (key === undefined) return { period, id: null }
  return { period, id: liveOwnId(ports, period, key) ?? named.get(key)?.[0]?.id ?? null }
}

/** The day or week that a link names. A link into another notebook names none. `region`: as for opening the note. */
export function linkedPeriod(
  ports: DailyPorts,
  name: string,
  region?: WeekRule,
): { readonly period: Period; readonly date: string } | null {
  for (const period of ['day', 'week'] as const) {
    const periodic = period === 'day' ? periodicNotesOf(ports, period) : weeklyNotes(ports, region)
    const date = periodic.keyIn(name)
    if (date === null) continue
    if (!name.includes('/') || foldName(`/${periodic.pathOf(date)}`).endsWith(foldName(`/${name}`)))
      return { period, date }
  }
  return null
}

function liveOwnId(ports: DailyPorts, period: Period, key: string): NoteId | null {
  const id = ownId(ports, period, key)
  return ports.view.summary(id)?.trashed === false ? id : null
}
